package io.paddock.cluster.faults;

import static io.paddock.cluster.faults.Observations.awaitWrite;
import static io.paddock.cluster.faults.Observations.read;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.ensemble.TableDamage;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Faults in which an operator mistreats the folder of one voter or the list of servers, and sets nothing. No other fault may run meanwhile. */
final class CarelessOperator {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int STARTS = 2;
    private static final int UNREAD_ZNODES = 12;
    private static final int UNREAD_BYTES = 24_000;
    private static final int SEQUENTIAL = 2;

    /** Passes the same queue as all earlier messages. A reply to a four-letter command can overtake them. */
    private static final String SERVES = "Paddock serves on ";

    private final Servers servers;
    private final Fault fault;
    private final List<Integer> order;
    private final int id;
    private final ServerProcess victim;

    CarelessOperator(Servers servers, Fault fault) {
        this.servers = servers;
        this.fault = fault;
        this.order = servers.order(fault.choice()).stream()
                .filter(each -> each <= servers.voters())
                .toList();
        this.id = order.get(0);
        this.victim = servers.server(id);
    }

    /**
     * Lets a bare majority acknowledge writes, and puts an old copy back on one of its servers. That one then starts again
     * and again next to those that lack the writes.
     */
    void putBackOldCopy() throws IOException, InterruptedException {
        List<Integer> majority = order.subList(0, order.size() / 2 + 1);
        List<Integer> behind = order.subList(majority.size(), order.size());
        servers.stop(id);
        Path copy = victim.copyData();
        servers.start(id, List.of());
        awaitWrite(victim);
        for (int other : behind) {
            Observations.awaitWitness(servers.server(other), id, copy);
        }
        for (int other : behind) {
            servers.stop(other);
        }
        awaitWrite(victim);
        TimeUnit.MILLISECONDS.sleep(fault.lastingMs());
        for (int other : majority) {
            servers.kill(other);
        }
        servers.putBack(id, copy);
        start(behind);
        for (int start = 0; start < STARTS; start++) {
            startAndWatchWithoutMajority();
        }
        start(majority);
        awaitWrite(victim);
    }

    private void startAndWatchWithoutMajority() throws IOException, InterruptedException {
        int logged = read(victim.log()).length();
        servers.start(id, List.of());
        if (!logsBeforeServing(logged, "this server waits until the other servers elect a leader without it")) {
            servers.add(
                    "operators", "server " + id + " did not wait with an old copy of its data, see " + victim.log());
        }
        victim.kill9();
    }

