package io.paddock.cluster.bench.crowd;

import com.sun.management.UnixOperatingSystemMXBean;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Directs the client processes. A wait throws {@link BenchFailure} after five minutes. Owned by one thread. */
public final class Crowd implements AutoCloseable {
    /** The timeout of each session. */
    public static final int TIMEOUT_MS = 30_000;

    static final int WATCHES = 10;

    private static final int ZNODES = 1000;
    private static final int PROCESS_SESSIONS_MAX = 12_500;
    private static final int OPENING_SESSIONS_MAX = 250;
    private static final int RESERVED_DESCRIPTORS = 2_200;
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);

    private final List<Process> processes = new ArrayList<>();

    /** Returns how many files this process and its children may each open. */
    public static long descriptorsMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
    }

    /** Throws {@link BenchFailure} if a server cannot hold its share of the sessions while another one is down. */
    public static void requireDescriptors(int sessions, int servers, long descriptorsMax) {
        // The follower that survives both kills gets a share of the sessions of each victim.
        long needed = sessions * (servers + 1L) / (servers * (servers - 1L)) + RESERVED_DESCRIPTORS;
        if (needed > descriptorsMax) {
            throw new BenchFailure(sessions + " sessions on " + servers + " servers need at least " + needed
                    + " file descriptors in a surviving server, but the limit is " + descriptorsMax
                    + "; raise ulimit -Hn or --ensemble, or lower --sessions");
        }
    }

    /** Creates the znodes to watch, and opens the sessions. The servers must run on this machine. */
    public void open(int sessions, List<InetSocketAddress> servers) throws IOException, InterruptedException {
        write(servers.get(0), IntStream.rangeClosed(1, ZNODES).mapToObj(xid -> Requests.create(xid, path(xid), "", 0)));
        int share = (int) Math.min(Math.min(sessions, PROCESS_SESSIONS_MAX), descriptorsMax() - RESERVED_DESCRIPTORS);
        for (int first = 0; first < sessions; first += share) {
            processes.add(launch(first, Math.min(share, sessions - first), servers));
        }
        for (int opened = 0; opened < share; opened += OPENING_SESSIONS_MAX) {
            send(Order.OPEN, OPENING_SESSIONS_MAX);
            awaitServed();
        }
    }

    static String path(int number) {
        return "/watched-" + number % ZNODES;
    }

    private static Process launch(int first, int count, List<InetSocketAddress> servers) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable",
                "-Dlog4j2.level=ERROR",
                "-cp",
                System.getProperty("java.class.path"),
                CrowdMain.class.getName(),
                Integer.toString(first),
                Integer.toString(count)));
        servers.forEach(server -> command.add(Integer.toString(server.getPort())));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Sets the watches of all sessions. */
    public Census watch() throws IOException, InterruptedException {
        send(Order.WATCH, 0);
        return awaitServed();
    }

    /** Keeps new connections away from a server that is about to die. */
    public void avoid(int server) throws IOException {
        send(Order.AVOID, server);
    }

    /** Waits until each session has expired, or has its watches on a server that has answered a new sync. */
    public Census sync() throws IOException, InterruptedException {
        send(Order.SYNC, 0);
        return awaitServed();
    }

    /** Changes all watched znodes through this server, and waits until every watch has fired. */
    public Census fire(InetSocketAddress server) throws IOException, InterruptedException {
        write(server, IntStream.rangeClosed(1, ZNODES).mapToObj(xid -> Requests.setData(xid, path(xid), "")));
        return await("all watches fire", census -> census.watches() == 0);
    }

    private static void write(InetSocketAddress server, Stream<Request> requests)
            throws IOException, InterruptedException {
        try (RawClient client = RawClient.openSession(server, TIMEOUT_MS)) {
            for (Request request : Stream.concat(requests, Stream.of(Requests.closeSession(ZNODES + 1)))
                    .toList()) {
                int error = client.call(request, Deadline.in(WAIT_TIMEOUT)).error();
                if (error != 0) {
                    throw new BenchFailure("a write to a watched znode failed with error " + error);
                }
            }
        }
    }

    private Census awaitServed() throws IOException, InterruptedException {
        return await("all sessions are served", census -> census.waiting() == 0);
    }

    private Census await(String what, Predicate<Census> isDone) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(WAIT_TIMEOUT);
        while (true) {
            Census census = send(Order.COUNT, 0);
            if (isDone.test(census)) {
                return census;
            }
            if (deadline.hasPassed()) {
                throw new BenchFailure("expected that " + what + ", but got " + census);
            }
            Deadline.pause();
        }
    }

    private Census send(Order order, int number) throws IOException {
        for (Process process : processes) {
            DataOutputStream out = new DataOutputStream(process.getOutputStream());
            out.writeUTF(order.name());
            out.writeInt(number);
            out.flush();
        }
        Census sum = Census.EMPTY;
        for (Process process : processes) {
            sum = sum.plus(Census.readFrom(new DataInputStream(process.getInputStream())));
        }
        return sum;
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
