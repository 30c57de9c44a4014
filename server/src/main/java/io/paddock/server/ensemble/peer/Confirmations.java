package io.paddock.server.ensemble.peer;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.PeerGuard;
import io.paddock.server.process.RestartHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;

/**
 * Keeps this server out of Raft until other servers have confirmed this start: they remember no start that this disk
 * does not know, and they have recorded this one. It also refuses servers of another {@link History}. See docs/decisions/0001-wiped-servers.md. Thread-safe.
 */
final class Confirmations implements PeerGuard {

    private final IdentityMarker identity;
    private final History history;
    private final IntFunction<CompletableFuture<Testimony>> questions;
    private final IntFunction<CompletableFuture<PeerMessage.Welcome>> announcements;
    private final Executor blocking;
    private final FatalHandler fatal;
    private final RestartHandler restart;
    private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isDisproved = new AtomicBoolean();
    private volatile Set<Integer> known = Set.of();
    private volatile Set<Integer> voters = Set.of();
    private volatile boolean isOpen;
    private volatile boolean needsMajority;
    private volatile boolean isLostAmongMoreThanTwo;
    private volatile long termMin;

    /**
     * @param questions asks another server, which records nothing. Fails for a server of another history, whose memory is
     *     about another server with this id
     * @param announcements lets another server record this start
     * @param restart is called if another server proves that this one has lost data
     */
    Confirmations(
            IdentityMarker identity,
            IntFunction<CompletableFuture<Testimony>> questions,
            IntFunction<CompletableFuture<PeerMessage.Welcome>> announcements,
            Executor blocking,
            FatalHandler fatal,
            RestartHandler restart) {
        this.identity = identity;
        this.history = new History(identity, () -> blocking.execute(this::save));
        this.questions = questions;
        this.announcements = announcements;
        this.blocking = blocking;
        this.fatal = fatal;
        this.restart = restart;
    }

    /** Sets the servers that this one can ask, and the voters, which may include this one. */
    void membersAre(Set<Integer> others, Set<Integer> currentVoters) {
        known = Set.copyOf(others);
        voters = Set.copyOf(currentVoters);
    }

    /** Called when each server within reach has answered. Before that, everything is refused. */
    void open(Admission.Decision admission, boolean allowsWiped) {
        termMin = admission.termMin();
        isLostAmongMoreThanTwo = admission.isLostAmongMoreThanTwo();
        needsMajority = !allowsWiped;
        isOpen = true;
    }

    /** Returns the servers that have confirmed this start. */
    Set<Integer> confirmed() {
        return Set.copyOf(confirmed);
    }

    /** Returns whether {@code server} has confirmed this start. */
    boolean has(int server) {
        return confirmed.contains(server);
    }

    /**
     * Asks a server what it remembers, and only then lets it record this start, which replaces that memory. The result
     * fails unless the server has confirmed.
     */
    CompletableFuture<Void> ask(int server) {
        return questions
                .apply(server)
                .thenAcceptAsync(answer -> prepareAnnouncement(server, answer.lastSeen()), blocking)
                .thenCompose(prepared -> announcements.apply(server))
                .thenAcceptAsync(welcome -> check(server, welcome.lastSeen()), blocking)
                .thenRun(() -> confirmed.add(server));
    }

    private void prepareAnnouncement(int server, long lastSeen) {
        check(server, lastSeen);
        write(() -> identity.announceTo(Set.of(server)));
    }

    /** Throws if this or an earlier answer proves a loss. */
    private void check(int server, long lastSeen) {
        if (identity.isBehind(server, lastSeen) && isDisproved.compareAndSet(false, true)) {
            String evidence = "server " + server + " has seen a later start of it";
            write(() -> identity.noteLoss(evidence));
            restart.requestRestart(evidence);
        }
        if (isDisproved.get()) {
            throw new UncheckedIOException(new IOException("this server has lost data"));
        }
    }

    /** A leader that this server does not know yet cannot be asked. It must be followed to learn the new members. */
    @Override
    public boolean mayFollow(int leader, long term) {
        return isOpen && !isDisproved.get() && term >= termMin && (isConfirmedOrUnknown(leader) || hasMajority());
    }

    @Override
    public boolean mayVoteFor(int candidate) {
        return isOpen && !isDisproved.get() && isConfirmedOrUnknown(candidate) && hasMajority();
    }

    @Override
    public boolean mayAskForVote(int voter) {
        return mayVoteFor(voter) && identity.loss().isEmpty();
    }

    @Override
    public boolean wasLostAmongMoreThanTwo() {
        return isLostAmongMoreThanTwo;
    }

    @Override
    public long history() {
        return history.own();
    }

    @Override
    public boolean sharesHistory(int sender, long other, boolean leads) {
        if (leads) {
            history.adopt(other);
        }
        return history.isSharedBy(sender, other);
    }

    /** Returns the history of this server. */
    History ownHistory() {
        return history;
    }

    /** Writes the identity file. */
    void save() {
        write(identity::write);
    }

    private boolean isConfirmedOrUnknown(int server) {
        return has(server) || !known.contains(server);
    }

    private boolean hasMajority() {
        Set<Integer> all = voters;
        long sure = all.stream()
                .filter(voter -> voter == identity.server() || has(voter))
                .count();
        return !needsMajority || sure > all.size() / 2;
    }

    /** Synchronized with the marker, so that it never erases evidence that has just arrived. */
    @Override
    public void caughtUp() {
        synchronized (identity) {
            if (!isDisproved.get()) {
                write(identity::noteHealed);
            }
        }
    }

    private void write(Change change) {
        try {
            change.run();
        } catch (IOException failed) {
            fatal.halt("could not write the identity file of this server", failed);
            throw new UncheckedIOException(failed);
        }
    }

    /** A change of a file. */
    interface Change {
        void run() throws IOException;
    }
}