    /** Starts a server with the folder that new servers with the same ids have made while they were among themselves. */
    void useForeignData() throws IOException, InterruptedException {
        Path own;
        try (LocalEnsemble foreign = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, order.size()))) {
            for (int each : order.subList(0, order.size() / 2 + 1)) {
                // During an upgrade, the earlier release would reject newer data for its format alone.
                foreign.server(each).install(victim.release());
                foreign.server(each).start();
            }
            awaitWrite(foreign.server(id));
            foreign.server(id).stop();
            servers.stop(id);
            own = victim.copyData();
            servers.putBack(id, foreign.server(id).copyData());
        }
        int logged = read(victim.log()).length();
        servers.start(id, List.of());
        if (!logsBeforeServing(logged, "has the data of another ensemble")) {
            servers.add("operators", "server " + id + " did not refuse to join another history, see " + victim.log());
        }
        TimeUnit.MILLISECONDS.sleep(fault.lastingMs());
        victim.kill9();
        servers.putBack(id, own);
        servers.start(id, List.of());
        awaitWrite(victim);
    }

    /**
     * Stops all servers, and adds so many to the list that the new ones are a majority. An even choice lets them found an
     * ensemble before the old ones start. The old ones must keep their history in every order.
     */
    void startWithLongerList() throws IOException, InterruptedException {
        int old = servers.ids().size();
        try (LocalEnsemble longer =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, old + order.size() + 1))) {
            List<ServerProcess> added =
                    longer.servers().subList(old, longer.servers().size());
            for (ServerProcess server : added) {
                listOldServers(server.config());
            }
            for (int each : servers.ids()) {
                servers.stop(each);
            }
            List<ServerProcess> waiting = new ArrayList<>(servers.all());
            if (fault.choice() % 2 == 0) {
                for (ServerProcess server : added) {
                    server.start();
                }
                awaitWrite(added.get(0));
            } else {
                waiting.addAll(added);
            }
            Collections.shuffle(waiting, new Random(fault.choice()));
            for (ServerProcess server : waiting) {
                if (added.contains(server)) {
                    server.start();
                } else {
                    servers.start(server.id(), List.of());
                }
                TimeUnit.MILLISECONDS.sleep(fault.lastingMs() / waiting.size());
            }
            TimeUnit.MILLISECONDS.sleep(fault.lastingMs());
            awaitWrite(victim);
        }
    }

    private void listOldServers(Path config) throws IOException {
        String lines = Files.readString(config);
        for (int each : servers.ids()) {
            String role = each <= servers.voters() ? "participant" : "observer";
            String line = servers.line(each, role)
                    .replace(
                            "=zk" + each,
                            "=" + servers.server(each).address().getAddress().getHostAddress())
                    .replaceFirst(";.*", "");
            lines = lines.replaceFirst("(?m)^server\\." + each + "=.*", line);
        }
        Files.writeString(config, lines);
    }

    /** Flips a bit in a table and later one in the log, and leaves the rest to the server. */
    void ignoreDamage() throws IOException, InterruptedException {
        writeUnreadZnodes();
        servers.stop(id);
        startDamaged(TableDamage.in(victim), "this server rebuilds its store");
        servers.stop(id);
        startDamaged(LogDamage.in(victim), "this server has caught up");
    }

    /** Fills most of a table. A start reads nearly all other blocks, and so would find the bit without a check. */
    private void writeUnreadZnodes() throws InterruptedException {
        byte[] noise = new byte[UNREAD_BYTES];
        new Random(fault.choice()).nextBytes(noise);
        Request create = Requests.create(1, "/unread-", Base64.getEncoder().encodeToString(noise), SEQUENTIAL);
        Deadline deadline = Deadline.in(TIMEOUT);
        for (int count = 0; count < UNREAD_ZNODES; count++) {
            deadline.await(
                    victim + " accepts a large znode", () -> OneRequest.succeeds(victim.address(), create, deadline));
        }
    }

    private void startDamaged(Optional<Path> file, String repaired) throws IOException, InterruptedException {
        boolean isDamaged = file.isPresent();
        servers.diskReplaced(id);
        TimeUnit.MILLISECONDS.sleep(fault.lastingMs());
        int logged = read(victim.log()).length();
        servers.start(id, List.of());
        if (isDamaged && !logsBeforeServing(logged, "the store of this server is damaged")) {
            servers.add(
                    "operators", "server " + id + " did not notice damage in " + file.get() + ", see " + victim.log());
        } else if (isDamaged) {
            Deadline.in(TIMEOUT).await(victim + " is repaired", () -> hasLogged(logged, repaired));
        }
        awaitWrite(victim);
    }

    /** Returns false if the victim serves or stops without logging the text, or does none of these in time. */
    private boolean logsBeforeServing(int logged, String text) throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!hasLogged(logged, text) && victim.isAlive() && !hasLogged(logged, SERVES) && !deadline.hasPassed()) {
            Deadline.pause();
        }
        return hasLogged(logged, text);
    }

    private boolean hasLogged(int logged, String text) {
        return read(victim.log()).indexOf(text, logged) >= 0;
    }

    private void start(List<Integer> ids) throws IOException {
        for (int each : ids) {
            servers.start(each, List.of());
        }
    }
}
