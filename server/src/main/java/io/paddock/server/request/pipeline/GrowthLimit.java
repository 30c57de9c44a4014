package io.paddock.server.request.pipeline;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.Call;
import java.util.Optional;

/**
 * Rejects writes that add data while the ensemble lacks disk space. The rejection takes the place of the write in the
 * log, so it keeps the order of its session, and servers of all releases apply the same. Thread-safe.
 */
public final class GrowthLimit {
    private static final Command REJECTED = new Command.Refused(ErrorCode.QUOTA_EXCEEDED);

    private volatile Optional<String> reason = Optional.empty();
    private volatile long spareBytes;

    /** Returns why growth is rejected, or nothing while it is accepted. */
    public Optional<String> reason() {
        return reason;
    }

    /** Returns the free space of this server beyond its reserve. It is negative if a disk is nearly full. */
    public long spareBytes() {
        return spareBytes;
    }

    /** Sets both values. */
    public void update(Optional<String> newReason, long newSpareBytes) {
        spareBytes = newSpareBytes;
        reason = newReason;
    }

    /** Returns the request, or a rejection in its place. */
    PendingRequest applyTo(PendingRequest request) {
        if (reason.isEmpty() || !(request.call() instanceof Call.Write write)) {
            return request;
        }
        Command fitting = withoutGrowth(write.command());
        return request.withCall(new Call.Write(fitting, write.isReplaced() ? write.asked() : fitting));
    }

    /** The size of a replaced value is unknown before apply, so only an empty value is certain to add nothing. */
    private static Command withoutGrowth(Command command) {
        return switch (command.kind()) {
            case CREATE, SET_ACL -> REJECTED;
            case SET_DATA -> ((Command.SetData) command).data().length() > 0 ? REJECTED : command;
            case MULTI ->
                new Command.Multi(((Command.Multi) command)
                        .parts().stream().map(GrowthLimit::withoutGrowth).toList());
            case DELETE,
                    DELETE_TREE,
                    DELETE_IF_POSSIBLE,
                    DELETE_TREE_IF_PRESENT,
                    REMOVE_UNUSED,
                    CHECK,
                    CHECK_ABSENT,
                    CHECK_STAT,
                    RAISE_SEQUENCE,
                    REFUSED,
                    SYNC,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SET_ENSEMBLE -> command;
        };
    }
}
