package io.paddock.provision.tree;

import io.paddock.acltext.AclNotation;
import io.paddock.provision.text.Json;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Converts between the ACLs of ZooKeeper's client and their {@link AclNotation}. */
public final class AclText {
    /** The text of the ACL that allows everybody everything. */
    public static final String OPEN = "world:anyone:cdrwa";

    private AclText() {}

    /** Reads a list. Unlike zkCli, an entry or a letter that makes no sense is an error and not left out. */
    public static List<ACL> parse(String text) {
        if (text.equals(OPEN)) {
            // A rollback file has this ACL for nearly every znode.
            return new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone"))));
        }
        List<ACL> entries = new ArrayList<>();
        try {
            for (AclNotation.Entry entry : AclNotation.parse(text)) {
                entries.add(new ACL(permissions(entry.letters()), new Id(entry.scheme(), entry.id())));
            }
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage(e.getMessage());
        }
        return entries;
    }

    /** Returns {@code scheme:id} for an identity that may be in quotes, as {@link #identity} prints it. */
    public static String unquoted(String identity) {
        try {
            return AclNotation.unquoted(identity);
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage(e.getMessage());
        }
    }

    /** Returns an identity on one line, in which no name can pass for anything else. */
    public static String identity(Id id) {
        return AclNotation.identity(id.getScheme(), id.getId());
    }

    /** A list for programs. */
    public static Json json(List<ACL> entries) {
        return Json.array(entries.stream()
                .map(entry -> Json.object("scheme", Json.string(entry.getId().getScheme()))
                        .and("id", Json.string(entry.getId().getId()))
                        .and("perms", Json.string(ZKUtil.getPermString(entry.getPerms()))))
                .toList());
    }

    /** A list as {@link #parse} reads it. */
    public static String text(List<ACL> entries) {
        // Nearly all znodes have this ACL, and a plan or a rollback file prints it for each.
        return entries.equals(ZooDefs.Ids.OPEN_ACL_UNSAFE) ? OPEN : text(entries, AclText::identity);
    }

    /** Returns whether a stored text describes this ACL. Files before 0.8.0 have no identity in quotes. */
    public static boolean isTextOf(String text, List<ACL> entries) {
        return text.equals(text(entries)) || text.equals(text(entries, id -> id.getScheme() + ":" + id.getId()));
    }

    private static String text(List<ACL> entries, Function<Id, String> identity) {
        return entries.stream()
                .map(entry -> identity.apply(entry.getId()) + ":" + ZKUtil.getPermString(entry.getPerms()))
                .collect(Collectors.joining(","));
    }

    /** Reads letters such as {@code cdrwa}. */
    public static int permissions(String letters) {
        int bits = 0;
        for (int at = 0; at < letters.length(); at++) {
            bits |= switch (letters.charAt(at)) {
                case 'c' -> ZooDefs.Perms.CREATE;
                case 'd' -> ZooDefs.Perms.DELETE;
                case 'r' -> ZooDefs.Perms.READ;
                case 'w' -> ZooDefs.Perms.WRITE;
                case 'a' -> ZooDefs.Perms.ADMIN;
                default -> throw ShellFailure.usage("Unknown perm type: " + letters.charAt(at));
            };
        }
        return bits;
    }
}
