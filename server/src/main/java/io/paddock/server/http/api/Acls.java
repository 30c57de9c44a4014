package io.paddock.server.http.api;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclFixup;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Returns and changes ACLs. */
final class Acls {

    private static final int ANY_VERSION = -1;

    /** The scheme auth stands for each identity of the caller, so an ACL may grow before the server checks its size. */
    private static final int ENTRIES_MAX = 1000;

    private Acls() {}

    static HttpReply get(Exchange exchange) throws Failure, IOException {
        String path = exchange.path(false);
        Reply reply = exchange.call(new Call.GetAcl(path));
        List<AclEntry> acl = reply.acl();
        return reply(
                exchange,
                path,
                acl,
                reply.stat().aversion(),
                exchange.permissions(path).orElse(0));
    }

    /** Replaces an ACL. A dry run has the same reply, from which a caller learns whether it would lock itself out. */
    static HttpReply put(Exchange exchange) throws Failure, IOException {
        String path = exchange.path(false);
        JsonFields body = exchange.json();
        List<AclEntry> given = entries(exchange, body);
        int version =
                body.number("version", 0, Integer.MAX_VALUE).map(Long::intValue).orElse(ANY_VERSION);
        body.end();
        Acl stored = stored(exchange, given);
        int changed = exchange.flag(Parameter.DRY_RUN)
                ? checkChange(exchange, path, version)
                : exchange.call(new Call.Write(new Command.SetAcl(path, given, version)))
                        .stat()
                        .aversion();
        return reply(
                exchange,
                path,
                stored.entries(),
                changed,
                AccessCheck.granted(stored, exchange.identities())
                        & exchange.access().effectiveOn(path));
    }

    /** Reads the field {@code acl}. */
    static List<AclEntry> entries(Exchange exchange, JsonFields fields) throws Failure {
        List<AclEntry> given = new ArrayList<>();
        for (Object entry : fields.list("acl")) {
            given.add(entry(exchange, entry));
        }
        if (given.size() > ENTRIES_MAX) {
            throw Failure.badRequest("acl must have at most " + ENTRIES_MAX + " entries");
        }
        return given;
    }

    /** Returns the ACL that the server would store for the caller. Fails if the server would reject it. */
    static Acl stored(Exchange exchange, List<AclEntry> given) throws Failure {
        Acl stored = AclFixup.fixUp(given, exchange.identities());
        Set<String> schemes = exchange.server().gate().rules().aclSchemes();
        if (stored.isEmpty() || !given.stream().map(AclEntry::scheme).allMatch(schemes::contains)) {
            throw Failure.of(ErrorCode.INVALID_ACL);
        }
        return stored;
    }

    /** Returns whether the server would store {@code given} as the ACL that it has shown to the caller as {@code current}. */
    static boolean isSame(Exchange exchange, List<AclEntry> given, List<AclEntry> current) throws Failure {
        List<AclEntry> wanted = stored(exchange, given).entries();
        // A caller from which the hashes are hidden must not learn whether it has guessed one.
        List<AclEntry> comparable = current.stream().anyMatch(Acls::hidesHash)
                ? wanted.stream().map(Acls::withoutHash).toList()
                : wanted;
        return Set.copyOf(comparable).equals(Set.copyOf(current));
    }

    static boolean hidesHash(AclEntry entry) {
        return entry.scheme().equals(AclScheme.DIGEST) && entry.id().endsWith(":x");
    }

    /** Returns an entry as a client without the permission a sees it. */
    static AclEntry withoutHash(AclEntry entry) {
        return entry.scheme().equals(AclScheme.DIGEST)
                ? new AclEntry(entry.permissions(), entry.scheme(), entry.id().replaceFirst("(?s):.*", ":x"))
                : entry;
    }

    private static AclEntry entry(Exchange exchange, Object given) throws Failure {
        if (!(given instanceof Map<?, ?> map)) {
            throw Failure.badRequest("each entry of acl must be an object with scheme, id and permissions");
        }
        JsonFields fields = new JsonFields(map);
        String scheme = fields.text("scheme").orElse("");
        String id = fields.text("id").orElse("");
        String letters = fields.text("permissions").orElse("?");
        Optional<String> password = fields.text("password");
        fields.end();
        if (!letters.matches("[cdrwa]*")) {
            throw Failure.badRequest("permissions must consist of the letters c, d, r, w and a");
        }
        int permissions = Permission.ofLetters(letters);
        boolean isDigest = scheme.equals(AclScheme.DIGEST);
        if (password.isPresent() && (!isDigest || id.isEmpty() || id.contains(":"))) {
            throw Failure.badRequest("a password needs the scheme digest, and only the name of the user in id");
        }
        if (isDigest && id.endsWith(":x")) {
            throw Failure.badRequest(
                    "an id that ends with :x hides its hash, and matches nobody; send the hash or the password");
        }
        return new AclEntry(
                permissions, scheme, password.isPresent() ? digestId(exchange, id + ":" + password.get()) : id);
    }

    /** The hash depends on the settings of the server. */
    private static String digestId(Exchange exchange, String credentials) throws Failure {
        return Stream.ofNullable(
                        exchange.server().gate().access().authenticators().get(AclScheme.DIGEST))
                .flatMap(digest ->
                        digest.prove(Bytes.of(credentials.getBytes(StandardCharsets.UTF_8)), "").identities().stream())
                .filter(identity -> identity.scheme().equals(AclScheme.DIGEST))
                .map(Identity::id)
                .findFirst()
                .orElseThrow(() -> Failure.of(ErrorCode.INVALID_ACL));
    }

    /** Fails as a change of the ACL would. Returns the version that it would have afterwards. */
    static int checkChange(Exchange exchange, String path, int expected) throws Failure, IOException {
        Reply current = exchange.call(new Call.GetAcl(path));
        if (!AccessCheck.allows(new Acl(current.acl()), Permission.ADMIN, exchange.identities())
                || !exchange.access().permits(Permission.ADMIN, path)) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        int version = current.stat().aversion();
        if (expected != ANY_VERSION && expected != version) {
            throw Failure.of(ErrorCode.BAD_VERSION);
        }
        return version + 1;
    }

    private static HttpReply reply(Exchange exchange, String path, List<AclEntry> acl, int version, int granted)
            throws Failure {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("acl", fields(acl));
        fields.put("version", version);
        fields.put("granted", Permission.letters(granted));
        fields.put(
                "grantedOnParent",
                ZnodePath.isRoot(path)
                        ? ""
                        : Permission.letters(
                                exchange.permissions(ZnodePath.parentOf(path)).orElse(0)));
        return Json.reply(200, fields, Map.of());
    }

    static List<Map<String, Object>> fields(List<AclEntry> acl) {
        return acl.stream().map(Acls::fields).toList();
    }

    private static Map<String, Object> fields(AclEntry entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("scheme", entry.scheme());
        fields.put("id", entry.id());
        fields.put("permissions", Permission.letters(entry.permissions()));
        return fields;
    }
}
