package io.paddock.server.migration.command;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.peer.PeerSettings;
import io.paddock.server.ensemble.peer.StatusClient;
import io.paddock.server.migration.Takeover;
import io.paddock.server.process.EventLoops;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

/** Asks the other servers why this one has switched but does not serve. */
final class JoinObstacle {
    private JoinObstacle() {}

    /**
     * Returns the reason for people.
     *
     * @throws MigrationSteps.Failure if only the operator can end the wait
     */
    static String describe(ServerConfig config) throws IOException, InterruptedException {
        if (config.ensemble().isStandalone()) {
            return "Paddock is starting.";
        }
        PeerSettings settings = Takeover.peerSettings(config);
        Set<Integer> unreachable = new TreeSet<>();
        try (EventLoops loops = EventLoops.start(1);
                StatusClient client = new StatusClient(settings, loops)) {
            for (int other : new TreeSet<>(settings.others().keySet())) {
                try {
                    Optional<ServerReport> leader = client.status(
                                    other, settings.others().get(other))
                            .get()
                            .answer()
                            .map(PeerAnswer::report)
                            .filter(report ->
                                    report.leads() && !report.membership().isEmpty());
                    if (leader.isPresent()) {
                        return withLeader(other, leader.get(), settings.serverId());
                    }
                } catch (ExecutionException failed) {
                    unreachable.add(other);
                }
            }
        }
        return "Waiting for a leader" + (unreachable.isEmpty() ? "." : "; servers " + unreachable + " do not answer.");
    }

    private static String withLeader(int leader, ServerReport report, int self) throws IOException {
        if (!report.membership().includes(self)) {
            throw new MigrationSteps.Failure(
                    "The ensemble has switched, but its membership does not include server " + self
                            + ", because the voters' files lack that line. Paddock keeps running here, and serves when you have added it (docs/change/servers.md#add-or-remove-servers).");
        }
        return "Server " + leader + " leads. Waiting until this server has its data.";
    }
}
