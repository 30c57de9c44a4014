package io.paddock.server.request.audit;

import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.path.ZnodePath;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.OperatorPaths;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every change and every operator request that a client of this server sent, whether it succeeded or failed, in the format of
 * ZooKeeper's {@code audit.enable}. The lines go to the logger {@value #LOGGER}.
 *
 * <p>Thread-safe. The executor writes the lines in order. When too many lines wait for it, a caller waits for a
 * second at most, which lets a working log absorb any burst. After that, lines are dropped until the executor has caught
 * up, and a line at the gap states how many. If the log is off, all methods do nothing.
 */
public final class AuditLog {
    /** The name of the logger. */
    public static final String LOGGER = "io.paddock.audit";

    private static final String SUCCESS = "success";
    private static final String FAILURE = "failure";

    /** The limit for the heap of waiting lines. */
    static final int WAITING_BYTES_MAX = 8 << 20;
    /** The heap of a waiting line without its characters. */
    private static final int LINE_BYTES = 100;

    /** A full log must free this much in time. If one line were enough, a log that trickles would throttle the server. */
    private static final int PROGRESS_BYTES = 1 << 20;

    private static final long PROGRESS_TIMEOUT_MS = 1_000;

    private final Semaphore freeBytes = new Semaphore(WAITING_BYTES_MAX, true);
    private final Optional<Executor> executor;
    private final Consumer<String> lines;
    private final String serverUser;
    private final Runnable countDropped;

    /** The lines in the current gap. While this is positive, the task that ends the gap waits in the executor. */
    private final AtomicLong missing = new AtomicLong();

    private AuditLog(Optional<Executor> executor, Consumer<String> lines, String serverUser, Runnable countDropped) {
        this.executor = executor;
        this.lines = lines;
        this.serverUser = serverUser;
        this.countDropped = countDropped;
    }

    /** Returns an audit log that is off. */
    public static AuditLog off() {
        return new AuditLog(Optional.empty(), line -> {}, "", () -> {});
    }

    /**
     * Returns an audit log that is on.
     *
     * @param executor has one thread
     * @param serverUser the user who runs this server
     */
    public static AuditLog to(Executor executor, String serverUser, ServerStatistics statistics) {
        Logger logger = LoggerFactory.getLogger(LOGGER);
        return to(executor, serverUser, statistics, line -> log(logger, line));
    }

    /** ZooKeeper 3.9.5 logs failures with the level ERROR. */
    private static void log(Logger logger, String line) {
        if (line.endsWith(FAILURE)) {
            logger.error(line);
        } else {
            logger.info(line);
        }
    }

    static AuditLog to(Executor executor, String serverUser, ServerStatistics statistics, Consumer<String> lines) {
        return new AuditLog(
                Optional.of(executor), lines, serverUser, () -> statistics.count(Counter.AUDIT_LINES_DROPPED));
    }

    /** Logs that this server has started. */
    public void serverStarted() {
        write(AuditLine.of()
                .with("user", serverUser)
                .with("operation", "serverStart")
                .ended(SUCCESS));
    }

    /** Logs that this server is about to stop. */
    public void serverStops() {
        write(AuditLine.of()
                .with("user", serverUser)
                .with("operation", "serverStop")
                .ended("invoked"));
    }

    /** Logs that this server has stored the access rules of its file for the ensemble. */
    public void rulesStored(int count, String mode) {
        write(AuditLine.of()
                .with("user", serverUser)
                .with("operation", "rules-file")
                .with("argument", count + " rules, mode " + mode)
                .ended(SUCCESS));
    }

    /** Logs that a session has ended with its ephemerals. */
    public void sessionEnded(Outcome outcome) {
        if (executor.isEmpty()) {
            return;
        }
        for (Change change : outcome.changes()) {
            if (change.kind() == Change.Kind.DELETED) {
                write(AuditLine.of()
                        .with("session", AuditLine.hex(outcome.closed()))
                        .with("user", serverUser)
                        .with("operation", "ephemeralZNodeDeletionOnSessionCloseOrExpire")
                        .with("znode", change.path())
                        .ended(SUCCESS));
            }
        }
    }

    /**
     * Logs a request that only operators may send.
     *
     * @param rights why the client is an operator, or that it is none; empty if that was not checked
     * @param error why the request failed; empty if it did not
     */
    public void operatorAsked(Call.Operate request, long session, List<Identity> client, String rights, String error) {
        operatorAsked(lineOf(session, client), request.request().word(), request.shownArgument(), rights, error);
    }

    /** Logs a command of the AdminServer, which has no session, like a request that only operators may send. */
    public void commandAnswered(String command, List<Identity> client, String rights, String error) {
        operatorAsked(lineOf(0, client), "admin-command", command, rights, error);
    }

    private void operatorAsked(AuditLine client, String operation, String argument, String rights, String error) {
        if (executor.isEmpty()) {
            return;
        }
        write(client.with("operation", operation)
                .with("argument", AuditLine.excerpt(argument))
                .with("rights", rights)
                .with("error", error)
                .ended(error.isEmpty() ? SUCCESS : FAILURE));
    }

    private static AuditLine lineOf(long session, List<Identity> client) {
        return AuditLine.of()
                .with("session", AuditLine.hex(session))
                .with("user", AuditLine.users(client))
                .with("ip", AuditLine.address(client));
    }

