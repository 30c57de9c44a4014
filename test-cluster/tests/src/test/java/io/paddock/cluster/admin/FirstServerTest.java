package io.paddock.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The first server of a new ensemble runs before the others, as when a script starts each server only once the previous
 * one answers.
 */
final class FirstServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int TIMEOUT_MS = 20_000;
    private static final String EXCUSE = "This ZooKeeper instance is not currently serving requests";

    /**
     * The first frame of a client: protocol 0, no zxid seen, a time-out of 10 s, no session, a password of 16 bytes.
     */
    private static final byte[] HANDSHAKE = handshake();

    private static byte[] handshake() {
        byte[] frame = new byte[48];
        frame[3] = 44;
        frame[18] = 0x27;
        frame[19] = 0x10;
        frame[31] = 16;
        return frame;
    }

    @Test
    void aServerThatWaitsForItsEnsembleAnswersRuokAndDoesNotServe() throws Exception {
        checkTheFirstServer(ServerKind.PADDOCK);
    }

    @Test
    @Tag("surface")
    @Tag("release")
    void aWaitingZooKeeperAnswersAlike() throws Exception {
        checkTheFirstServer(ServerKind.ZOOKEEPER);
    }

    private static void checkTheFirstServer(ServerKind kind) throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(kind, 3).embedded())) {
            ServerProcess first = ensemble.server(1);
            first.start();
            Deadline.in(TIMEOUT)
                    .await(
                            "the server answers imok; its log is " + first.log(),
                            () -> answer(first, "ruok").equals("imok"));

            for (String word : List.of("srvr", "stat", "mntr", "conf", "cons", "crst", "dirs", "dump", "wchs")) {
                assertThat(answer(first, word)).as(word).isEqualTo(EXCUSE + "\n");
            }
            assertThat(answer(first, "hash")).isEqualTo(EXCUSE);
            assertThat(answer(first, "isro")).isEqualTo("null");
            assertThat(answer(first, "gtmk")).isEqualTo("306");
            assertThat(answer(first, "envi")).startsWith("Environment:\nzookeeper.version=3.9.7");
            assertThat(answerToAClient(first)).isEmpty();

            ensemble.server(2).start();
            ensemble.server(3).start();
            ensemble.awaitServing();
            try (OfficialClient client = OfficialClient.connect(first.connectString(), TIMEOUT_MS)) {
                assertThat(client.zookeeper().exists("/zookeeper", false)).isNotNull();
            }
        }
    }

    /** Returns an empty answer if the server cannot be reached. */
    private static String answer(ServerProcess server, String word) {
        try {
            return server.words().answer(word);
        } catch (IOException notYet) {
            return "";
        }
    }

    private static byte[] answerToAClient(ServerProcess server) throws IOException {
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(HANDSHAKE);
            return socket.getInputStream().readAllBytes();
        }
    }
}
