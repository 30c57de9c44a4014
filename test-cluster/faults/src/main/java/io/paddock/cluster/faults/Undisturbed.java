package io.paddock.cluster.faults;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import org.apache.zookeeper.KeeperException;

/** Steps between the faults. They begin again if an election interrupts them, which happens on a busy machine. */
final class Undisturbed {
    private Undisturbed() {}

    /** A step that is safe to repeat. */
    @FunctionalInterface
    interface Step<T> {
        T run() throws IOException, InterruptedException, KeeperException;
    }

    static <T> T run(Deadline deadline, Step<T> step) throws IOException, InterruptedException, KeeperException {
        while (true) {
            try {
                return step.run();
            } catch (KeeperException.ConnectionLossException lost) {
                if (deadline.hasPassed()) {
                    throw lost;
                }
            }
        }
    }
}
