package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.faults.machine.BitFlip;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.machine.FaultyMachine.Disk;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** Causes faults and ends them. Each fault runs in its own thread. Thread-safe. */
final class Disturber {
    private static final int FLAP_MS_MAX = 900;
    private static final int DELAY_MS_MAX = 150;
    private static final int CLOCK_MS_MAX = 60 * 60 * 1_000;
    private static final int CLOCK_STEP_MS = 10;
    private static final int LOSS_PERCENT_MAX = 20;
    private static final int ELECTION_MS = 4_000;
    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration TRANSFER = Duration.ofSeconds(10);

    private final Servers servers;
    private final Network network;

    Disturber(Servers servers) {
        this.servers = servers;
        this.network = servers.network();
    }

    /** Causes the fault, and returns when it has ended and the processes have been started again. */
    void run(Fault fault) throws IOException, InterruptedException {
        switch (fault.kind()) {
            case KILL, POWER_CUT -> kill(1, fault);
            case KILL_MAJORITY, POWER_CUT_MAJORITY -> kill(servers.voters() / 2 + 1, fault);
            case KILL_ALL, POWER_CUT_ALL -> kill(servers.all().size(), fault);
            case FULL_DISK -> breakDisk(Disk.IS_FULL, fault);
            case FAILING_DISK -> breakDisk(Disk.CANNOT_FLUSH, fault);
            case SLOW_DISK -> delayDisk(Disk.IS_SLOW, fault);
            case STALLED_DISK -> delayDisk(Disk.STALLS, fault);
            case BACKLOG_POWER_CUT, BACKLOG_RESTART -> endWithBacklog(fault);
            case CLOCK -> moveClock(fault);
            case FAST_CLOCK -> speedUpClock(fault);
            case RESTART -> restart(fault);
            case PAUSE, LONG_PAUSE -> pause(fault);
            case ISOLATE -> {
                List<Integer> order = servers.order(fault.choice());
                cut(Network.between(order.subList(0, 1), order), fault.lastingMs());
            }
            case HALVES -> {
                List<Integer> order = servers.order(fault.choice());
                int half = order.size() / 2;
                cut(Network.between(order.subList(0, half), order.subList(half, order.size())), fault.lastingMs());
            }
            case BRIDGE -> {
                List<Integer> order = servers.order(fault.choice());
                int half = (order.size() + 1) / 2;
                cut(Network.between(order.subList(1, half), order.subList(half, order.size())), fault.lastingMs());
            }
            case ONE_WAY -> cutOneWay(fault);
            case LAGGARD -> favourLaggard(fault);
            case CLOSED_PORT -> closeRaftPorts(fault);
            case FLAPPING -> flap(fault);
            case DELAY -> delay(fault);
            case LOSS -> losePackets(fault);
            case DROP -> drop(fault);
            case CLIENT_PAUSE -> cut(Network.between(List.of(Network.CLIENTS), servers.ids()), fault.lastingMs());
            case CLIENT_DROP -> dropClients(fault);
            case TRANSFER -> transfer(fault);
            case LEAVE, OBSERVE -> changeMembers(fault);
            case WIPE -> wipe(fault);
            case DAMAGE -> damage(fault);
            case OLD_COPY -> new CarelessOperator(servers, fault).putBackOldCopy();
            case FOREIGN_DATA -> new CarelessOperator(servers, fault).useForeignData();
            case UNREAD_DAMAGE -> new CarelessOperator(servers, fault).ignoreDamage();
            case LONGER_LIST -> new CarelessOperator(servers, fault).startWithLongerList();
            case MOVE -> new Relocation(servers, fault).run();
            case SLOW_LINK -> limitBandwidth(fault);
            case INCIDENT, DISASTER -> new Incident(servers, fault).run();
        }
    }

