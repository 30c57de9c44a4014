package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** The result of {@code paddock compare} in this process. */
record CommandRun(int status, String output) {
    static CommandRun of(Object... arguments) throws InterruptedException {
        return run(new ByteArrayOutputStream(), List.of(arguments));
    }

    private static CommandRun run(ByteArrayOutputStream out, List<Object> arguments) throws InterruptedException {
        String[] words = arguments.stream().map(Object::toString).toArray(String[]::new);
        int status = CompareMain.run(words, new PrintStream(out, true, StandardCharsets.UTF_8));
        return new CommandRun(status, out.toString(StandardCharsets.UTF_8));
    }

    /** Records an application, which gets the address of the proxy. */
    static CommandRun recording(ServerProcess server, Application application, Object... arguments) throws Exception {
        InetSocketAddress proxy = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next());
        List<Object> line =
                new ArrayList<>(List.of("record", "--server", server.connectString(), "--listen", text(proxy)));
        line.addAll(List.of(arguments));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        FutureTask<CommandRun> run = new FutureTask<>(() -> run(out, line));
        Thread thread = new Thread(run, "record");
        thread.start();
        try {
            Deadline.in(Duration.ofMinutes(1))
                    .await(
                            "the proxy runs",
                            () -> run.isDone()
                                    || out.toString(StandardCharsets.UTF_8).contains("Ctrl-C"));
            assertThat(run).as("%s", out).isNotDone();
            application.run(proxy);
        } finally {
            thread.interrupt();
        }
        return run.get().expect(0, "Recorded");
    }

    static String text(InetSocketAddress address) {
        return "127.0.0.1:" + address.getPort();
    }

    CommandRun expect(int expectedStatus, String... parts) {
        assertThat(output).contains(parts);
        assertThat(status).as(output).isEqualTo(expectedStatus);
        return this;
    }

    /** Checks that both sides of a replay behaved alike, and that each request ended as in the original. */
    CommandRun expectFaithfulReplay() {
        assertThat(output).doesNotContain("as in the original");
        return expect(0, "same: 1");
    }

    @FunctionalInterface
    interface Application {
        void run(InetSocketAddress proxy) throws Exception;
    }
}
