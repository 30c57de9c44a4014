package io.paddock.server.migration;

import io.paddock.raft.Quorum;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.peer.EarlyPeerChannel;
import io.paddock.server.ensemble.protocol.ExchangeAcceptorState;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the steps of the {@link Agreement} for this server. One thread runs it; others bring the stances of other servers. */
final class Negotiation implements EarlyPeerChannel.Answers {
    private static final Logger LOG = LoggerFactory.getLogger(Negotiation.class);

    private static final long QUICK_MS = 50;
    /** A ZooKeeper that still runs logs each question as an error. A server that joins asks first anyway. */
    private static final long SLOW_MS = 1_000;

    private static final long QUICK_FOR_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long LAST_NOTICE_MS = 200;
    private static final long FIRST_ANSWERS_MS = 5_000;

    private final TakeoverFiles files;
    private final SealedStates states;
    private final EarlyPeerChannel peers;
    private final Set<Integer> others;
    private final TakeoverProgress progress;
    private final Map<Integer, AcceptorState> stances = new ConcurrentHashMap<>();
    /** The first state that each server has shown, which is its own if it had a copy. */
    private final Map<Integer, StateId> firstSeals = new ConcurrentSkipListMap<>();

    private final Map<Integer, CompletableFuture<?>> questions = new HashMap<>();
    private final Map<Integer, String> tlsFailures = new ConcurrentSkipListMap<>();
    private final Semaphore changes = new Semaphore(0);
    private volatile AcceptorState own;
    private volatile Optional<SnapshotFiles> adopted = Optional.empty();
    private volatile long changedNanos = System.nanoTime();

    /** @param own the stance on disk */
    Negotiation(
            TakeoverFiles files,
            AcceptorState own,
            SealedStates states,
            EarlyPeerChannel peers,
            Set<Integer> others,
            TakeoverProgress progress) {
        this.files = files;
        this.own = own;
        this.states = states;
        this.peers = peers;
        this.others = others;
        this.progress = progress;
    }

    /** Returns the chosen state, without a time limit. */
    StateId run() throws IOException, InterruptedException {
        offer(own);
        peers.listen(this);
        if (own.voters().hasGroups() && Quorum.of(own.voters()).isMetBy(Set.of(own.server()))) {
            // This server needs no answer, so it could decide before it learns of other weights.
            askAll();
            awaitAnswers(others, FIRST_ANSWERS_MS);
        }
        while (!own.isDecided()) {
            changes.drainPermits();
            Agreement.Step step = Agreement.next(own, List.copyOf(stances.values()));
            if (!take(step)) {
                askAll();
                progress.report(TakeoverProgress.Phase.AGREEING, obstacle());
                boolean isQuick =
                        System.nanoTime() - changedNanos < QUICK_FOR_NANOS && (!stances.isEmpty() || own.hasAdopted());
                var _ = changes.tryAcquire(isQuick ? QUICK_MS : SLOW_MS, TimeUnit.MILLISECONDS);
            }
        }
        progress.report(
                TakeoverProgress.Phase.AGREEING,
                "The servers have agreed on the state at "
                        + ZooKeeperFolders.text(own.seal().orElseThrow().zxid()) + ".");
        // Otherwise the others would learn it only when this server's port opens again.
        awaitAnswers(stances.keySet(), LAST_NOTICE_MS);
        return own.seal().orElseThrow();
    }

