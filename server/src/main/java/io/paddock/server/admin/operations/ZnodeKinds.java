package io.paddock.server.admin.operations;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * Shows clients which znodes are containers or have a TTL, which a stat does not show. The argument has paths without
 * their first slash, separated by two slashes. The answer has a line for each.
 *
 * <p>Thread-safe; may wait for the disk.
 */
public final class ZnodeKinds {
    static final int PATHS_MAX = 500;

    private final Function<String, Znode> znodes;

    public ZnodeKinds(Function<String, Znode> znodes) {
        this.znodes = znodes;
    }

    /** Returns the kinds, if a client with these identities may read all of the znodes. */
    public Answer read(String argument, List<Identity> identities) {
        StringBuilder lines = new StringBuilder();
        // Beyond the limit, the last part contains a separator and is not a legal path.
        for (String relative : argument.split("//", PATHS_MAX)) {
            String path = "/" + relative;
            if (!ZnodePath.isLegal(path)) {
                return Answer.of(ErrorCode.BAD_ARGUMENTS);
            }
            Znode znode = znodes.apply(path);
            if (znode.exists() && !AccessCheck.allows(znode.acl(), Permission.READ, identities)) {
                return Answer.of(ErrorCode.NO_AUTH);
            }
            lines.append(znode.exists() ? kind(znode.stat().owner()) : "missing")
                    .append('\n');
        }
        return new Answer(ErrorCode.OK, Bytes.of(lines.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static String kind(long owner) {
        return switch (ZnodeOwner.kindOf(owner)) {
            case PERSISTENT -> "persistent";
            case EPHEMERAL -> "ephemeral";
            case CONTAINER -> "container";
            case TTL -> "ttl " + ZnodeOwner.ttlMs(owner);
        };
    }
}
