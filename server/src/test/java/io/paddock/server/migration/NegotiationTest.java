package io.paddock.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.quorum.Voters;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.peer.EarlyPeerChannel;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.process.EventLoops;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server 1 is a quorum alone and cuts over. The test plays server 2, which is one too by its own lines. */
@Tag("long")
@Timeout(120)
final class NegotiationTest {
    /** More than a whole cutover needs. */
    private static final int QUESTIONS = 8;

    private static final AcceptorState RIVAL = AcceptorState.first(2, Voters.decode("1@1*1,2@1*10"), 0, 0);

    private final String members = line(1) + line(2) + "group.1=1:2\n";
    private final CompletableFuture<String> outcome = new CompletableFuture<>();
    private final FatalHandler fatal = (reason, cause) -> outcome.complete(reason);
    private final List<AcceptorState> shown = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    /** A server does not answer between its cutover and the start of Raft. */
    @Test
    void aQuorumOfOneAsksFirstAndKeepsWaitingWhenTheVoterWithOtherWeightsStopsAnswering() throws Exception {
        ServerConfig first = configure(1);
        ServerConfig second = configure(2);
        Thread cutover = new Thread(() -> cutOver(first), "cutover");
        try (EventLoops loops = EventLoops.start(1);
                EarlyPeerChannel rival = new EarlyPeerChannel(Takeover.peerSettings(second), loops, fatal)) {
            rival.listen(new AnswersOnce(DataDirectory.of(second)));

            cutover.start();

            assertThat(outcome.get()).isEqualTo("waits");
            assertThat(shown).isNotEmpty().allMatch(state -> state.promised().equals(Ballot.NONE));
        } finally {
            cutover.interrupt();
            cutover.join();
        }
    }

    private void cutOver(ServerConfig config) {
        try {
            new TakeoverFiles(DataDirectory.of(config)).beginTrial();
            new Takeover(config, new FixedHost(config), new TakeoverProgress(line -> {}), fatal).run();
            outcome.complete("has cut over");
        } catch (IOException | InterruptedException ended) {
            outcome.completeExceptionally(ended);
        }
    }

    private static String line(int id) {
        return "server." + id + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + "\n";
    }

    private ServerConfig configure(int id) throws IOException, ConfigException {
        Path data = Files.createDirectory(directory.resolve("server" + id));
        Files.writeString(data.resolve("myid"), id + "\n");
        Path file = Files.writeString(
                data.resolve("zoo.cfg"),
                "clientPort=0\nclientPortAddress=127.0.0.1\ninitLimit=10\nsyncLimit=5\ndataDir=" + data + "\n" + members
                        + "weight." + id + "=10\n");
        return ConfigLoader.load(new String[] {file.toString()}, new Properties())
                .config();
    }

    private record FixedHost(ServerConfig currentConfig) implements Takeover.Host {
        @Override
        public void trySwitch(Path folder) {}
    }

    private final class AnswersOnce implements EarlyPeerChannel.Answers {
        private final DataDirectory data;
        private final AtomicInteger questions = new AtomicInteger();

        AnswersOnce(DataDirectory data) {
            this.data = data;
        }

        @Override
        public <R> Optional<R> answer(Question<R> question) {
            int count = questions.incrementAndGet();
            if (count == QUESTIONS) {
                outcome.complete("waits");
            }
            return new MigrationAnswers(data, () -> count == 1 ? Optional.of(RIVAL) : Optional.empty(), shown::add)
                    .answer(question);
        }

        @Override
        public Optional<SnapshotFiles> snapshots() {
            return Optional.empty();
        }
    }
}
