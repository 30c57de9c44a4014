package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.script.SuperUser;
import java.util.UUID;

/**
 * Replaces secrets by hashes with a random key, which is never stored. Equal secrets get equal stand-ins, so an ACL admits
 * the same clients as before. All identities move to the scheme digest, which needs no settings. Immutable.
 */
final class StandIns {
    private static final int NAME_DIGITS = 12;
    private static final String DIGEST = "digest";

    private final String key = UUID.randomUUID().toString();

    /** Returns the name of a session. Its id is a secret, because ZooKeeper derives the session's password from it. */
    String session(long id) {
        return "s-" + hash(Long.toString(id)).substring(0, NAME_DIGITS);
    }

    /** Replaces credentials, and the identities in ACLs. */
    Operation withoutCredentials(Operation operation) {
        return operation.map(part -> switch (part.kind()) {
            case SASL -> Operation.authenticate(credentials("sasl"));
            case AUTH -> Operation.authenticate(credentials(identity(part)));
            default -> part.has("acl") ? part.with("acl", acl(part.argument("acl"))) : part;
        });
    }

    /** Only a server knows which identity the credentials of another scheme prove, so each of these has one for all. */
    private static String identity(Operation auth) {
        return auth.argument("scheme").equals(DIGEST)
                ? Quoting.quote(SuperUser.digest(Quoting.unquoted(auth.argument("auth"))))
                : auth.argument("scheme");
    }

    private String acl(String word) {
        return Quoting.items(word)
                .map(entries -> Quoting.list(entries.stream().map(this::entry).toList()))
                .orElse(word);
    }

    private String entry(String entry) {
        String[] parts = entry.split(":", 3);
        String identity = switch (parts[1]) {
            // A replay comes from another address.
            case "world", "ip" -> "world:anyone";
            // Servers ignore this id, and many users write their password there.
            case "auth" -> "auth:";
            case DIGEST -> DIGEST + ":" + SuperUser.digest(credentials(parts[2]));
            default -> DIGEST + ":" + SuperUser.digest(credentials(parts[1]));
        };
        return parts[0] + ":" + identity;
    }

    private String credentials(String identity) {
        return "user:stand-in-" + hash(identity).substring(0, NAME_DIGITS);
    }

    /** Replaces the data of znodes by other data of the same length. */
    Operation withoutData(Operation operation) {
        return operation.map(part -> part.kind().isCreate() || part.kind() == OperationKind.SET_DATA
                ? part.with("data", data(part.argument("data")))
                : part);
    }

    private String data(String word) {
        String hash = hash(word);
        return Quoting.unquote(word)
                .map(data -> hash.repeat(data.length() / hash.length() + 1).substring(0, data.length()))
                .orElse(word);
    }

    private String hash(String secret) {
        return Quoting.hash(key + secret);
    }
}
