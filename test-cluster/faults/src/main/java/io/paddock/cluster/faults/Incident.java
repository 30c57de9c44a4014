package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.IncidentPlan.Circumstance;
import io.paddock.cluster.faults.IncidentPlan.Loss;
import io.paddock.cluster.faults.IncidentPlan.Resizing;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/**
 * Some servers, the victims, lose data and recover under the circumstances of an {@link IncidentPlan}. No other fault may
 * run meanwhile. Owned by one thread; used once.
 *
 * <p>Every plan stays within the limits in docs/internals/admission.md, so no acknowledged write may be lost. One voter, the
 * witness, keeps its disk, knows that the copies are old, and runs until the victims have noticed their loss. In a
 * disaster all others are victims, and the witness has the newest copy.
 */
final class Incident {
    private static final Pattern HAS_NOTICED = Pattern.compile("in the phase WAITING|store of this server is damaged");
    private static final Pattern CATCHES_UP = Pattern.compile("in the phase (LEARNING|MEMBER|OUTSIDE)");

    /** Clients may write more than a slow link carries, so a victim need not catch up before it is fast again. */
    private static final Duration SLOW_MAX = Duration.ofSeconds(10);

    private final Servers servers;
    private final Fault fault;
    private final IncidentPlan plan;
    private final Random random;
    private final boolean isDisaster;

    /** Begins with the first victim and the witness. */
    private final List<Integer> voters;

    private final int first;
    private final int witness;
    private final List<Integer> smallEnsemble;
    private final List<Integer> victims;
    private final Map<Integer, Path> copies = new TreeMap<>();

    /** The length of each server's log at its last start. */
    private final Map<Integer, Integer> logged = new TreeMap<>();

    Incident(Servers servers, Fault fault) {
        this.servers = servers;
        this.fault = fault;
        plan = IncidentPlan.of(fault);
        random = new Random(fault.choice());
        isDisaster = fault.kind() == FaultKind.DISASTER;
        voters = drawVoters();
        first = voters.get(0);
        witness = voters.get(1);
        smallEnsemble = drawSmallEnsemble();
        victims = drawVictims();
    }

    private List<Integer> drawVoters() {
        return servers.order(fault.choice()).stream()
                .filter(id -> id <= servers.voters())
                .sorted(Comparator.comparing(id -> plan.has(Circumstance.FOUNDER) && id != 1))
                .toList();
    }

    private List<Integer> drawSmallEnsemble() {
        int sizeMin = plan.resizing() == Resizing.SHRUNK ? 2 : 1;
        int size = plan.has(Circumstance.SMALLEST) ? sizeMin : random.nextInt(2, voters.size());
        int from = plan.resizing() == Resizing.GROWING ? 1 : 0;
        return voters.subList(from, from + size);
    }

    private List<Integer> drawVictims() {
        if (isDisaster) {
            return without(servers.ids(), List.of(witness));
        }
        List<Integer> drawn = new ArrayList<>(List.of(first));
        if (plan.has(Circumstance.SEVERAL)) {
            drawn.addAll(without(servers.ids(), voters));
            if (votersAtLoss().equals(voters)) {
                drawn.addAll(voters.subList(2, 1 + spareVoters()));
            }
        }
        return drawn;
    }

    private List<Integer> votersAtLoss() {
        return switch (plan.resizing()) {
            case SAME_SIZE, GROWN -> voters;
            case SHRUNK, GROWING -> smallEnsemble;
        };
    }

    private int spareVoters() {
        return (voters.size() - 1) / 2;
    }

    /** Returns when all servers are members again, have been started, and have correct files. */
    void run() throws IOException, InterruptedException {
        try {
            if (plan.has(Circumstance.MISTYPED_LINE)) {
                try (SecondEnsemble second = new SecondEnsemble(servers, first)) {
                    second.start();
                    run(List.of(second.mistypedLine()));
                    second.check();
                }
            } else {
                run(List.of());
            }
        } catch (KeeperException | ExecutionException refused) {
            throw new IllegalStateException("expected to change the membership but got " + refused, refused);
        }
    }