    private static void last(long ms) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(ms);
    }

    private void kill(int count, Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(count, fault.choice());
        for (int id : ids) {
            servers.kill(id);
        }
        if (fault.kind().isPowerCut()) {
            for (int id : ids) {
                servers.machine(id).cutPower();
            }
        }
        last(fault.lastingMs());
        for (int id : ids) {
            servers.checkVote(id);
            servers.start(id, List.of());
        }
        servers.release(ids);
    }

    /** A server stops when it notices that its disk fails. */
    private void breakDisk(Disk state, Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(1, fault.choice());
        for (int id : ids) {
            servers.checkRunning(id);
            servers.machine(id).setDisk(state);
            last(fault.lastingMs());
            servers.server(id).kill9();
            servers.machine(id).setDisk(Disk.WORKS);
            servers.start(id, List.of());
        }
        servers.release(ids);
    }

    private void delayDisk(Disk state, Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(1, fault.choice());
        for (int id : ids) {
            servers.machine(id).setDisk(state);
            last(fault.lastingMs());
            servers.machine(id).setDisk(Disk.WORKS);
        }
        servers.release(ids);
    }

    /** The server has applied more than it has flushed. Its next start must be an ordinary one. */
    private void endWithBacklog(Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(1, fault.choice());
        for (int id : ids) {
            FaultyMachine machine = servers.machine(id);
            machine.setDisk(Disk.IS_SLOW);
            last(fault.lastingMs());
            if (fault.kind().isPowerCut()) {
                machine.setDisk(Disk.STALLS);
                last(fault.lastingMs() / 2);
                servers.kill(id);
                machine.cutPower();
            } else {
                servers.stop(id);
            }
            machine.setDisk(Disk.WORKS);
            startWithWholeLog(id);
        }
        servers.release(ids);
    }

    private void startWithWholeLog(int id) throws IOException, InterruptedException {
        ServerProcess server = servers.server(id);
        int before = Math.toIntExact(Files.size(server.log()));
        servers.start(id, List.of());
        Deadline.in(START).await(server + " has started", () -> Recovery.hasStartedOrEnded(server));
        if (Files.readString(server.log(), StandardCharsets.ISO_8859_1).indexOf("log is missing", before) >= 0) {
            servers.add("durability", "the store of server " + id + " was ahead of its log");
        }
    }

    private void moveClock(Fault fault) throws InterruptedException {
        int id = servers.order(fault.choice()).get(0);
        servers.machine(id).setClockOffset(new Random(fault.choice()).nextInt(2 * CLOCK_MS_MAX) - CLOCK_MS_MAX);
        last(fault.lastingMs());
        servers.machine(id).setClockOffset(0);
    }

    private void speedUpClock(Fault fault) throws InterruptedException {
        FaultyMachine machine = servers.machine(servers.order(fault.choice()).get(0));
        int gainMs = 1 + new Random(fault.choice()).nextInt(2 * CLOCK_STEP_MS);
        Deadline end = Deadline.in(Duration.ofMillis(fault.lastingMs()));
        while (!end.hasPassed()) {
            machine.advanceClocks(gainMs);
            last(CLOCK_STEP_MS);
        }
    }

    private void restart(Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(1, fault.choice());
        for (int id : ids) {
            servers.stop(id);
            last(fault.lastingMs());
            servers.start(id, List.of());
        }
        servers.release(ids);
    }

    private void pause(Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(1, fault.choice());
        for (int id : ids) {
            ServerProcess server = servers.server(id);
            servers.checkRunning(id);
            if (server.isAlive()) {
                server.pause();
                last(fault.lastingMs());
                server.resume();
            }
        }
        servers.release(ids);
    }

    private void cut(Collection<Way> ways, long lastingMs) throws IOException, InterruptedException {
        network.block(ways);
        try {
            last(lastingMs);
        } finally {
            network.unblock(ways);
        }
    }

    private void cutOneWay(Fault fault) throws IOException, InterruptedException {
        List<Integer> order = servers.order(fault.choice());
        int server = order.get(0);
        boolean isMute = fault.choice() % 3 > 0;
        cut(
                Network.between(order.subList(0, 1), order).stream()
                        .filter(way -> isMute == (way.from() == server))
                        .toList(),
                fault.lastingMs());
    }

    /**
     * Lets a follower fall behind, and then ask for votes while it cannot be asked. Of three voters, only the one that must
     * not win can then reach a majority.
     */
    private void favourLaggard(Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(2, fault.choice() / 2 * 2);
        if (ids.size() == 2) {
            int laggard = ids.get(1);
            network.leave(laggard);
            try {
                network.reset(laggard);
                last(fault.lastingMs());
                cut(Network.between(ids.subList(0, 1), servers.ids()), ELECTION_MS);
            } finally {
                network.join(laggard);
            }
        }
        servers.release(ids);
    }

    /** A server that is cut off completely asks for no votes. Here it does, because admission still reaches the others. */
    private void closeRaftPorts(Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(servers.all().size(), fault.choice());
        try {
            for (int id : ids) {
                network.closeRaftPort(id);
            }
            last(fault.lastingMs());
        } finally {
            for (int id : ids) {
                network.join(id);
            }
        }
        servers.release(ids);
    }

    private void flap(Fault fault) throws IOException, InterruptedException {
        List<Integer> order = servers.order(fault.choice());
        List<Way> ways = Network.between(order.subList(0, 1), order);
        Random random = new Random(fault.choice());
        Deadline end = Deadline.in(Duration.ofMillis(fault.lastingMs()));
        while (!end.hasPassed()) {
            cut(ways, 1 + random.nextInt(FLAP_MS_MAX));
            last(1 + random.nextInt(FLAP_MS_MAX));
        }
    }

    private void delay(Fault fault) throws InterruptedException {
        List<Integer> ids = servers.ids();
        Random random = new Random(fault.choice());
        List<Way> ways = Network.between(ids, ids);
        List<Integer> delaysMs =
                ways.stream().map(way -> 1 + random.nextInt(DELAY_MS_MAX)).toList();
        for (int i = 0; i < ways.size(); i++) {
            network.addDelay(List.of(ways.get(i)), delaysMs.get(i));
        }
        try {
            last(fault.lastingMs());
        } finally {
            for (int i = 0; i < ways.size(); i++) {
                network.addDelay(List.of(ways.get(i)), -delaysMs.get(i));
            }
        }
    }

    private void limitBandwidth(Fault fault) throws InterruptedException {
        List<Integer> order = servers.order(fault.choice());
        List<Way> ways = Network.between(order.subList(0, 1), order);
        network.limit(ways, fault.bytesPerSecond());
        try {
            last(fault.lastingMs());
        } finally {
            network.limit(ways, 0);
        }
    }

    private void losePackets(Fault fault) throws IOException, InterruptedException {
        List<Way> ways = Network.between(servers.ids(), servers.ids());
        int percent = 1 + fault.choice() % LOSS_PERCENT_MAX;
        network.addLoss(ways, percent);
        try {
            last(fault.lastingMs());
        } finally {
            network.addLoss(ways, -percent);
        }
    }

    private void drop(Fault fault) throws IOException, InterruptedException {
        Random random = new Random(fault.choice());
        List<Integer> ids = servers.ids();
        Deadline end = Deadline.in(Duration.ofMillis(fault.lastingMs()));
        while (!end.hasPassed()) {
            network.reset(ids.get(random.nextInt(ids.size())));
            last(1 + random.nextInt(FLAP_MS_MAX));
        }
    }

    private void dropClients(Fault fault) throws IOException, InterruptedException {
        Random random = new Random(fault.choice());
        Deadline end = Deadline.in(Duration.ofMillis(fault.lastingMs()));
        while (!end.hasPassed()) {
            network.resetClients(1 + random.nextInt(servers.ids().size()));
            last(1 + random.nextInt(FLAP_MS_MAX));
        }
    }

    /**
     * Takes the vote of a server, or the server itself, out of the ensemble, and reverts that. One at a time, so that
     * at least two voters remain.
     */
    private synchronized void changeMembers(Fault fault) throws IOException, InterruptedException {
        int id = servers.order(fault.choice()).stream()
                .filter(each -> each <= servers.voters())
                .findFirst()
                .orElseThrow();
        MemberChanges members = new MemberChanges(servers.connectString());
        try {
            if (fault.kind() == FaultKind.LEAVE) {
                members.remove(id);
            } else {
                members.add(servers.line(id, "observer"));
            }
            last(fault.lastingMs());
            members.add(servers.line(id, "participant"));
        } catch (KeeperException refused) {
            throw new IllegalStateException(
                    "expected to change the vote of server " + id + " but got " + refused, refused);
        }
    }

    /** Asks the leader to transfer its leadership. Another fault may prevent that. */
    private void transfer(Fault fault) throws InterruptedException {
        Optional<ServerProcess> leader = servers.leader();
        if (leader.isPresent()) {
            String to = fault.choice() % 2 == 0 ? "" : Integer.toString(1 + fault.choice() % servers.voters());
            boolean isDone = OneRequest.succeeds(
                    leader.get().address(),
                    Requests.setData(1, "/zookeeper/paddock/leader", to),
                    Deadline.in(TRANSFER));
            last(isDone ? 0 : fault.lastingMs());
        }
    }

    private void wipe(Fault fault) throws IOException, InterruptedException {
        List<Integer> ids = servers.reserve(1, fault.choice());
        for (int id : ids) {
            servers.kill(id);
            last(fault.lastingMs());
            replace(id);
        }
        servers.release(ids);
    }

    /** Starts a server that is down with an empty disk. */
    private void replace(int id) throws IOException, InterruptedException {
        servers.wipe(id);
        servers.start(id, List.of());
        servers.server(id).awaitServing(Deadline.in(START));
    }

    /** Damages a follower. It may refuse to start or stop later, but must not return wrong data. */
    private void damage(Fault fault) throws IOException, InterruptedException {
        Optional<ServerProcess> leader = servers.leader();
        if (leader.isEmpty()) {
            return;
        }
        List<Integer> followers = servers.order(fault.choice()).stream()
                .filter(id -> id != leader.get().id())
                .toList();
        int id = followers.get(0);
        ServerProcess follower = servers.server(id);
        servers.kill(id);
        String place = BitFlip.in(follower.dataFolder(), new Random(fault.choice()));
        servers.start(id, List.of());
        Deadline.in(START)
                .await(
                        follower + " serves or stops after a bit flip in " + place,
                        () -> !follower.isAlive() || follower.words().role().isPresent());
        last(fault.lastingMs());
        follower.kill9();
        replace(id);
    }
}
