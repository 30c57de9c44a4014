package io.paddock.shell.session;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.StaticHostProvider;

/**
 * Determines whether two connect strings lead to the same ensemble: a session created through one can then be resumed
 * through the other.
 *
 * <p>Host names are not sufficient, because a server has several. Znodes are not either: an ensemble restored from a
 * snapshot of another one has the same znodes, and creating one requires permissions. ZooKeeper's local sessions
 * (localSessionsEnabled) exist on one server only, so they make the ensembles appear different.
 */
final class SameEnsemble {
    private SameEnsemble() {}

    static boolean test(ConnectSettings one, ConnectSettings other) throws InterruptedException {
        try (OtherSession session = new OtherSession(one)) {
            ZooKeeper made = session.zooKeeper();
            BlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();
            ConnectSettings known = ServerDiagnosis.settle(other, ServerDiagnosis.PROBE_TIMEOUT_MS);
            ZooKeeper taken = takeUp(made, known, event -> {
                switch (event.getState()) {
                    case SyncConnected -> answers.add(true);
                    case Expired -> answers.add(false);
                    default -> {
                        // The client continues to try.
                    }
                }
            });
            try {
                Boolean answer = answers.poll(other.connectTimeoutMs(), TimeUnit.MILLISECONDS);
                if (answer == null) {
                    throw ShellFailure.noConnection(
                            "No connection to " + other.servers() + ": " + ServerDiagnosis.of(known));
                }
                return answer;
            } finally {
                taken.close();
            }
        }
    }

    private static ZooKeeper takeUp(ZooKeeper session, ConnectSettings settings, Watcher watcher) {
        try {
            return new ZooKeeper(
                    settings.servers(),
                    settings.sessionTimeoutMs(),
                    watcher,
                    session.getSessionId(),
                    session.getSessionPasswd(),
                    false,
                    new StaticHostProvider(new ConnectStringParser(settings.servers()).getServerAddresses()),
                    settings.clientConfig());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