    private void run(List<String> mistyped)
            throws IOException, InterruptedException, KeeperException, ExecutionException {
        resizeAndCopy();
        takeDown();
        for (int id : servers.ids()) {
            editFile(id, mistyped);
        }
        for (int id : victims) {
            loseData(id);
        }
        recover();
        if (plan.resizing() == Resizing.SHRUNK) {
            grow();
        }
        checkThatVictimsCount();
    }

    /** The copy of a single voter would be a quorum without a witness, so it is taken when the ensemble has grown. */
    private void resizeAndCopy() throws IOException, InterruptedException, KeeperException {
        boolean isGrown = plan.resizing() == Resizing.GROWN;
        if (!isGrown) {
            copy(victims, voters);
        }
        if (plan.resizing() != Resizing.SAME_SIZE) {
            for (int id : without(voters, smallEnsemble)) {
                operator().remove(id);
            }
        }
        if (isGrown) {
            if (!isDisaster && smallEnsemble.contains(witness)) {
                copy(List.of(first), smallEnsemble);
            }
            grow();
            copy(without(victims, copies.keySet()), voters);
        }
    }

    /** Each copy is a witness against the earlier ones, as with snapshots of volumes that are taken one at a time. */
    private void copy(List<Integer> ids, List<Integer> witnesses) throws IOException, InterruptedException {
        if (plan.loss() != Loss.OLD_COPY) {
            return;
        }
        for (int id : ids) {
            servers.kill(id);
            copies.put(id, servers.server(id).copyData());
            start(id);
            awaitWrite(id);
            for (int other : without(witnesses, List.of(id))) {
                Observations.awaitWitness(servers.server(other), id, copies.get(id));
            }
        }
    }

    private MemberChanges operator() {
        return new MemberChanges(servers.server(smallEnsemble.get(0)).connectString());
    }

    private void grow() throws IOException, InterruptedException, KeeperException {
        for (int id : without(voters, smallEnsemble)) {
            operator().add(servers.line(id, "participant"));
        }
    }

    private void takeDown() throws IOException, InterruptedException {
        awaitModes(votersAtLoss());
        if (isDisaster) {
            // Once a bare majority has committed a write, each of its servers has all that will be acknowledged.
            List<Integer> majority = voters.subList(0, voters.size() - spareVoters());
            kill(without(voters, majority));
            awaitWrite(witness);
            kill(majority);
            kill(without(servers.ids(), voters));
            return;
        }
        if (plan.loss() == Loss.CORRUPT_LOG) {
            // After a crash, a corrupt last entry may look like an interrupted write.
            for (int id : victims) {
                servers.stop(id);
            }
        } else {
            kill(victims);
        }
        if (2 * without(votersAtLoss(), victims).size() > votersAtLoss().size()) {
            awaitWrite(witness);
        }
    }

    /** An empty server believes its lines. They name the witness, unless a leader runs that can find the server. */
    private void editFile(int id, List<String> mistyped) throws IOException {
        Set<Integer> listed = new TreeSet<>(plan.has(Circumstance.OUTDATED_FILES) ? smallEnsemble : servers.ids());
        listed.add(id);
        if (victims.size() > 1) {
            listed.add(witness);
        }
        List<String> further = new ArrayList<>();
        // The second ensemble rejects only the empty server whose id it has itself.
        if (id == first || !victims.contains(id) || plan.loss() != Loss.WIPED_DISK) {
            further.addAll(mistyped);
        }
        if (needsOperator() && victims.contains(id)) {
            further.add(Servers.ALLOW_WIPED);
        }
        servers.list(id, listed, further);
    }

    private boolean needsOperator() {
        return isDisaster && plan.loss() != Loss.OLD_COPY;
    }

    private void loseData(int id) throws IOException {
        switch (plan.loss()) {
            case WIPED_DISK -> servers.server(id).wipe();
            case OLD_COPY -> servers.server(id).putBack(copies.get(id));
            case LOST_STORE -> delete(id, "store-\\d+");
            case LOST_STORE_AND_CHECKPOINTS -> delete(id, "store-\\d+|checkpoints");
            case LOST_LOG -> delete(id, "raft");
            case CORRUPT_LOG -> LogDamage.in(servers.server(id));
        }
        servers.diskReplaced(id);
    }

