package io.paddock.raft.append;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.LogObserver;
import io.paddock.raft.Quorum;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.WritePath;
import io.paddock.raft.append.RequestWindow.Sent;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.CommitNotice;
import io.paddock.raft.transport.FollowerNote;
import io.paddock.raft.transport.Frame;
import io.paddock.raft.transport.LeaderNote;
import io.paddock.raft.transport.PeerLink;
import io.paddock.raft.transport.ReadIndex;
import io.paddock.raft.transport.SocketRpc;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.InlineCommit;
import io.paddock.ratis.server.leader.FollowerInfo;
import io.paddock.ratis.server.leader.LeaderState;
import io.paddock.ratis.server.leader.LogAppenderBase;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.RaftLogIOException;
import io.paddock.ratis.server.raftlog.segmented.LastEntry;
import io.paddock.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import io.paddock.ratis.util.LifeCycle;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the log to one follower: new entries at once, with several requests in flight, and heartbeats when there are no
 * entries. It also notifies the follower of commits.
 *
 * <p>Ratis' own appenders send a new commit index only with the next entries or the next heartbeat, so a follower may
 * learn of a commit half an election time-out late. This appender sends an empty request instead, unless an entry that
 * will carry the commit index is expected soon. A follower without clients gets the commit index with the next entry,
 * or slightly later if there is none. The appender does not wait for a reply to a commit notification.
 *
 * <p>Each request has a {@link LeaderNote}, with which the follower may commit early ({@link CommitNotifications}).
 *
 * <p>If little is in flight, the thread that calls {@link #notifyLogAppender} sends a short request itself, because
 * waking the appender's thread takes longer. Everything else is sent by the appender's thread, in {@link #run}. Replies
 * arrive in the thread of the link.
 *
 * <p>Followers without clients that no majority needs get entries in batches ({@link BatchedFollowers}).
 */
public final class PipelinedLogAppender extends LogAppenderBase
        implements BatchedFollowers.Follower, InlineCommit.FlushListener {

    private static final Logger LOG = LoggerFactory.getLogger(PipelinedLogAppender.class);
    private static final long PAUSE_MS_MIN = 10;
    private static final long PAUSE_MS_MAX = 300;
    private static final long SNAPSHOT_PAUSE_MS = 100;
    /** How long entries are batched for a follower that is not needed for a majority. */
    private static final long BATCHED_MS_MAX = 5;
    /** The longest request that other threads than the appender's send. */
    private static final int SHORT_BYTES = 8 * 1024;

    private final int id;
    private final int leaderId;
    private final RaftLog log;

    private final PeerLink link;
    private final BatchedFollowers batched;
    private final Predicate<Quorum> mayWait;
    private final QuorumCache quorums;
    private final FollowerReports reports;
    private final FollowerContact contact;
    private final WritePath writes;
    private final LogObserver.Follower observer;
    private final EarlyCommit early;
    private final CommitNotifications notifications;
    private final RoundTrips roundTrips = new RoundTrips(System.nanoTime());
    private final AtomicLong callId = new AtomicLong();

    /** Held while a request is built and sent, so that requests stay in order. Taken before {@link #window}. */
    private final ReentrantLock turn = new ReentrantLock();

    /** Also guards the follower's next index, which must match the requests in flight. */
    private final RequestWindow window = new RequestWindow();

    private final AtomicInteger failures = new AtomicInteger();

    @GuardedBy("turn")
    private final DelayedCommitNotice held = new DelayedCommitNotice();

    /** When the appender's thread next checks for something to send without being woken. */
    @GuardedBy("turn")
    private long nextLookNanos = System.nanoTime();

    /** The last of the {@link ReadRounds} for which a heartbeat was sent. */
    @GuardedBy("turn")
    private long sentRound;

    /** The answer to the follower's newest question, until it is sent. It also answers the earlier ones. */
    private final AtomicReference<ReadIndex> readIndex = new AtomicReference<>();

    /** Whether a lost request calls for a heartbeat. A follower that starts rejects requests until it is admitted. */
    private volatile boolean isRetryDue;

    /** Whether the follower has clients, according to its last reply. */
    private volatile boolean hasClients = true;

    /** The result of an attempt to send a request. */
    private enum Sending {
        /** A request was sent, and there may be more. */
        SENT,
        /** There is nothing to send. */
        NOTHING,
        /** There is something to send, but later or by the appender's thread. */
        LEFT
    }

    PipelinedLogAppender(
            RaftServer.Division server,
            LeaderState leader,
            FollowerInfo follower,
            ReplicatedState state,
            BatchedFollowers batched,
            FollowerReports reports) {
        super(server, leader, follower);
        this.log = server.getRaftLog();
        this.id = RatisTypes.serverId(follower.getId());
        this.reports = reports;
        this.writes = state.writePath();
        this.observer = state.logObserver().follower(id);
        this.leaderId = RatisTypes.serverId(server.getId());
        this.quorums = new QuorumCache(leaderId, id, server.getRaftConf());
        this.early = new EarlyCommit(server, log, quorums);
        this.notifications = new CommitNotifications(state, early, follower);
        this.batched = batched;
        this.mayWait = batched.mayWait(this, leaderId);

        this.link = ((SocketRpc) server.getRaftServer().getServerRpc()).takeLink(follower.getPeer());
        this.contact = new FollowerContact(id, reports.confirmations());
        link.onReceipt(receipt -> {
            follower.updateLastRpcResponseTime();
            contact.received(receipt, System.nanoTime());
        });
        link.onRead(question -> reports.readRounds().ask(server, id, question, answer -> {
            hasClients = true;
            readIndex.set(answer);
            sendOrWake(true);
        }));
    }

    @Override
    public void run() throws InterruptedException {
        Runnable onRound = () -> sendOrWake(true);
        reports.readRounds().addListener(onRound);
        batched.add(this);
        try {
            while (isRunning()) {
                long waitMs = step();
                getLeaderState().checkHealth(getFollower());
                getEventAwaitForSignal().await(waitMs, TimeUnit.MILLISECONDS);
            }
        } finally {
            reports.readRounds().removeListener(onRound);
            batched.remove(this);
            reports.remove(id);
            link.close();
        }
    }

    /** Sends everything that can be sent now. Returns how long to wait for more, in ms. */
    private long step() throws InterruptedException {
        int failed = failures.get();
        if (failed > 1) {
            // New entries do not end this pause: a follower that is down or installs a snapshot cannot take them.
            TimeUnit.MILLISECONDS.sleep(
                    Math.min(link.isRefused() ? PeerLink.REFUSED_PAUSE_MS : PAUSE_MS_MAX, PAUSE_MS_MIN * failed));
        }
        try {
            connect();
            TermIndex available = shouldNotifyToInstallSnapshot();
            if (available != null) {
                return offerSnapshot(available);
            }
            return sendAll();
        } catch (IOException unreachable) {
            failed("cannot send entries to", unreachable);
            return PAUSE_MS_MIN;
        }
    }

    private void connect() throws IOException {
        boolean wasDown = link.isRefused();
        link.connect();
        if (wasDown) {
            // A restarted follower often rejects the first request. The next one must not wait for long.
            failures.set(1);
        }
    }

    private long sendAll() throws IOException {
        turn.lock();
        try {
            held.release();
            if (isRetryDue && isRunning()) {
                // The pause after a failure limits the rate. The next regular heartbeat is a quarter timeout away.
                isRetryDue = false;
                var _ = send(true, Integer.MAX_VALUE);
            }
            Sending last = Sending.SENT;
            while (isRunning() && last == Sending.SENT) {
                sendForReads();
                last = sendNext(Integer.MAX_VALUE);
            }
            long now = System.nanoTime();
            long waitMs = Math.min(getHeartbeatWaitTimeMs(), heldMsMax(now));
            nextLookNanos = now + TimeUnit.MILLISECONDS.toNanos(waitMs);
            return waitMs;
        } finally {
            turn.unlock();
        }
    }

    /** How long a commit notification may wait, or a commit that the entries in flight will cause. */
    @GuardedBy("turn")
    private long heldMsMax(long now) {
        if (held.isHolding()) {
            return held.leftMs(now);
        }
        if (hasClients || !hasPendingDataRequests()) {
            return Long.MAX_VALUE;
        }
        return isBatched() ? BATCHED_MS_MAX : notifications.holdMs(false);
    }

    /** The leader stands in for a follower only while its own disk keeps up. */
    private boolean isBatched() {
        return !hasClients && log.getFlushIndex() >= log.getLastCommittedIndex() && mayWait.test(quorum());
    }

    private long nextIndex() {
        return LastEntry.nextIndexOfLeader(log);
    }

    private Quorum quorum() {
        return quorums.of(getServer().getRaftConf());
    }

    @Override
    public void leaderFlushed() {
        if (hasClients) {
            notifyLogAppender();
        }
    }

    /**
     * Called when there may be something to send. The calling thread sends it if it fits into the socket's buffer,
     * so that the thread does not block. Otherwise it wakes the appender's thread.
     */
    @Override
    public void notifyLogAppender() {
        sendOrWake(false);
    }

    private void sendOrWake(boolean isForReads) {
        if (!isSentAtOnce(isForReads)) {
            getEventAwaitForSignal().signal();
        }
    }

    private boolean isSentAtOnce(boolean isForReads) {
        // A failure while this thread sends is reported in the same call.
        if (turn.isHeldByCurrentThread() || !turn.tryLock()) {
            return false;
        }
        try {
            if (isForReads) {
                boolean isPossible = isRunning() && takesShortRequest();
                if (isPossible) {
                    sendForReads();
                }
                return isPossible;
            }
            if (isRunning() && isBatched()) {
                // If the appender's thread is about to check anyway, it sends the whole batch then.
                return nextLookNanos - System.nanoTime() <= TimeUnit.MILLISECONDS.toNanos(BATCHED_MS_MAX);
            }
            return isRunning() && (canWaitForAReply() || (takesShortRequest() && sendShort()));
        } catch (IOException unreachable) {
            failed("cannot send entries to", unreachable);
            return false;
        } catch (RuntimeException fault) {
            // The same exception will end the appender's thread, and Ratis then replaces the appender.
            LOG.error(
                    "unexpected error sending to {}; report it with this log",
                    getFollower().getName(),
                    fault);
            return false;
        } finally {
            turn.unlock();
        }
    }

    /** Whether entries are in flight and nothing is urgent. Their reply, or its loss, causes another call. */
    @GuardedBy("turn")
    private boolean canWaitForAReply() {
        synchronized (window) {
            return window.hasEntries()
                    && window.hasAnswered()
                    && getFollower().getNextIndex() == nextIndex()
                    && getHeartbeatWaitTimeMs() > 0
                    && !isNotificationDue();
        }
    }

    private boolean takesShortRequest() {
        synchronized (window) {
            return window.takesShortRequest() && failures.get() == 0;
        }
    }

    /** Sends one entry or a commit notification. Returns false if the appender's thread must do it. */
    @GuardedBy("turn")
    private boolean sendShort() throws IOException {
        if (getHeartbeatWaitTimeMs() <= 0) {
            return false;
        }
        long next = getFollower().getNextIndex();
        long more = nextIndex() - next;
        if (more > 1 || (more == 1 && !isShort(next))) {
            return false;
        }
        held.release();
        return sendNext(SHORT_BYTES) != Sending.LEFT;
    }

    /** Sends a heartbeat for a new round, and the follower's read index with the commits that its reads need. */
    @GuardedBy("turn")
    private void sendForReads() throws IOException {
        if (sentRound < reports.readRounds().round() && isVoter()) {
            var _ = send(true, Integer.MAX_VALUE);
        }
        ReadIndex answer = readIndex.getAndSet(null);
        if (answer != null) {
            var _ = sendCommit(0);
            link.answer(answer);
        }
    }

    /** Checks the size of an entry, to avoid building a request that is too long. */
    private boolean isShort(long index) throws RaftLogIOException {
        LogEntryProto entry = getRaftLog().get(index);
        return entry != null && entry.getSerializedSize() <= SHORT_BYTES;
    }

    private void failed(String what, IOException cause) {
        if (cause instanceof RaftLogIOException) {
            reports.readFailed();
        }
        // Logs the failures 1, 2, 4, 8 and so on.
        int count = failures.incrementAndGet();
        observer.failed();
        reports.remove(id);
        if (Integer.bitCount(count) == 1) {
            LOG.info("{} {} (failure {}): {}", what, getFollower().getName(), count, cause.getMessage());
        }
    }

    /** Sends a request of no more than {@code bytesMax} bytes. */
    @GuardedBy("turn")
    private Sending sendNext(int bytesMax) throws IOException {
        if (isProbeDue()) {
            // Before the entries, so that the follower answers at once.
            var _ = send(true, bytesMax);
        }
        Sending sending = send(false, bytesMax);
        return sending == Sending.NOTHING ? sendCommit(notifications.holdMs(hasClients)) : sending;
    }

    /** A connection begins with a heartbeat, without which the follower sends no receipts for a large request. */
    private boolean isProbeDue() {
        if (getFollower().getNextIndex() >= nextIndex()) {
            return false;
        }
        synchronized (window) {
            return window.isUnused() || (roundTrips.isProbeDue(System.nanoTime()) && failures.get() == 0);
        }
    }

    @GuardedBy("turn")
    private Sending send(boolean isProbe, int bytesMax) throws IOException {
        AppendEntriesRequestProto request;
        Sent record;
        synchronized (window) {
            request = isProbe ? request(true) : next();
            if (request == null || request.getSerializedSize() > bytesMax) {
                return request == null ? Sending.NOTHING : Sending.LEFT;
            }
            record = recorded(request);
        }
        getFollower().updateLastRpcSendTime(!record.hasEntries());
        if (!record.hasEntries()) {
            sentRound = reports.readRounds().round();
        }
        try {
            link.send(Frame.Kind.APPEND, request, new Reply(record, request.getLeaderTerm(), sentRound));
        } catch (IOException unreachable) {
            takeBack(record);
            throw unreachable;
        }
        resetHeartbeatTrigger();
        return Sending.SENT;
    }

    /** Returns a request with entries, or a heartbeat if one is due, or null. */
    private AppendEntriesRequestProto next() throws RaftLogIOException {
        if (window.hasRoom() && getFollower().getNextIndex() < nextIndex()) {
            return request(false);
        }
        return getHeartbeatWaitTimeMs() <= 0 ? request(true) : null;
    }

    /** Returns a request with its note, or null if there are no entries and no heartbeat is due. */
    private AppendEntriesRequestProto request(boolean isEmpty) throws RaftLogIOException {
        // Before the request, which fails if the term has ended meanwhile.
        long committable = notifications.committable();
        long last = nextIndex() - 1;
        AppendEntriesRequestProto request = newAppendEntriesRequest(callId.getAndIncrement(), isEmpty);
        if (request == null) {
            return null;
        }
        LeaderNote.Progress progress = new LeaderNote.Progress(
                getServer().getInfo().getLastAppliedIndex(), writes.partsReceived() + writes.deliveries());
        return new LeaderNote(committable, last, reports.roundTripNanosOf(id), Optional.of(progress)).addTo(request);
    }

    @GuardedBy("window")
    private Sent recorded(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        if (count == 0) {
            roundTrips.probed(System.nanoTime());
        } else {
            long last = request.getEntries(count - 1).getIndex();
            getFollower().increaseNextIndex(last + 1);
            observer.sent(last - count + 1, last);
            notifications.carried(request);
        }
        return window.add(request);
    }

    @GuardedBy("window")
    private boolean isNotificationDue() {
        return notifications.isDue(window.hasEntries(), hasClients);
    }

    /** Sends a commit notification if one is due and no entry will carry it. */
    @GuardedBy("turn")
    private Sending sendCommit(long holdMs) throws IOException {
        Optional<CommitNotice> notice;
        AppendEntriesRequestProto request;
        synchronized (window) {
            if (!isNotificationDue()) {
                return Sending.NOTHING;
            }
            if (held.holds(notifications.version(), holdMs, System.nanoTime())) {
                return nextLookNanos - held.endNanos() <= 0 ? Sending.NOTHING : Sending.LEFT;
            }
            notifications.sending();
            notice = notifications.shortNotice(leaderId);
            request = notice.isPresent() ? null : request(true);
        }
        if (request == null) {
            link.notifyOf(notice.orElseThrow());
        } else {
            getFollower().updateLastRpcSendTime(true);
            link.sendOneWay(Frame.Kind.APPEND, request);
        }
        return Sending.SENT;
    }

    /** Handles the reply to a request, or its loss. */
    private final class Reply implements PeerLink.Answer {
        private final Sent request;
        private final long term;
        private final long round;

        Reply(Sent request, long term, long round) {
            this.term = term;
            this.round = round;
            this.request = request;
        }

        @Override
        public void arrived(Frame.Kind kind, byte[] body) {
            hasClients = kind != Frame.Kind.APPENDED_WITHOUT_CLIENTS;
            try {
                AppendEntriesReplyProto reply = AppendEntriesReplyProto.parseFrom(body);
                if (!request.hasEntries() && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                    reports.readRounds().confirmed(id, term, round);
                }
                answered(request, term, reply);
            } catch (InvalidProtocolBufferException malformed) {
                lost(malformed);
            }
        }

        @Override
        public void lost(IOException cause) {
            if (takeBack(request)) {
                failed("no answer from", cause);
                isRetryDue = true;
                notifyLogAppender();
            }
        }
    }

    private void answered(Sent request, long term, AppendEntriesReplyProto reply) {
        boolean isFirst;
        boolean isNewMismatch;
        synchronized (window) {
            isNewMismatch =
                    reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY && window.contains(request);
            if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
                    && request.hasEntries()
                    && window.contains(request)) {
                notifications.accepted(term);
            }
            isFirst = window.answered(request);
        }
        FollowerInfo follower = getFollower();
        follower.updateLastRespondedAppendEntriesSendTime(request.at());
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case SUCCESS -> {
                failures.set(0);
                observer.accepted();
                // Not through the leader's state, which would wake all appenders and update unused watch requests.
                follower.updateCommitIndex(reply.getFollowerCommit());
                matches(request.hasEntries() ? reply.getMatchIndex() : heartbeatAnswered(request, reply));
            }
            case NOT_LEADER -> {
                LOG.info("{} is in term {} already", follower.getName(), reply.getTerm());
                if (onFollowerTerm(reply.getTerm())) {
                    return;
                }
            }
            case INCONSISTENCY -> {
                // The requests behind a rejected one are rejected too. Their entries are on their way again already.
                if (isNewMismatch) {
                    disagreed(request, reply);
                }
                matches(early.acknowledgedBy(reply));
            }
            case UNRECOGNIZED -> failed("unknown answer from", new IOException("result " + reply.getResultValue()));
        }
        getLeaderState().onAppendEntriesReply(this, reply);
        if (isFirst || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS || hasMore()) {
            notifyLogAppender();
        }
    }

    /** Records the reply to a heartbeat. Returns the last entry that it acknowledges. */
    private long heartbeatAnswered(Sent heartbeat, AppendEntriesReplyProto reply) {
        long now = System.nanoTime();
        long tookNanos = heartbeat.at().elapsedTime().toLong(TimeUnit.NANOSECONDS);
        FollowerNote note = FollowerNote.in(reply);
        reports.put(id, new FollowerReports.Report(roundTrips.add(tookNanos), note), leaderId, quorum());
        contact.answered(heartbeat.callId(), now - tookNanos, FollowerNote.intervalNanosIn(reply), note.applied(), now);
        // It rejects committed entries that are sent again, so only this shows that it has flushed them since.
        long commit = reply.getFollowerCommit();
        return commit < getFollower().getNextIndex() ? commit : early.acknowledgedBy(reply);
    }

    /** Called when the follower has flushed the leader's log up to this index. */
    private void matches(long index) {
        FollowerInfo follower = getFollower();
        if (follower.updateMatchIndex(index)) {
            follower.updateNextIndex(index + 1);
            InlineCommit.answered(getLeaderState(), follower);
            observer.acknowledged(index);
        }
    }

    /** Whether something waited for this reply. Ratis notifies the appender of new entries and new commits. */
    private boolean hasMore() {
        synchronized (window) {
            return getFollower().getNextIndex() < nextIndex() || isNotificationDue();
        }
    }

    private void disagreed(Sent request, AppendEntriesReplyProto reply) {
        synchronized (window) {
            forgetAll();
            getFollower().setNextIndex(getNextIndexForInconsistency(request.firstIndex(), reply.getNextIndex()));
        }
        failed("log mismatch with", new IOException("its next entry is " + reply.getNextIndex()));
    }

    /** Marks all requests in flight as not sent. Returns false if this request is not in flight any more. */
    private boolean takeBack(Sent request) {
        synchronized (window) {
            if (!window.contains(request)) {
                return false;
            }
            long first = window.firstIndex();
            forgetAll();
            FollowerInfo follower = getFollower();
            follower.computeNextIndex(next -> Math.max(follower.getMatchIndex() + 1, Math.min(next, first)));
            return true;
        }
    }

    @GuardedBy("window")
    private void forgetAll() {
        window.clear();
        notifications.forget();
        hasClients = true;
    }

    /**
     * Also offers a snapshot whenever the term of the entry before the follower's next one is unknown. Ratis 3.3.1 sends
     * the entries without that term if the follower has once reported a snapshot there, or if they begin at index 1. The
     * follower could not check that they continue its log, which it may have lost since or got from another leader.
     */
    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        if (super.shouldInstallSnapshot(hasSnapshot)) {
            return true;
        }
        long next = getFollower().getNextIndex();
        return next > RaftLog.LEAST_VALID_LOG_INDEX
                && next == log.getStartIndex()
                && next < nextIndex()
                && getPrevious(next) == null;
    }

    /** Offers a snapshot, which the follower then fetches. Returns how long to wait before the next offer, in ms. */
    private long offerSnapshot(TermIndex available) throws IOException {
        long lacking = getFollower().getNextIndex();
        OptionalLong installed = new SnapshotOffer(this, link).make(available);
        failures.set(0);
        if (installed.isPresent()) {
            if (installed.getAsLong() >= lacking) {
                observer.installedSnapshot();
            }
            synchronized (window) {
                getFollower().updateNextIndex(installed.getAsLong() + 1);
            }
            notifyLogAppender();
        }
        return SNAPSHOT_PAUSE_MS;
    }

    /**
     * Returns the first entry that the follower lacks according to its reply, even if it has acknowledged that entry
     * before: then it has lost it. Ratis 3.3.1 never goes back behind acknowledged entries, and would send the same
     * request for ever.
     */
    @Override
    public long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        boolean isRepeated = replyNextIndex == requestFirstIndex && replyNextIndex > RaftLog.LEAST_VALID_LOG_INDEX;
        // After a rollback, an observer may have committed more than this log has. No request could start there.
        return Math.min(isRepeated ? replyNextIndex - 1 : replyNextIndex, log.getNextIndex());
    }

    /** Avoids the server's getter, which creates an object on each call. This runs several times per write. */
    @Override
    public RaftLog getRaftLog() {
        return log;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public boolean isVoter() {
        return getServer().getRaftConf().getPeer(getFollower().getId(), RaftPeerRole.FOLLOWER) != null;
    }

    @Override
    public boolean hasClients() {
        return hasClients;
    }

    @Override
    public boolean hasFailed() {
        return failures.get() > 0;
    }

    @Override
    public long matchIndex() {
        return getFollower().getMatchIndex();
    }

    @Override
    public boolean hasPendingDataRequests() {
        synchronized (window) {
            return window.hasEntries();
        }
    }

    @Override
    public long getCallId() {
        return callId.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return (left, right) -> Long.signum(left - right);
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        // Unblocks a thread that is sending.
        link.close();
        return super.stopAsync();
    }
}
