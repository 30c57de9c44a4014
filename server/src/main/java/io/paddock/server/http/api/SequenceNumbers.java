package io.paddock.server.http.api;

import io.paddock.acl.Acl;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Raises the numbers of the next sequential children. Before format 7, no request does that, but each child that is created and
 * deleted uses one up. Owned by the thread that processes the request.
 */
final class SequenceNumbers {

    /** The caller needs these on the parent. */
    private static final int PERMISSIONS = Permission.CREATE | Permission.DELETE;

    /** The limits for one request, which take a few seconds. */
    private static final int NUMBERS_MAX = 100_000;

    private static final int BYTES_MAX = 64 << 20;

    /** Other clients hardly notice a transaction of this size. */
    private static final int TRANSACTION_BYTES = 64 << 10;

    /** The size of a creation and a deletion without their paths. */
    private static final int PAIR_BYTES = 80;

    private final Exchange exchange;
    private final Map<String, Long> missing = new LinkedHashMap<>();
    private final List<Command> raises = new ArrayList<>();
    private final Set<String> raised = new HashSet<>();
    private long numbers;
    private long bytes;

    SequenceNumbers(Exchange exchange) {
        this.exchange = exchange;
    }

    /**
     * Plans to raise the number of a znode. Fails if that is impossible.
     *
     * @param permissions those of the caller on the znode
     */
    void plan(String path, int current, int wanted, int permissions) throws Failure {
        // The counter overflows like an int.
        long count = Integer.toUnsignedLong(wanted) - Integer.toUnsignedLong(current);
        if (count <= 0) {
            return;
        }
        if (wanted > 0
                && (permissions & Permission.CREATE) != 0
                && exchange.server().gate().rules().raisesSequences()) {
            raises.add(new Command.SetData(
                    OperatorPaths.SEQUENCE + path,
                    Bytes.of(Integer.toString(wanted).getBytes(StandardCharsets.UTF_8)),
                    -1));
            raised.add(path);
            return;
        }
        if ((permissions & PERMISSIONS) != PERMISSIONS) {
            throw outOfReach(403, ErrorCode.NO_AUTH, path, "you may not create and delete its children");
        }
        if (numbers + count > NUMBERS_MAX || bytes + count * pairBytes(path) > BYTES_MAX) {
            throw outOfReach(
                    Failure.CONFLICT, ErrorCode.BAD_ARGUMENTS, path, wanted + " takes too many writes for one request");
        }
        numbers += count;
        bytes += count * pairBytes(path);
        missing.put(path, count);
    }

    /** Returns the permissions that the caller needs on a znode for its number. */
    int needs(String path) {
        return (missing.containsKey(path) ? PERMISSIONS : 0) | (raised.contains(path) ? Permission.CREATE : 0);
    }

    /** Returns the last steps of the transaction. */
    List<Command> raises() {
        return raises;
    }

    /** Raises the other planned numbers. Returns a failure for each znode at which that has failed. */
    List<Failure> useUp() throws IOException {
        List<Failure> failures = new ArrayList<>();
        for (Map.Entry<String, Long> parent : missing.entrySet()) {
            try {
                useUp(parent.getKey(), parent.getValue());
            } catch (Failure failed) {
                failures.add(failed.causing("the next sequence number of " + parent.getKey() + " was not raised"));
            }
        }
        return failures;
    }

    private void useUp(String parent, long count) throws Failure, IOException {
        String child = temporaryChild(parent);
        List<Command> pair = List.of(
                new Command.Create(
                        CreateForm.CREATE, child, Bytes.NULL, Acl.OPEN.entries(), CreateMode.PERSISTENT.flags(), 0),
                new Command.Delete(child, 0));
        int pairsMax = Math.max(1, Math.min(TRANSACTION_BYTES, exchange.frameBytesMax()) / pairBytes(parent));
        for (long left = count; left > 0; left -= pairsMax) {
            Reply reply = exchange.transact(Collections.nCopies((int) Math.min(left, pairsMax), pair).stream()
                    .flatMap(List::stream)
                    .toList());
            for (Optional<ErrorCode> error = reply.partError(); error.isPresent(); error = reply.partError()) {
                if (error.get() != ErrorCode.OK) {
                    throw Failure.of(error.get());
                }
            }
        }
    }

    private static String temporaryChild(String parent) {
        return ZnodePath.child(parent, ".skipped-number");
    }

    private static int pairBytes(String parent) {
        return PAIR_BYTES + 2 * temporaryChild(parent).getBytes(StandardCharsets.UTF_8).length;
    }

    private static Failure outOfReach(int status, ErrorCode error, String path, String reason) {
        return new Failure(
                status,
                Failure.nameOf(error),
                "cannot raise the next sequence number of " + path + ": " + reason
                        + "; import the znode without its number, or copy it with the shell");
    }
}