    private void delete(int id, String directories) throws IOException {
        Path data = servers.server(id).dataFolder();
        List<Path> lost;
        try (Stream<Path> files = Files.walk(data)) {
            lost = files.filter(
                            file -> data.relativize(file).getName(0).toString().matches(directories))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        if (lost.isEmpty()) {
            throw new IllegalStateException("expected " + directories + " in " + data);
        }
        for (Path file : lost) {
            Files.delete(file);
        }
    }

    private void recover() throws IOException, InterruptedException, ExecutionException {
        if (isDisaster) {
            start(witness);
            ServerProcess server = servers.server(witness);
            Observations.await(server, "answers ruok", () -> Recovery.hasStartedOrEnded(server));
        }
        FutureTask<Void> growth = new FutureTask<>(() -> {
            if (plan.resizing() == Resizing.GROWING) {
                grow();
            }
            return null;
        });
        new Thread(growth, "fault-growth").start();
        try {
            startAndDisturb();
            awaitModes(victims);
            growth.get();
        } finally {
            growth.cancel(true);
        }
    }

    private void startAndDisturb() throws IOException, InterruptedException {
        List<Way> slow = plan.has(Circumstance.SLOW_LINKS) ? Network.between(victims, servers.ids()) : List.of();
        servers.network().limit(slow, fault.bytesPerSecond());
        try {
            for (int id : victims) {
                start(id);
            }
            if (plan.has(Circumstance.EARLY_KILL)) {
                awaitProgress(first, HAS_NOTICED);
                crash(first);
            }
            for (int id : victims) {
                awaitProgress(id, CATCHES_UP);
            }
            if (plan.has(Circumstance.LATE_KILL)) {
                crash(first);
                awaitProgress(first, CATCHES_UP);
            }
            if (plan.has(Circumstance.LEADER_KILL)) {
                crash(servers.leader().map(ServerProcess::id).orElse(witness));
            }
            Deadline end = Deadline.in(SLOW_MAX);
            Observations.await(servers.server(first), "runs", () -> end.hasPassed() || hasMode(first));
        } finally {
            servers.network().limit(slow, 0);
        }
    }

    /** A server that only replays its log into a new store has nothing to notice. */
    private void awaitProgress(int id, Pattern message) throws InterruptedException {
        ServerProcess server = servers.server(id);
        Observations.await(server, "logs '" + message + "'", () -> {
            String log = Observations.read(server.log()).substring(logged.get(id));
            return message.matcher(log).find() || CATCHES_UP.matcher(log).find() || hasMode(id);
        });
    }

    private void crash(int id) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(fault.lastingMs()));
        servers.kill(id);
        start(id);
    }

    /** As soon as all report a mode, a bare majority with the first victim and without the witness must serve. */
    private void checkThatVictimsCount() throws IOException, InterruptedException {
        awaitModes(servers.ids());
        List<Integer> down = new ArrayList<>(List.of(witness));
        down.addAll(voters.subList(voters.size() - spareVoters() + 1, voters.size()));
        kill(down);
        awaitWrite(first);
        if (needsOperator()) {
            // The setting works again only after a start without it.
            kill(without(servers.ids(), down));
        }
        for (int id : servers.ids()) {
            servers.list(id, servers.ids(), List.of());
            if (needsOperator() || down.contains(id)) {
                start(id);
            }
        }
    }

    private void start(int id) throws IOException {
        logged.put(id, Math.toIntExact(Files.size(servers.server(id).log())));
        servers.start(id, List.of());
    }

    private void kill(List<Integer> ids) throws IOException, InterruptedException {
        for (int id : ids) {
            servers.kill(id);
        }
    }

    private void awaitModes(List<Integer> ids) throws InterruptedException {
        for (int id : ids) {
            Observations.await(servers.server(id), "reports a mode", () -> hasMode(id));
        }
    }

    private boolean hasMode(int id) {
        return servers.server(id).words().role().isPresent();
    }

    private void awaitWrite(int id) throws InterruptedException {
        Observations.awaitWrite(servers.server(id));
    }

    private static List<Integer> without(List<Integer> ids, Collection<Integer> others) {
        return ids.stream().filter(id -> !others.contains(id)).toList();
    }
}
