package io.paddock.cluster.beyond;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client that sends many writes before it reads the first reply. If its server fails, it continues with another one.
 * Its own thread runs it; other threads may read its counters.
 */
final class PipeliningWriter implements Runnable {
    private static final int PIPELINED = 30;
    private static final int TIMEOUT_MS = 20_000;
    /** Replies arrive within milliseconds, except after a failure. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<InetSocketAddress> servers;
    private final int number;
    private final String data;
    private final Semaphore permits = new Semaphore(0);
    private final AtomicInteger rounds = new AtomicInteger();
    private volatile boolean isStopped;
    private volatile boolean hasEnded;

    PipeliningWriter(List<InetSocketAddress> servers, int number, String data) {
        this.servers = servers;
        this.number = number;
        this.data = data;
    }

    /** Returns the znodes that it writes. */
    static List<String> paths(int number) {
        return List.of("/feed/writer-" + number, "/feed/writer-" + number + "-b");
    }

    /** Returns how often all replies to pipelined writes have arrived. */
    int rounds() {
        return rounds.get();
    }

    /** Lets it write for this number of rounds. */
    void permit(int more) {
        permits.release(more);
    }

    /** Lets it end after its permitted rounds. */
    void stop() {
        isStopped = true;
        permits.release();
    }

    /** Returns whether it writes nothing more. */
    boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public void run() {
        for (int server = number; !isStopped; server++) {
            try (RawClient client = RawClient.openSessionOnce(servers.get(server % servers.size()), TIMEOUT_MS)) {
                write(client);
            } catch (IOException | DeadlinePassedException lost) {
                // The server was killed, or has no leader. Some of the last writes may take effect.
            } catch (InterruptedException stopped) {
                isStopped = true;
            }
        }
        hasEnded = true;
    }

    private void write(RawClient client) throws IOException, InterruptedException {
        List<String> paths = paths(number);
        int xid = 0;
        for (String path : paths) {
            client.call(Requests.create(++xid, path, "", 0), Deadline.in(TIMEOUT));
        }
        while (true) {
            permits.acquire();
            if (isStopped) {
                return;
            }
            try {
                xid = writeMany(client, xid);
            } catch (IOException | DeadlinePassedException lost) {
                permits.release();
                throw lost;
            }
            rounds.incrementAndGet();
        }
    }

    /** Returns the number of the last request. */
    private int writeMany(RawClient client, int lastXid) throws IOException, InterruptedException {
        List<String> paths = paths(number);
        int xid = lastXid;
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < PIPELINED; i++) {
            requests.add(
                    i % 10 == 0
                            ? Requests.setAll(++xid, paths, data + xid)
                            : Requests.setData(++xid, paths.get(0), data + xid));
        }
        client.send(requests);
        Received.Reply last = client.takeReply(xid, Deadline.in(TIMEOUT));
        if (last.error() != 0) {
            throw new IOException("error " + last.error());
        }
        return xid;
    }
}
