package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;

/**
 * Cuts off the leader together with clients that are connected to all servers, and counts the sessions that end.
 *
 * <p>The timeout is a quarter longer than the outage. So no client gives up its session by itself, but a timeout that counts
 * from the last ping before the outage ends too early for some.
 */
final class ZoneScenario {
    static final int CLIENTS = 60;

    private static final int TICKS_AFTER_SYNC_LIMIT = 3;

    private ZoneScenario() {}

    static void loseZone(Scene scene) throws IOException, InterruptedException, KeeperException {
        Conditions conditions = scene.conditions();
        int outageMs = conditions.tickTimeMs() * (conditions.syncLimit() + TICKS_AFTER_SYNC_LIMIT);
        int timeoutMs = outageMs * 5 / 4;
        List<OfficialClient> clients = connect(scene, timeoutMs);
        spreadPings(clients, timeoutMs);
        scene.journal()
                .step(CLIENTS + " clients in the zone of server " + scene.leader() + " have sessions of " + timeoutMs
                        + " ms");

        scene.cutOff(scene.leader());
        TimeUnit.MILLISECONDS.sleep(outageMs);
        scene.repair();

        int lost = 0;
        for (int i = 0; i < CLIENTS; i++) {
            lost += hasSession(scene, clients.get(i), path(i)) ? 0 : 1;
        }
        scene.journal().expired(lost);
        scene.journal().step(lost + " of the zone's " + CLIENTS + " clients have lost their sessions");
    }

    /** All connect at once, so that a slow machine is done before anything else happens to the leader. */
    private static List<OfficialClient> connect(Scene scene, int timeoutMs) throws InterruptedException {
        List<Callable<OfficialClient>> starts = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int position = i;
            starts.add(() -> start(scene, timeoutMs, position));
        }
        List<OfficialClient> clients = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<OfficialClient> client : threads.invokeAll(starts)) {
                clients.add(client.get());
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("cannot start the zone's clients: " + failed.getCause(), failed);
        }
        return clients;
    }

    private static OfficialClient start(Scene scene, int timeoutMs, int position)
            throws IOException, InterruptedException, KeeperException {
        OfficialClient client = scene.clientInZoneOf(scene.leader(), timeoutMs, position);
        scene.require(
                client.zookeeper().getSessionTimeout() == timeoutMs,
                "the servers grant a session timeout of " + timeoutMs + " ms");
        client.zookeeper().create(path(position), new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return client;
    }

    /** A request restarts a client's ping timer, so the outage finds the clients silent for different times. */
    private static void spreadPings(List<OfficialClient> clients, int timeoutMs) throws InterruptedException {
        for (OfficialClient client : clients) {
            client.zookeeper().exists("/", false, (_, _, _, _) -> {}, null);
            TimeUnit.MILLISECONDS.sleep(timeoutMs / 3 / CLIENTS);
        }
    }

    private static String path(int client) {
        return "/zone-" + client;
    }

    /** Only a write proves that the leader still has the session. */
    private static boolean hasSession(Scene scene, OfficialClient client, String path)
            throws InterruptedException, KeeperException {
        Deadline deadline = Deadline.in(scene.stepLimit());
        while (true) {
            try {
                client.zookeeper().setData(path, new byte[0], -1);
                return true;
            } catch (KeeperException.SessionExpiredException _) {
                return false;
            } catch (KeeperException.ConnectionLossException | KeeperException.SessionMovedException _) {
                scene.require(!deadline.hasPassed(), "the client of " + path + " reconnects");
                Deadline.pause();
            }
        }
    }
}
