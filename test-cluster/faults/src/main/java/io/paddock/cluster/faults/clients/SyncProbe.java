package io.paddock.cluster.faults.clients;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Requests;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Distinguishes a server whose {@code sync} hangs from one that has not recovered. */
public final class SyncProbe {
    private SyncProbe() {}

    /**
     * Returns whether the server completes no sync, both before and after it has accepted a write.
     *
     * @param syncLimit how long to try each of the two
     * @throws io.paddock.cluster.time.DeadlinePassedException if it accepts no write either
     */
    public static boolean hangs(InetSocketAddress server, Duration syncLimit, Deadline write)
            throws InterruptedException {
        if (completesSync(server, Deadline.in(syncLimit))) {
            return false;
        }
        write.await(
                server + " accepts a write", () -> OneRequest.succeeds(server, Requests.setData(1, "/", ""), write));
        return !completesSync(server, Deadline.in(syncLimit));
    }

    private static boolean completesSync(InetSocketAddress server, Deadline deadline) throws InterruptedException {
        while (!OneRequest.succeeds(server, Requests.sync(1, "/"), deadline)) {
            if (deadline.hasPassed()) {
                return false;
            }
            Deadline.pause();
        }
        return true;
    }
}
