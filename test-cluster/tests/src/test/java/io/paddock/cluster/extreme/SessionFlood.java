package io.paddock.cluster.extreme;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Opens sessions and abandons them, as clients do that crash in a loop. */
final class SessionFlood {

    /** The flood lasts as long as the first session. */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(60);

    private static final int CLIENTS = 150;

    /** A client stops after this many refusals in a row, which is more than an election causes. */
    private static final int REFUSALS_MAX = 200;

    private SessionFlood() {}

    /** Opens sessions until the servers refuse them or the first ones expire. Returns their number. */
    static long run(LocalEnsemble ensemble) throws InterruptedException, ExecutionException {
        Deadline end = Deadline.in(SESSION_TIMEOUT);
        List<Callable<Long>> clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> ensemble.server(1 + i % ensemble.servers().size()))
                .<Callable<Long>>map(server -> () -> flood(server.address(), end))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            long sessions = 0;
            for (Future<Long> opened : threads.invokeAll(clients)) {
                sessions += opened.get();
            }
            return sessions;
        } finally {
            threads.shutdownNow();
        }
    }

    private static long flood(InetSocketAddress server, Deadline end) throws IOException {
        long sessions = 0;
        for (int refusals = 0; refusals < REFUSALS_MAX && !end.hasPassed(); ) {
            boolean isOpen = abandonSession(server);
            sessions += isOpen ? 1 : 0;
            refusals = isOpen ? 0 : refusals + 1;
        }
        return sessions;
    }

    /** Returns whether the server has opened the session. */
    private static boolean abandonSession(InetSocketAddress server) throws IOException {
        int timeoutMs = (int) SESSION_TIMEOUT.toMillis();
        try (Socket socket = new Socket()) {
            // A reset leaves no port in TIME_WAIT.
            socket.setSoLinger(true, 0);
            socket.setSoTimeout(timeoutMs);
            socket.connect(server);
            socket.getOutputStream()
                    .write(Handshake.forNewSession(timeoutMs).frame().toArray());
            return socket.getInputStream().read() >= 0;
        }
    }
}
