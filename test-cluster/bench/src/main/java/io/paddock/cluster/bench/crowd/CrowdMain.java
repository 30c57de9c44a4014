package io.paddock.cluster.bench.crowd;

import io.paddock.cluster.bench.steady.Connector;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A client process, which follows the orders on its input until that ends. Owned by the connector's thread. */
public final class CrowdMain {
    private final Connector connector = new Connector(List::of);
    private final List<WatchingSession> sessions = new ArrayList<>();
    private final int first;
    private final int count;
    private final List<InetSocketAddress> servers;
    private int avoided = -1;

    private CrowdMain(List<Integer> arguments) {
        this.first = arguments.get(0);
        this.count = arguments.get(1);
        this.servers = arguments.stream()
                .skip(2)
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }

    /** Takes the number of the first session, the count of sessions, and the servers' ports on this machine. */
    public static void main(String[] arguments) throws IOException {
        DataInputStream in = new DataInputStream(System.in);
        DataOutputStream out = new DataOutputStream(System.out);
        // A library's log lines must not get between the replies.
        System.setOut(System.err);
        CrowdMain process =
                new CrowdMain(Arrays.stream(arguments).map(Integer::valueOf).toList());
        try {
            while (true) {
                Order order = Order.valueOf(in.readUTF());
                int number = in.readInt();
                CompletableFuture.supplyAsync(() -> process.follow(order, number), process.connector::execute)
                        .join()
                        .writeTo(out);
            }
        } catch (EOFException benchmarkEnded) {
            process.connector.close();
        }
    }

    private Census follow(Order order, int number) {
        switch (order) {
            case OPEN -> open(Math.min(count, sessions.size() + number));
            case WATCH -> sessions.forEach(WatchingSession::watch);
            case AVOID -> avoided = number;
            case SYNC -> sessions.forEach(WatchingSession::sync);
            case COUNT -> {}
        }
        return sessions.stream().map(WatchingSession::census).reduce(Census.EMPTY, Census::plus);
    }

    private void open(int total) {
        while (sessions.size() < total) {
            int number = first + sessions.size();
            WatchingSession session = new WatchingSession(
                    number, connector, () -> servers.get(serverOf(number, servers.size(), avoided)));
            sessions.add(session);
            session.connect();
        }
    }

    /** Spreads the sessions evenly over the servers, and those of the avoided one evenly over the others. */
    static int serverOf(int session, int size, int avoided) {
        int usual = session % size;
        return usual == avoided ? (usual + 1 + session / size % (size - 1)) % size : usual;
    }
}
