package io.paddock.server.request;

import io.paddock.acl.Identity;
import io.paddock.budget.HeldMemory;
import io.paddock.command.Command;
import io.paddock.outcome.Outcome;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.session.Owner;
import io.paddock.store.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;

/** A request without a reply so far. Immutable except for its barrier and its withdrawal. Compared by identity. */
public final class PendingRequest {

    private final Requester requester;
    private final long xid;
    private final OpCode opCode;
    private final Call call;
    private final List<Identity> identities;
    private final int bytes;
    private final long receivedNanos;
    /** Guarded by the publish lock. */
    private Optional<Future<Void>> barrier = Optional.empty();

    private HeldMemory memory = HeldMemory.NONE;
    private boolean isWithdrawn;

    /** The origin of a write, which gets its outcome: a client's connection, or the server itself. */
    public interface Requester {

        /** Returns the session, or 0 for the server itself. */
        long sessionId();

        /** Returns the connection. */
        Owner owner();

        /** Returns whether the connection is closed, so that nobody gets a reply. Thread-safe. */
        default boolean isClosed() {
            return false;
        }

        /**
         * Answers the reads that arrived before {@code write}. Only for the apply thread, which holds the publish lock
         * exclusively.
         *
         * @param view the state as far as it is in memory
         * @param count the number of descendants that an earlier call asked for, if any
         * @return what is missing in the view for the first read that could not be answered; nothing if all were
         *     answered
         */
        UnloadedRecords answerReadsBefore(PendingRequest write, ReadView view, OptionalLong count);

        /**
         * Called if the write was applied elsewhere and this server got a snapshot instead of its entry, so the outcome
         * is unknown here. Only for the apply thread, which holds the publish lock exclusively.
         *
         * @param zxid the last published zxid
         */
        void skipped(PendingRequest write, long zxid);

        /**
         * Receives the outcome of the write after it was published. Only for the apply thread, which holds the publish
         * lock exclusively.
         */
        void completed(PendingRequest write, Outcome outcome);
    }

    /**
     * Creates a request that has just arrived.
     *
     * @param requester gets the reply
     * @param xid the client's number of the request
     * @param identities the identities that the connection has proven
     * @param bytes its length in the protocol, 0 for the server's own requests
     */
    public PendingRequest(
            Requester requester, long xid, OpCode opCode, Call call, List<Identity> identities, int bytes) {
        this.requester = requester;
        this.xid = xid;
        this.opCode = opCode;
        this.call = call;
        this.identities = identities;
        this.bytes = bytes;
        this.receivedNanos = System.nanoTime();
    }

    /** Returns who gets the reply. */
    public Requester requester() {
        return requester;
    }

    /** Returns the client's number of the request. */
    public long xid() {
        return xid;
    }

    /** Returns the operation. */
    public OpCode opCode() {
        return opCode;
    }

    /** Returns the decoded request. */
    public Call call() {
        return call;
    }

    /** Returns the identities that the connection had proven when the request arrived. */
    public List<Identity> identities() {
        return identities;
    }

    /** Returns its length in the protocol, 0 for the server's own requests. */
    public int bytes() {
        return bytes;
    }

    /** Returns when it arrived, in {@link System#nanoTime}. */
    public long receivedNanos() {
        return receivedNanos;
    }

    /** Returns whether this read has a barrier, passed or not. */
    public boolean hasBarrier() {
        return barrier.isPresent();
    }

    /** Returns whether this read still waits for its barrier. */
    public boolean isBarred() {
        return barrier.isPresent() && !barrier.get().isDone();
    }

    /** Makes this read wait until {@code passed} is done. */
    public void waitFor(Future<Void> passed) {
        barrier = Optional.of(passed);
    }

    /**
     * Withdraws a handshake that resumes a session, if its client has given up. That client may be at another server by
     * now, from which the handshake would take the session away. Only for the thread that sends writes.
     */
    public void withdrawIfAbandoned() {
        isWithdrawn = call instanceof Call.Write write
                && write.command() instanceof Command.AttachSession
                && requester.isClosed();
    }

    /** Returns whether a no-op is sent in place of this write. Only for the thread that sends writes. */
    public boolean isWithdrawn() {
        return isWithdrawn;
    }

    /** Returns a copy with another call. */
    public PendingRequest withCall(Call other) {
        PendingRequest changed = new PendingRequest(requester, xid, opCode, other, identities, bytes);
        changed.memory = memory;
        return changed;
    }

    /**
     * Returns the shared memory that the request holds, which must be released when it is done. The caller holds the
     * publish lock.
     */
    public HeldMemory memory() {
        return memory;
    }

    /** Sets the memory that the request holds. Call it before passing the request on. */
    public void hold(HeldMemory held) {
        memory = held;
    }

    @Override
    public String toString() {
        return opCode + " xid " + xid;
    }
}
