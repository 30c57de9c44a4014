package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.budget.MemoryBudget;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.Entry;
import io.paddock.command.EntryCodec;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Cost;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.config.ZnodeSettings;
import io.paddock.server.ensemble.lease.FormerLeaders;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.lease.SessionClock;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.apply.EntryApplier;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.BatchSettings;
import io.paddock.server.request.write.EntryLog;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader's decisions at the end of its term. The test plays Raft, the next leader and the clock. */
final class EndOfTermTest {

    private static final Owner SELF = new Owner(1, 0);
    private static final Owner CLIENT = new Owner(2, 1);
    private static final long SESSION = 7;
    private static final int TIMEOUT_MS = 3_600_000;
    private static final LeaseRule RULE = new LeaseRule(2_000, 10_000);
    private static final long GRACE_MS = RULE.graceMs(TIMEOUT_MS);
    private static final List<AclEntry> OPEN = List.of(new AclEntry(Permission.ALL, "world", "anyone"));

    /** The entries in this server's log that are not committed. */
    private final Queue<Appended> appended = new ArrayDeque<>();

    private final Queue<byte[]> forwarded = new ArrayDeque<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final List<ErrorCode> replies = new ArrayList<>();
    private final ServerStatistics statistics = new ServerStatistics();
    private WriteBehindStore store;
    private PublishedState published;
    private WriteBatcher batcher;
    private SessionDuties sessions;
    private UnusedZnodes unused;
    private EntryApplier applier;
    private SessionClock sessionClock;
    private long servedMs;
    private long raftTerm = 1;
    private long index;
    private long otherSequence;
    private long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());

    private record Appended(Entry entry, EntryLog.Done done) {}

    @BeforeEach
    void leadWithASessionAtAnotherServer(@TempDir Path directory) {
        store = WriteBehindStore.open(directory, StoreSettings.DEFAULT, failure -> {});
        published = new PublishedState(store, CoordinationMachine.open(store), new MemoryBudget(1 << 20));
        batcher = new WriteBatcher(
                new BatchSettings(SELF.server(), 1, false, 100, 1 << 20, Cost.ENTRY_MAX, 2, 1 << 20, 2),
                this::append,
                forwarded::add,
                published::costOf,
                () -> 0,
                (delayNanos, task) -> timers.add(task),
                new ServerStatistics(),
                fault -> {});
        sessions = new SessionDuties(published, batcher, SELF, statistics, RULE, () -> {});
        unused = new UnusedZnodes(published, batcher, SELF, new ZnodeSettings(true, false, 0, 100, 0), _ -> 0);
        ClientWakeups wakeups = new ClientWakeups(published.lock());
        applier = new EntryApplier(published, batcher, wakeups, sessions, statistics, AuditLog.off(), newer -> {});
        for (int format = EnsembleFormat.FIRST + 1; format <= EnsembleFormat.CURRENT; format++) {
            commit(CommandCodec.decodeBatch(ControlCodec.encode(new ControlRecord.SetFormat(format))));
        }
        commitOfClient(new Command.CreateSession(Bytes.of(new byte[16]), TIMEOUT_MS));
        commitOfClient(create("/lock", CreateMode.EPHEMERAL));
        lead();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void anExpiryEndsTheSessionInItsOwnTerm() {
        findTheSessionSilent();

        commitAll();

        assertThat(hasSession()).isFalse();
        assertThat(statistics.counted(Counter.STALE_SESSIONS_EXPIRED)).isOne();
    }

    @Test
    void anExpiryThatIsProposedAgainInItsOwnTermEndsTheSession() {
        findTheSessionSilent();
        batcher.move();

        loseEntries();
        commitAll();

        assertThat(hasSession()).isFalse();
    }

    @Test
    void aQueuedExpiryIsNotForwardedToTheNextLeader() {
        findTheSessionSilent();

        follow();
        commitAll();

        assertThat(hasSession()).isTrue();
    }

    @Test
    void aLostExpiryIsNotSentAgainToTheNextLeaderButTheRestOfItsBatchIs() {
        write("/before");
        findTheSessionSilent();
        write("/after");
        batcher.move();

        loseEntries();
        follow();
        commitAll();

        assertThat(hasSession()).isTrue();
        assertThat(replies).containsExactly(ErrorCode.OK, ErrorCode.OK);
        assertThat(published.znode("/after").exists()).isTrue();
        assertThat(statistics.counted(Counter.STALE_SESSIONS_EXPIRED)).isZero();
    }

    @Test
    void aBatchIsAppliedOnceIfItsFirstCopyIsCommittedAfterAll() {
        findTheSessionSilent();
        write("/once");
        batcher.move();
        follow();
        batcher.move();
        assertThat(forwarded).hasSize(1);

        commitAll();

        assertThat(hasSession()).isFalse();
        assertThat(replies).containsExactly(ErrorCode.OK);
        assertThat(statistics.counted(Counter.STALE_SESSIONS_EXPIRED)).isOne();
    }

    @Test
    void aLostExpiryIsNotProposedAgainWhenTheSameServerIsElectedAgain() {
        findTheSessionSilent();
        batcher.move();

        loseEntries();
        lead();
        commitAll();

        assertThat(hasSession()).isTrue();
    }

    @Test
    void anExpiryThatIsDecidedBeforeTheServerNoticesItsNextTermDoesNotEnterTheLog() {
        raftTerm++;
        findTheSessionSilent();
        batcher.move();

        lead();
        commitAll();

        assertThat(hasSession()).isTrue();
    }

    @Test
    void aSilentSessionExpiresAfterAFullTimeoutInTheNextTerm() {
        findTheSessionSilent();
        batcher.move();
        loseEntries();
        lead();

        sessions.expireSilent(nowMs);
        expireAt(nowMs + GRACE_MS);
        commitAll();
        boolean hadSession = hasSession();
        expireAt(nowMs + GRACE_MS + 1);
        commitAll();

        assertThat(hadSession).isTrue();
        assertThat(hasSession()).isFalse();
    }

    @Test
    void theNextTermDoesNotWaitForTheExpiriesOfThePreviousOne() {
        findTheSessionSilent();
        batcher.move();
        loseEntries();
        lead();

        findTheSessionSilent();
        commitAll();

        assertThat(hasSession()).isFalse();
    }

    @Test
    void aSessionThatHasBegunToEndInStepsEndsInTheNextTerm() {
        String name = "x".repeat(100_000);
        for (long i = 0; Cost.ofZnodes(i, i * name.length()) < Cost.REQUEST_MAX * 9 / 8; i++) {
            commitOfClient(create("/" + i + name, CreateMode.EPHEMERAL));
        }
        findTheSessionSilent();
        write("/after");
        batcher.move();
        commitNextEntry();
        assertThat(published.machine().sessions().session(SESSION).map(Session::isEnding))
                .contains(true);

        loseEntries();
        follow();
        commitAll();
        lead();
        findTheSessionSilent();
        commitAll();

        assertThat(hasSession()).isFalse();
        assertThat(published.machine().sessions().ephemeralCount(SESSION)).isZero();
        assertThat(replies).containsExactly(ErrorCode.OK);
    }

    @Test
    void anOperatorsExpiryOutlivesTheTerm() {
        batcher.add(ServerRequester.write(SELF, new Command.ExpireSession(SESSION, CLIENT), outcome -> {}));
        batcher.move();

        loseEntries();
        follow();
        commitAll();

        assertThat(hasSession()).isFalse();
    }

    @Test
    void anEmptiedContainerIsRemovedInTheSameTerm() {
        makeEmptiedContainer();

        unused.remove();
        commitAll();

        assertThat(published.znode("/container").exists()).isFalse();
    }

    @Test
    void theRemovalOfAContainerDoesNotHitANewOneInTheNextTerm() {
        makeEmptiedContainer();
        unused.remove();
        loseEntries();
        follow();
        commitOfClient(new Command.Delete("/container", -1));
        commitOfClient(container());

        commitAll();

        assertThat(published.znode("/container").exists()).isTrue();
    }

    private void makeEmptiedContainer() {
        commitOfClient(container());
        commitOfClient(create("/container/child", CreateMode.PERSISTENT));
        commitOfClient(new Command.Delete("/container/child", -1));
    }

    private static Command container() {
        return new Command.Create(
                Command.CreateForm.CONTAINER, "/container", Bytes.EMPTY, OPEN, CreateMode.CONTAINER.flags(), 0);
    }

    private static Command create(String path, CreateMode mode) {
        return new Command.Create(Command.CreateForm.CREATE, path, Bytes.EMPTY, OPEN, mode.flags(), 0);
    }

    private void write(String path) {
        batcher.add(ServerRequester.write(
                SELF, create(path, CreateMode.PERSISTENT), outcome -> replies.add(outcome.error())));
    }

    private boolean hasSession() {
        return published.machine().sessions().session(SESSION).isPresent();
    }

    private void findTheSessionSilent() {
        sessions.expireSilent(nowMs);
        nowMs += GRACE_MS + 1;
        expireAt(nowMs);
    }

    /** Lets the time pass without an outage. */
    private void expireAt(long atMs) {
        while (servedMs < atMs) {
            servedMs = Math.min(atMs, servedMs + RULE.stepMs());
            sessionClock.served(servedMs, servedMs, servedMs);
        }
        sessions.expireSilent(atMs);
    }

    private void lead() {
        raftTerm++;
        servedMs = nowMs;
        sessionClock = new SessionClock(raftTerm, RULE, RULE::tickMs, new FormerLeaders(1, RULE, RULE::tickMs), nowMs);
        sessions.startLeading(sessionClock);
        unused.startLeading(raftTerm);
        batcher.lead(raftTerm);
    }

    private void follow() {
        raftTerm++;
        batcher.follow();
    }

    private void append(long term, byte[] entry, EntryLog.Done done) {
        if (term == raftTerm) {
            appended.add(new Appended(EntryCodec.decodeEntry(ByteBuffer.wrap(entry)), done));
        } else {
            done.done(false);
        }
    }

    private void loseEntries() {
        while (!appended.isEmpty()) {
            appended.remove().done().done(false);
        }
    }

    /** Commits this server's entries, and then what it has forwarded, until all its writes have an outcome. */
    private void commitAll() {
        batcher.move();
        while (!timers.isEmpty() || !appended.isEmpty() || !forwarded.isEmpty()) {
            if (!appended.isEmpty()) {
                commitNextEntry();
            } else if (!forwarded.isEmpty()) {
                commit(CommandCodec.decodeBatch(forwarded.remove()));
            } else {
                timers.remove().run();
            }
        }
        assertThat(batcher.outstanding()).isZero();
    }

    private void commitNextEntry() {
        Appended next = appended.remove();
        applier.apply(next.entry(), raftTerm, ++index);
        next.done().done(true);
    }

    private void commitOfClient(Command command) {
        Request request = new Request(SESSION, CLIENT, List.of(), command);
        commit(new Batch(CLIENT.server(), 1, ++otherSequence, false, List.of(request)));
    }

    private void commit(Batch batch) {
        applier.apply(new Entry(0, List.of(batch)), raftTerm, ++index);
    }
}
