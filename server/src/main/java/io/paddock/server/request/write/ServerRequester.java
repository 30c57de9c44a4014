package io.paddock.server.request.write;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.session.Owner;
import io.paddock.store.ReadView;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * This server as the requester of its own writes: expiries, removals of unused znodes, markers.
 *
 * @param owner this server's id, with connection 0
 * @param term the only term in which the write may enter the log, or {@link #ANY_TERM}
 * @param then receives the outcome, in the apply thread
 */
public record ServerRequester(Owner owner, long term, Consumer<Outcome> then) implements PendingRequest.Requester {

    /** Stands for every term. */
    static final long ANY_TERM = -1;

    /** Creates the requester of a write that any leader may append. */
    public ServerRequester(Owner owner, Consumer<Outcome> then) {
        this(owner, ANY_TERM, then);
    }

    /** Creates a write of the server itself. */
    public static PendingRequest write(Owner owner, Command command, Consumer<Outcome> then) {
        return writeIn(ANY_TERM, owner, command, then);
    }

    /**
     * Creates a write that this server has decided as the leader of {@code term}, from what it knew then. It enters the
     * log in that term, or a {@link Command.Sync} takes its place. {@code then} gets the outcome of the one that is
     * applied.
     */
    public static PendingRequest writeIn(long term, Owner owner, Command command, Consumer<Outcome> then) {
        return new PendingRequest(
                new ServerRequester(owner, term, then), 0, OpCode.UNKNOWN, new Call.Write(command), List.of(), 0);
    }

    /** Returns whether {@code write} must not enter the log in {@code term}. */
    static boolean isOutdated(PendingRequest write, long term) {
        return write.requester() instanceof ServerRequester server && server.term != ANY_TERM && server.term != term;
    }

    @Override
    public long sessionId() {
        return 0;
    }

    @Override
    public UnloadedRecords answerReadsBefore(PendingRequest write, ReadView view, OptionalLong count) {
        return UnloadedRecords.NOTHING;
    }

    /** Only the leader acts on these outcomes, and a leader never gets a snapshot. */
    @Override
    public void skipped(PendingRequest write, long zxid) {
        then.accept(new Outcome(zxid, ErrorCode.OK, new Result.None(), List.of(), 0));
    }

    @Override
    public void completed(PendingRequest write, Outcome outcome) {
        then.accept(outcome);
    }
}
