package io.paddock.cluster.bench.feed;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.DataReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/** Znodes that one client changes at a steady rate, for readers to follow. Owned by the thread that creates it. */
public final class FollowedZnodes implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int TIMEOUT_MS = 30_000;
    private static final int PIPELINED = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<InetSocketAddress> servers;
    private final List<String> paths;
    private final Thread thread;
    private volatile boolean isClosing;

    private FollowedZnodes(List<InetSocketAddress> servers, List<String> paths) {
        this.servers = servers;
        this.paths = paths;
        this.thread = new Thread(this::run, "followed-znodes");
        this.thread.setDaemon(true);
    }

    /** Creates the znodes below {@code root}, and begins to change one after the other, 100 in a second. */
    public static FollowedZnodes start(List<InetSocketAddress> servers, String root, int count)
            throws InterruptedException {
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            paths.add(root + "/f" + i);
        }
        FollowedZnodes znodes = new FollowedZnodes(servers, paths);
        znodes.call(List.of(root), xid -> path -> Requests.create(xid, path, "", 0));
        znodes.call(paths, xid -> path -> Requests.create(xid, path, "", 0));
        znodes.thread.start();
        return znodes;
    }

    /** Returns the paths. */
    public List<String> paths() {
        return paths;
    }

    private void run() {
        for (int server = 0; !isClosing; server++) {
            try (RawClient client = RawClient.openSession(servers.get(server % servers.size()), TIMEOUT_MS)) {
                for (int xid = 1; !isClosing; xid++) {
                    client.call(Requests.setData(xid, paths.get(xid % paths.size()), "v" + xid), Deadline.in(TIMEOUT));
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (IOException | DeadlinePassedException lost) {
                // The server was killed.
                LockSupport.parkNanos(PAUSE_NANOS);
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    /** Stops the changes, changes every znode once more, and returns the versions of these and other znodes. */
    public Map<String, Integer> finish(List<String> others) throws InterruptedException {
        close();
        call(paths, xid -> path -> Requests.setData(xid, path, "last"));
        List<String> all = new ArrayList<>(paths);
        all.addAll(others);
        Map<String, Integer> versions = new HashMap<>();
        List<Received.Reply> replies = call(all, xid -> path -> Requests.getData(xid, path));
        for (int i = 0; i < all.size(); i++) {
            versions.put(all.get(i), DataReply.of(replies.get(i)).version());
        }
        return versions;
    }

    /** Makes the request for a path. */
    private interface Maker {
        Request of(String path);
    }

    private List<Received.Reply> call(List<String> targets, IntFunction<Maker> maker) throws InterruptedException {
        List<Received.Reply> replies = new ArrayList<>();
        try (RawClient client = RawClient.openSession(servers.get(0), TIMEOUT_MS)) {
            for (int begin = 0; begin < targets.size(); begin += PIPELINED) {
                int end = Math.min(targets.size(), begin + PIPELINED);
                List<Request> requests = new ArrayList<>();
                for (int i = begin; i < end; i++) {
                    requests.add(maker.apply(i + 1).of(targets.get(i)));
                }
                client.send(requests);
                for (int i = begin; i < end; i++) {
                    Received.Reply reply = client.takeReply(i + 1, Deadline.in(TIMEOUT));
                    if (reply.error() != 0) {
                        throw new BenchFailure("error " + reply.error() + " for " + targets.get(i));
                    }
                    replies.add(reply);
                }
            }
            return replies;
        } catch (IOException failed) {
            throw new BenchFailure("a request failed: " + failed.getMessage(), failed);
        }
    }

    /** Stops the changes. */
    @Override
    public void close() {
        isClosing = true;
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
