package io.paddock.server.http.api;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.subtree.SubtreeReading;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives one ACL to a znode and all its descendants. Owned by the thread that processes the request.
 *
 * <p>No transaction can change ACLs. So a first reading checks that the caller may change every one of them, and nothing
 * is written otherwise. The next readings write, parents first, until one finds nothing to change: that covers the znodes
 * which were created meanwhile. Only one page is in memory, so the subtree may have any size.
 */
final class SubtreeAcls {
    private static final int ANY_VERSION = -1;
    private static final int ROUNDS_MAX = 3;
    private static final int WRITES_AT_ONCE = 200;
    private static final String SYSTEM = "/zookeeper";

    private final Exchange exchange;
    private final String root;
    private final List<AclEntry> given;
    private final Acl stored;
    private Set<AclEntry> ofRoot = Set.of();
    private int znodes;
    private int different;
    private int own;
    private Optional<String> firstOwn = Optional.empty();
    private int written;

    private SubtreeAcls(Exchange exchange, String root, List<AclEntry> given) throws Failure {
        this.exchange = exchange;
        this.root = root;
        this.given = given;
        this.stored = Acls.stored(exchange, given);
    }

    static HttpReply put(Exchange exchange) throws Failure, IOException {
        String root = exchange.path(false);
        JsonFields body = exchange.json();
        List<AclEntry> given = Acls.entries(exchange, body);
        int version =
                body.number("version", 0, Integer.MAX_VALUE).map(Long::intValue).orElse(ANY_VERSION);
        body.end();
        if (ZnodePath.isWithin(root, SYSTEM)) {
            throw Failure.badRequest("change the ACLs in " + SYSTEM + " one by one");
        }
        SubtreeAcls change = new SubtreeAcls(exchange, root, given);
        var _ = Acls.checkChange(exchange, root, version);
        change.read(change::check);
        boolean isComplete = exchange.flag(Parameter.DRY_RUN) || change.writeAll();
        return change.reply(isComplete);
    }

    private interface Taker {
        void take(List<Member> page) throws Failure;
    }

    private void read(Taker taker) throws Failure {
        exchange.call(new Call.Sync(Bytes.EMPTY));
        List<Member> page = new ArrayList<>();
        long bytes = 0;
        try (SubtreeMembers members = new SubtreeMembers(exchange, Selection.all(root, Selection.Detail.ACL))) {
            while (members.hasNext(Integer.MAX_VALUE)) {
                Member member = members.next();
                if (!ZnodePath.isWithin(member.path(), SYSTEM)) {
                    page.add(member);
                    bytes += member.bytes();
                }
                if (page.size() == WRITES_AT_ONCE || bytes > SubtreeReading.PAGE_BYTES) {
                    taker.take(page);
                    page.clear();
                    bytes = 0;
                }
            }
        }
        taker.take(page);
    }

    private void check(List<Member> page) throws Failure {
        for (Member member : page) {
            if (!member.isReadable()) {
                throw Failure.unreadable(member.path(), "nothing was changed");
            }
            List<AclEntry> acl = member.acl().orElseThrow();
            if (!AccessCheck.allows(new Acl(acl), Permission.ADMIN, exchange.identities())
                    || !exchange.access().permits(Permission.ADMIN, member.path())) {
                throw Failure.of(ErrorCode.NO_AUTH)
                        .causing("you may not change the ACL of " + member.path() + ", so nothing was changed");
            }
            count(member.path(), Set.copyOf(acl));
        }
    }

    private void count(String path, Set<AclEntry> acl) {
        if (znodes++ == 0) {
            ofRoot = acl;
        }
        if (!acl.equals(Set.copyOf(stored.entries()))) {
            different++;
            if (!acl.equals(ofRoot) && !acl.equals(Set.copyOf(Acl.OPEN.entries()))) {
                own++;
                firstOwn = firstOwn.or(() -> Optional.of(path));
            }
        }
    }

    /** Returns whether the last reading has found nothing to change. */
    private boolean writeAll() throws Failure {
        try {
            for (int round = 0; round < ROUNDS_MAX; round++) {
                int before = written;
                read(this::write);
                if (written == before) {
                    return true;
                }
            }
            return false;
        } catch (Failure failed) {
            throw failed.causing("only a part of the subtree has the new ACL, so repeat the request");
        }
    }

    /** A caller that has given up its own permissions no longer sees the ACLs that it has written. */
    private void write(List<Member> page) throws Failure {
        List<String> paths = new ArrayList<>();
        for (Member member : page) {
            if (member.acl().isPresent()
                    && !Acls.isSame(exchange, given, member.acl().get())) {
                paths.add(member.path());
            }
        }
        List<Reply> replies = exchange.callAll(paths.stream()
                .<Call>map(path -> new Call.Write(new Command.SetAcl(path, given, ANY_VERSION)))
                .toList());
        for (int at = 0; at < paths.size(); at++) {
            ErrorCode error = replies.get(at).error();
            if (error != ErrorCode.OK && error != ErrorCode.NO_NODE) {
                throw Failure.of(error).causing(paths.get(at));
            }
        }
        written += paths.size();
    }

    private HttpReply reply(boolean isComplete) throws Failure {
        List<String> warnings = new ArrayList<>();
        firstOwn.ifPresent(path -> warnings.add(
                "this replaces the own ACL of " + path + (own > 1 ? " and " + (own - 1) + " more znodes" : "")));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("acl", Acls.fields(stored.entries()));
        fields.put(
                "granted",
                Permission.letters(AccessCheck.granted(stored, exchange.identities())
                        & exchange.access().effectiveOn(root)));
        fields.put("znodes", znodes);
        fields.put("changed", different);
        fields.put("complete", isComplete);
        fields.put("warnings", warnings);
        return Json.reply(200, fields, Map.of());
    }
}
