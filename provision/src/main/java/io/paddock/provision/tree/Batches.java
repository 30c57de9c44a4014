package io.paddock.provision.tree;

import java.io.Serial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * Writes many operations in order, in as few transactions as the size limit of a request allows.
 *
 * <p>Each transaction is done wholly or not at all; those before a failed one stay done. So a transaction is sent only
 * after the reply to the one before it. A transaction cannot change ACLs. Those changes travel in {@link #groups}
 * instead, which share their fsyncs on the server.
 */
public final class Batches {
    /** Half of what ZooKeeper takes by default (jute.maxbuffer, one megabyte), as its followers add to a request. */
    public static final int BYTES_MAX = 500_000;

    private static final int OPERATIONS_MAX = 500;
    private static final int OVERHEAD_BYTES = 120;

    /**
     * How large one transaction may be.
     *
     * @param bytesMax its bytes
     * @param operationsMax its operations
     */
    public record Limit(int bytesMax, int operationsMax) {
        /** A size that every server accepts with its default settings. */
        public static final Limit USUAL = new Limit(BYTES_MAX, OPERATIONS_MAX);

        /** The usual number of operations with so many bytes. */
        public static Limit ofBytes(int bytesMax) {
            return new Limit(bytesMax, OPERATIONS_MAX);
        }
    }

    private Batches() {}

    /**
     * Operations on one znode that stay in one transaction.
     *
     * @param ops the operations
     * @param path its znode
     * @param bytes how much data and ACL they carry
     */
    public record Step(List<Op> ops, String path, int bytes) {
        /** Creates a step with one operation. */
        public Step(Op op, String path, int bytes) {
            this(List.of(op), path, bytes);
        }

        /** Returns an upper bound for its length in a request. */
        public int size() {
            return bytes + ops.size() * (2 * path.getBytes(StandardCharsets.UTF_8).length + OVERHEAD_BYTES);
        }
    }

    /** A transaction was refused; none of its steps is done. */
    public static final class Refused extends Exception {
        @Serial
        private static final long serialVersionUID = 1L;

        private final transient Step step;
        private final int doneBefore;
        private final KeeperException reason;

        private Refused(Step step, int doneBefore, KeeperException reason) {
            super(reason);
            this.step = step;
            this.doneBefore = doneBefore;
            this.reason = reason;
        }

        /** The step that the server refused. */
        public Step step() {
            return step;
        }

        /** How many steps earlier transactions have done. */
        public int doneBefore() {
            return doneBefore;
        }

        /** Why. */
        public KeeperException reason() {
            return reason;
        }
    }

    /** Cuts the steps so that each part fits into one request. A single step that does not fit is a part of its own. */
    public static List<List<Step>> cut(List<Step> steps, Limit limit) {
        List<List<Step>> parts = new ArrayList<>();
        List<Step> part = new ArrayList<>();
        int size = 0;
        int operations = 0;
        for (Step step : steps) {
            boolean isFull = size + step.size() > limit.bytesMax()
                    || operations + step.ops().size() > limit.operationsMax();
            if (isFull && !part.isEmpty()) {
                parts.add(part);
                part = new ArrayList<>();
                size = 0;
                operations = 0;
            }
            part.add(step);
            size += step.size();
            operations += step.ops().size();
        }
        if (!part.isEmpty()) {
            parts.add(part);
        }
        return parts;
    }

    /** Cuts changes of ACLs into the parts that {@link Tree#setAcls} sends together. */
    public static <T> List<List<T>> groups(List<T> changes) {
        return changes.stream().gather(Gatherers.windowFixed(OPERATIONS_MAX)).toList();
    }

    /** Writes the steps; reports how many are done after each transaction. */
    public static void write(Tree tree, List<Step> steps, Limit limit, IntConsumer progress)
            throws Refused, KeeperException, InterruptedException {
        int done = 0;
        for (List<Step> part : cut(steps, limit)) {
            try {
                tree.multi(part.stream().flatMap(step -> step.ops().stream()).toList());
            } catch (KeeperException e) {
                throw refusal(part, done, e);
            }
            done += part.size();
            progress.accept(done);
        }
    }

    private static Refused refusal(List<Step> part, int doneBefore, KeeperException reason) throws KeeperException {
        List<OpResult> results = reason.getResults();
        if (results == null) {
            throw reason;
        }
        List<Step> byOperation = part.stream()
                .flatMap(step -> Collections.nCopies(step.ops().size(), step).stream())
                .toList();
        for (int at = 0; at < Math.min(byOperation.size(), results.size()); at++) {
            if (results.get(at) instanceof OpResult.ErrorResult error) {
                KeeperException.Code code = KeeperException.Code.get(error.getErr());
                boolean isCause = code != KeeperException.Code.OK && code != KeeperException.Code.RUNTIMEINCONSISTENCY;
                if (isCause) {
                    Step step = byOperation.get(at);
                    return new Refused(step, doneBefore, KeeperException.create(code, step.path()));
                }
            }
        }
        throw reason;
    }
}
