package io.paddock.server.http.api;

import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Raises the numbers of the next sequential children. Owned by the thread that processes the request. */
final class SequenceNumbers {
    private final List<Command> raises = new ArrayList<>();
    private final Set<String> raised = new HashSet<>();

    /**
     * Plans to raise the number of a znode. Fails if that is impossible.
     *
     * @param permissions those of the caller on the znode
     */
    void plan(String path, int current, int wanted, int permissions) throws Failure {
        // The counter overflows like an int.
        if (Integer.compareUnsigned(wanted, current) <= 0) {
            return;
        }
        if (wanted < 0) {
            throw outOfReach(Failure.CONFLICT, ErrorCode.BAD_ARGUMENTS, path, wanted + " has overflowed");
        }
        if ((permissions & Permission.CREATE) == 0) {
            throw outOfReach(403, ErrorCode.NO_AUTH, path, "you may not create its children");
        }
        raises.add(new Command.SetData(
                OperatorPaths.SEQUENCE + path,
                Bytes.of(Integer.toString(wanted).getBytes(StandardCharsets.UTF_8)),
                -1));
        raised.add(path);
    }

    /** Returns the permissions that the caller needs on a znode for its number. */
    int needs(String path) {
        return raised.contains(path) ? Permission.CREATE : 0;
    }

    /** Returns the last steps of the transaction. */
    List<Command> raises() {
        return raises;
    }

    private static Failure outOfReach(int status, ErrorCode error, String path, String reason) {
        return new Failure(
                status,
                Failure.nameOf(error),
                "cannot raise the next sequence number of " + path + ": " + reason
                        + "; import the znode without its number, or copy it with the shell");
    }
}
