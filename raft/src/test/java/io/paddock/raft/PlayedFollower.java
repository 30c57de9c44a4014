package io.paddock.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.transport.PlayedPeer;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes a {@link PlayedPeer} vote for the real server and follow it. */
final class PlayedFollower {

    private final PlayedPeer peer;
    private final List<PlayedPeer.Question> held = new ArrayList<>();

    /** All entries it has received, by index. */
    @GuardedBy("this")
    private final Map<Long, LogEntryProto> entries = new TreeMap<>();

    /** The index of the last entry, or -1. */
    @GuardedBy("this")
    private long last = -1;

    @GuardedBy("this")
    private boolean isHolding;

    @GuardedBy("this")
    private boolean refusesEntries;

    @GuardedBy("this")
    private boolean isRefusalOutdated;

    @GuardedBy("this")
    private int requests;

    @GuardedBy("this")
    private long claimedCommit = -1;

    @GuardedBy("this")
    private AppendEntriesRequestProto newest = AppendEntriesRequestProto.getDefaultInstance();

    PlayedFollower(PlayedPeer peer) {
        this.peer = peer;
        Thread thread = new Thread(this::run, "played-follower");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                answer(peer.next());
            }
        } catch (IOException | InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void answer(PlayedPeer.Question question) throws IOException {
        switch (question.kind()) {
            case VOTE -> question.vote(true);
            case APPEND -> append(question);
            case START_ELECTION,
                    SNAPSHOT_NOTICE,
                    FAILED,
                    LEADER_LOST,
                    APPENDED_WITHOUT_CLIENTS,
                    READ_INDEX,
                    COMMIT -> {}
        }
    }

    @GuardedBy("this")
    private void append(PlayedPeer.Question question) throws IOException {
        AppendEntriesRequestProto request = question.appendRequest();
        int count = request.getEntriesCount();
        requests++;
        newest = request;
        request.getEntriesList().forEach(entry -> entries.put(entry.getIndex(), entry));
        if (claimedCommit >= 0 && count > 0) {
            question.hasCommitted(claimedCommit, claimedCommit);
            claimedCommit = -1;
            last = -1;
        } else if (request.hasPreviousLog() && request.getPreviousLog().getIndex() > last) {
            question.lacksEntriesFrom(last + 1);
        } else if (isHolding && count > 0) {
            held.add(question);
        } else if (refusesEntries && count > 0) {
            last = request.getEntries(count - 1).getIndex();
            question.hasCommitted(last, isRefusalOutdated ? last - 1 : last);
        } else if (refusesEntries) {
            question.appended(last, last);
        } else {
            last = count == 0 ? last : request.getEntries(count - 1).getIndex();
            question.appended(last);
        }
    }

    /** Simulates a slow disk from now on: answers heartbeats, but no requests with entries. */
    synchronized void hold() {
        isHolding = true;
    }

    /** Ends the simulation of a slow disk and answers the requests that are waiting. */
    synchronized void release() throws IOException {
        isHolding = false;
        for (PlayedPeer.Question question : held) {
            append(question);
        }
        held.clear();
    }

    /** From now on, answers entries as if it had received and committed them before.
     *
     * @param namesEarlierCommit whether the last commit happens while the refusal is being written
     */
    synchronized void refuseEntriesAsCommitted(boolean namesEarlierCommit) {
        isRefusalOutdated = namesEarlierCommit;
        refusesEntries = true;
    }

    /** Refuses the next entries because it has committed so many, as after a rollback, and then loses its log. */
    synchronized void claimAndWipe(long commit) {
        claimedCommit = commit;
    }

    /** Loses its log. */
    synchronized void wipe() {
        last = -1;
    }

    synchronized long last() {
        return last;
    }

    /** Returns the entry received for this index. */
    synchronized LogEntryProto entry(long index) {
        return entries.get(index);
    }

    /** The number of append requests received, including heartbeats. */
    synchronized int requests() {
        return requests;
    }

    /** The latest append request. */
    synchronized AppendEntriesRequestProto newest() {
        return newest;
    }
}
