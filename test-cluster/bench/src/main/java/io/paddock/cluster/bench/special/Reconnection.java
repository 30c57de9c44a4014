package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.load.RowRunner;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Kills a server right after a write of its client, and measures how long that client needs until another server has
 * answered a read. The client tries the other servers in turn, without the pauses of ordinary clients.
 *
 * <p>Owned by one thread.
 */
final class Reconnection {
    private static final int SERVERS_MIN = 3;
    private static final int TIMEOUT_MS = 30_000;
    private static final int EPHEMERAL = 1;
    private static final int WARMUP_SESSIONS = 6;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final double NANOS_PER_MS = 1e6;

    private final SpecialPlan plan;
    private final Facts facts = new Facts();
    private int warmUps;

    Reconnection(SpecialPlan plan) {
        this.plan = plan;
    }

    Facts run() throws InterruptedException {
        for (OwnServers side : plan.sides()) {
            int size = Math.max(SERVERS_MIN, side.setup().size());
            try (OwnServers servers = side.with(side.setup().withSize(size))) {
                servers.start();
                for (int round = 1; round <= plan.rounds(); round++) {
                    warmUp(servers);
                    int leader = servers.awaitLeader();
                    killOnce(servers, (leader + 1 + round % (size - 1)) % size, "a follower");
                    warmUp(servers);
                    killOnce(servers, servers.awaitLeader(), "the leader");
                }
            } catch (IOException failed) {
                throw new BenchFailure("a client of " + side.name() + " failed: " + failed.getMessage(), failed);
            }
        }
        return facts;
    }

    /** A server that has just started would still interpret its code. */
    private void warmUp(OwnServers servers) {
        new RowRunner(servers, "/paddock-bench-warm-" + warmUps++, plan.span(), 1)
                .warm(plan.warmup(), WARMUP_SESSIONS, plan.amounts().valueBytes());
    }

    private void killOnce(OwnServers servers, int victim, String role) throws IOException, InterruptedException {
        List<InetSocketAddress> others = IntStream.range(0, servers.addresses().size())
                .filter(server -> server != victim)
                .mapToObj(servers.addresses()::get)
                .toList();
        try (RawClient client = RawClient.openSession(servers.addresses().get(victim), TIMEOUT_MS)) {
            Received.Reply written = client.call(Requests.create(1, "/paddock-bench-move", "", EPHEMERAL), soon());
            servers.kill(victim);
            while (!(client.take(soon()) instanceof Received.End)) {
                // The connection still exists.
            }
            long begin = System.nanoTime();
            long end = move(Handshake.forSession(client.session(), TIMEOUT_MS, written.zxid()), others);
            double ms = (end - begin) / NANOS_PER_MS;
            facts.add("killed " + role + ": until another server serves its client, ms", servers.name(), ms);
            plan.progress()
                    .printf(
                            Locale.ROOT,
                            "%s: killed %s, its client is served after %.1f ms%n",
                            servers.name(),
                            role,
                            ms);
        } finally {
            servers.startAgain(victim);
            servers.awaitServing();
        }
    }

    /** Returns the time at which a server has answered a read. Ends the session. */
    private long move(Handshake handshake, List<InetSocketAddress> servers) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        for (int tries = 0; !deadline.hasPassed(); tries++) {
            if (tries >= servers.size()) {
                TimeUnit.MILLISECONDS.sleep(1);
            }
            try (RawClient client = RawClient.connect(servers.get(tries % servers.size()))) {
                Optional<HandshakeReply> reply = client.handshake(handshake, deadline);
                if (reply.filter(HandshakeReply::isAccepted).isPresent()) {
                    client.call(Requests.exists(1, "/paddock-bench-move"), deadline);
                    long answered = System.nanoTime();
                    client.call(Requests.closeSession(2), deadline);
                    return answered;
                }
            } catch (IOException refused) {
                plan.progress().println("the next server refused the client: " + refused.getMessage());
            }
        }
        throw new IOException("no server took over its session within " + TIMEOUT);
    }

    private static Deadline soon() {
        return Deadline.in(TIMEOUT);
    }
}