    /** Logs the outcome of a client's request. A conditional write that succeeds without a change gets no line. */
    public void answered(OpCode code, Command command, Outcome outcome, long session, List<Identity> client) {
        if (executor.isEmpty()) {
            return;
        }
        AuditLine line = lineOf(session, client);
        boolean isDone = outcome.error() == ErrorCode.OK;
        String result = isDone ? SUCCESS : FAILURE;
        switch (code) {
            case CREATE,
                    CREATE2,
                    CREATE_CONTAINER,
                    CREATE_TTL,
                    DELETE,
                    SET_DATA,
                    SET_ACL,
                    CREATE_IF_NOT_EXISTS,
                    TRY_REMOVE,
                    REMOVE_RECURSIVE -> {
                if (outcome.result().kind() != Result.Kind.UNCHANGED) {
                    write(one(line.with("operation", operation(code)), command, outcome.result())
                            .ended(result));
                }
            }
            case RECONFIG ->
                write(line.with("operation", "reconfig")
                        .with("znode", isDone ? ZnodePath.CONFIG : "")
                        .ended(result));
            case MULTI -> multi(line, command, outcome);
            default -> {}
        }
    }

    private static String operation(OpCode code) {
        return switch (code) {
            case DELETE, TRY_REMOVE, REMOVE_RECURSIVE -> "delete";
            case SET_DATA -> "setData";
            case SET_ACL -> "setAcl";
            default -> "create";
        };
    }

    /** Adds the changed path to the line. For a successful create, this is the path with its sequence number. */
    private static AuditLine one(AuditLine line, Command command, Result result) {
        return switch (command.kind()) {
            case CREATE -> {
                Command.Create create = (Command.Create) command;
                String path = result.kind() == Result.Kind.CREATED ? ((Result.Created) result).path() : create.path();
                yield line.with("znode", path).with("znode_type", AuditLine.mode(create.flags()));
            }
            case DELETE -> line.with("znode", ((Command.Delete) command).path());
            case DELETE_TREE -> line.with("znode", ((Command.DeleteTree) command).path());
            case DELETE_IF_POSSIBLE -> line.with("znode", ((Command.DeleteIfPossible) command).path());
            case DELETE_TREE_IF_PRESENT -> line.with("znode", ((Command.DeleteTreeIfPresent) command).path());
            case SET_DATA -> line.with("znode", ((Command.SetData) command).path());
            case RAISE_SEQUENCE ->
                line.with("znode", OperatorPaths.SEQUENCE + ((Command.RaiseSequence) command).path());
            case SET_ACL -> {
                Command.SetAcl setAcl = (Command.SetAcl) command;
                yield line.with("znode", setAcl.path()).with("acl", AuditLine.acl(setAcl.acl()));
            }
            case CHECK,
                    CHECK_ABSENT,
                    CHECK_STAT,
                    MULTI,
                    REFUSED,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE -> line;
        };
    }

    /** A successful multi gets a line for each change, and a failed one gets a single line. */
    private void multi(AuditLine client, Command command, Outcome outcome) {
        if (outcome.error() != ErrorCode.OK || !(command instanceof Command.Multi multi)) {
            write(client.with("operation", "multiOperation").ended(FAILURE));
            return;
        }
        List<Result.Part> parts = ((Result.Parts) outcome.result()).parts();
        for (int i = 0; i < parts.size(); i++) {
            Command part = multi.parts().get(i);
            Result result = parts.get(i).result();
            if (result.kind() == Result.Kind.UNCHANGED) {
                continue;
            }
            switch (part.kind()) {
                case CREATE ->
                    write(one(client.with("operation", "create"), part, result).ended(SUCCESS));
                case DELETE, DELETE_IF_POSSIBLE, DELETE_TREE_IF_PRESENT ->
                    write(one(client.with("operation", "delete"), part, result).ended(SUCCESS));
                case SET_DATA, RAISE_SEQUENCE ->
                    write(one(client.with("operation", "setData"), part, result).ended(SUCCESS));
                default -> {}
            }
        }
    }

    private void write(String line) {
        if (executor.isEmpty()) {
            return;
        }
        int bytes = (int) Math.min(WAITING_BYTES_MAX, LINE_BYTES + (long) line.length() * Character.BYTES);
        if (missing.get() > 0 || !reserve(bytes)) {
            countDropped.run();
            if (missing.getAndIncrement() == 0) {
                executor.get().execute(this::endGap);
            }
            return;
        }
        executor.get().execute(() -> {
            try {
                lines.accept(line);
            } finally {
                freeBytes.release(bytes);
            }
        });
    }

    private boolean reserve(int bytes) {
        // Otherwise, other threads could take the freed bytes from a caller that waits for them.
        if (!freeBytes.hasQueuedThreads() && freeBytes.tryAcquire(bytes)) {
            return true;
        }
        int awaited = Math.max(bytes, PROGRESS_BYTES);
        try {
            if (!freeBytes.tryAcquire(awaited, PROGRESS_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
        freeBytes.release(awaited - bytes);
        return true;
    }

    private void endGap() {
        lines.accept(AuditLine.of()
                .with("user", serverUser)
                .with("operation", "auditLinesDropped")
                .with("count", Long.toString(missing.getAndSet(0)))
                .ended(FAILURE));
    }
}
