package io.paddock.server.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.FatalHandler;
import io.paddock.server.PaddockStarter;
import io.paddock.server.migration.warmup.EnsembleWarmUp;
import io.paddock.server.migration.warmup.ServerStarter;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationWarmUpTest {

    @Test
    void aRequestThatTimesOutEndsOnlyTheTrial(@TempDir Path folder) throws IOException {
        List<Integer> ports = new ArrayList<>();
        List<Throwable> fatal = new CopyOnWriteArrayList<>();
        FatalHandler handler = (reason, cause) -> fatal.add(cause);
        EnsembleWarmUp.Client impatient = port -> {
            ports.add(port);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(1);
                assertThat(socket.getInputStream().read()).isNegative();
            }
        };

        Optional<IOException> failure =
                MigrationWarmUp.run(folder.resolve("trial"), 2, new PaddockStarter(handler), impatient, handler);

        assertThat(failure).isPresent();
        assertThat(fatal).isEmpty();
        assertThatThrownBy(() -> impatient.run(ports.get(0))).isInstanceOf(ConnectException.class);
    }

    @Test
    void aServerThatCannotStartEndsOnlyTheTrialAndTheOtherServer(@TempDir Path folder) throws IOException {
        List<Throwable> fatal = new CopyOnWriteArrayList<>();
        FatalHandler handler = (reason, cause) -> fatal.add(cause);
        CountDownLatch waiting = new CountDownLatch(1);
        AtomicBoolean hasEnded = new AtomicBoolean();
        ServerStarter starter = config -> {
            if (config.ensemble().serverId() == 1) {
                try {
                    waiting.countDown();
                    new CountDownLatch(1).await();
                } finally {
                    hasEnded.set(true);
                }
            }
            waiting.await();
            throw new BindException("Address already in use");
        };

        Optional<IOException> failure = MigrationWarmUp.run(folder.resolve("trial"), 2, starter, port -> {}, handler);

        assertThat(failure.orElseThrow()).hasRootCauseInstanceOf(BindException.class);
        assertThat(fatal).isEmpty();
        assertThat(hasEnded).isTrue();
    }

    @Test
    void anotherSocketCannotTakeAPortBeforeItsServerStarts(@TempDir Path folder) {
        ServerStarter rival = config -> {
            int port = config.ensemble().members().get(0).raftAddress().port();
            try (Socket socket = new Socket()) {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            }
            throw new IOException("the port was free");
        };

        assertThatThrownBy(() -> EnsembleWarmUp.run(folder.resolve("trial"), 2, rival, port -> {}))
                .hasRootCauseInstanceOf(BindException.class);
    }
}