    private void awaitAnswers(Set<Integer> servers, long timeoutMs) {
        CompletableFuture.allOf(servers.stream().map(questions::get).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns whether the step has changed this server's stance. */
    private boolean take(Agreement.Step step) throws IOException {
        AcceptorState subject = step.stance();
        Optional<AcceptorState> next = switch (step.action()) {
            case WAIT -> Optional.empty();
            case PROMISE -> Optional.of(subject);
            case PROPOSE ->
                Optional.of(own.adopting(own.seal().isPresent() ? own.seal().get() : states.sealOwn(own)));
            case ADOPT -> adopt(subject);
            case DECIDE -> Optional.of(decide(subject));
            case GIVE_UP ->
                throw new IOException("ZooKeeper has served since this server began to switch: that of server "
                        + subject.server() + " has the transaction " + ZooKeeperFolders.text(subject.zxid())
                        + ". Run '" + Launcher.migrateCommand() + " back' here, and then switch again");
        };
        if (next.isPresent()) {
            files.store(next.get());
            offer(next.get());
            changedNanos = System.nanoTime();
            others.forEach(this::ask);
        }
        return next.isPresent();
    }

    private Optional<AcceptorState> adopt(AcceptorState source) throws IOException {
        Optional<StateId> rebuilt = states.rebuild(source);
        if (rebuilt.isPresent() && !rebuilt.equals(source.seal()) && own.seal().isEmpty()) {
            return rebuilt.map(own::objecting);
        }
        return rebuilt.equals(source.seal()) || states.fetch(source)
                ? source.seal().map(own::adopting)
                : Optional.empty();
    }

    private AcceptorState decide(AcceptorState source) throws IOException {
        StateId chosen = source.seal().orElseThrow();
        Optional<StateId> rebuilt = states.rebuild(source);
        rebuilt.ifPresent(seal -> firstSeals.putIfAbsent(own.server(), seal));
        if (!rebuilt.equals(source.seal())) {
            LOG.info("this server gets the state from the leader");
        }
        List<Integer> differing = firstSeals.keySet().stream()
                .filter(server -> firstSeals.get(server).contradicts(chosen))
                .toList();
        if (!differing.isEmpty()) {
            String text = "at " + ZooKeeperFolders.text(chosen.zxid()) + ", servers " + differing
                    + " had another tree than the chosen one"
                    + (Quorum.of(own.voters()).meetsEveryQuorum(Set.copyOf(differing))
                            ? ", and no tree had a majority"
                            : "");
            LOG.warn("ZooKeeper's servers differed: {} (see docs/zookeeper/migrate.md#verification)", text);
            files.addToReport(
                    List.of("Difference: " + text + ". Those servers keep ZooKeeper's files in zookeeper-retired."));
        }
        return own.deciding(chosen);
    }

    private void offer(AcceptorState stance) throws IOException {
        if (stance.hasAdopted()) {
            adopted = Optional.of(SnapshotFiles.open(files.sealed(stance.seal().orElseThrow())));
        }
        stance.seal().ifPresent(seal -> firstSeals.putIfAbsent(stance.server(), seal));
        own = stance;
    }

    private void askAll() {
        others.stream()
                .filter(other ->
                        !questions.containsKey(other) || questions.get(other).isDone())
                .forEach(this::ask);
    }

    private void ask(int other) {
        questions.put(
                other, peers.call(other, new ExchangeAcceptorState(own.text())).handle((answer, failure) -> {
                    Optional<AcceptorState> stance =
                            failure == null ? answer.flatMap(AcceptorState::parse) : Optional.empty();
                    if (stance.isEmpty()) {
                        LOG.debug("server {} has not switched", other, failure);
                        forget(other);
                    }
                    tlsFailures.compute(
                            other, (id, before) -> tlsFailureIn(failure).orElse(null));
                    stance.ifPresent(this::learn);
                    return stance;
                }));
    }

    /** Keeps the lines of a voter with other weights: its port also closes between its cutover and the start of Raft. */
    private void forget(int server) {
        stances.computeIfPresent(
                server,
                (id, last) -> Agreement.differInWeights(own, last)
                        ? AcceptorState.first(id, last.voters(), last.epoch(), last.zxid())
                        : null);
    }

    /** Other failures are normal while a ZooKeeper has the port. */
    private static Optional<String> tlsFailureIn(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(SSLHandshakeException.class::isInstance)
                .findFirst()
                .map(Throwable::getMessage);
    }

    private void learn(AcceptorState stance) {
        if (others.contains(stance.server())) {
            stance.seal().ifPresent(seal -> firstSeals.putIfAbsent(stance.server(), seal));
        }
        if (others.contains(stance.server()) && !stance.equals(stances.put(stance.server(), stance))) {
            changedNanos = System.nanoTime();
            changes.release();
        }
    }

    private String obstacle() {
        for (AcceptorState other : stances.values()) {
            if (!other.voters().equals(own.voters())) {
                return "Server " + other.server() + " lists the voters " + other.voters() + ", but this server lists "
                        + own.voters() + ".";
            }
        }
        Set<Integer> missing = new TreeSet<>(own.voters().ids());
        missing.remove(own.server());
        missing.removeAll(stances.keySet());
        for (AcceptorState other : stances.values()) {
            if (other.isDecided() && Agreement.outdates(own, other)) {
                return "This machine has gone back since server " + other.server()
                        + " switched. It joins when a majority runs Paddock without it."
                        + " If a majority has gone back, go back on server " + other.server() + " too.";
            }
            if (own.contradicts(other) && !missing.isEmpty()) {
                return "The tree of server " + other.server() + " differs from this one. Waiting for servers " + missing
                        + " to decide: switch them, or go back.";
            }
        }
        boolean hasMajority = !Quorum.of(own.voters()).meetsEveryQuorum(missing);
        return "ZooKeeper has stopped at " + ZooKeeperFolders.text(own.zxid()) + ". "
                + (hasMajority
                        ? "Agreeing on the newest history."
                        : "Waiting for a " + (own.voters().hasGroups() ? "quorum" : "majority") + "; servers " + missing
                                + " have not switched.")
                + tlsFailures.entrySet().stream()
                        .map(failure -> " TLS with server " + failure.getKey() + " fails: " + failure.getValue() + ".")
                        .collect(Collectors.joining());
    }

    @Override
    public <R> Optional<R> answer(Question<R> question) {
        return new MigrationAnswers(files.data(), () -> Optional.of(own), this::learn).answer(question);
    }

    @Override
    public Optional<SnapshotFiles> snapshots() {
        return adopted;
    }
}
