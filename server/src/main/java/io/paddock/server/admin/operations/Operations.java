package io.paddock.server.admin.operations;

import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.admin.operations.Sender.Rights;
import io.paddock.server.config.OperatorSettings;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.request.audit.AuditLine;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.OperatorActions;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.pipeline.OperatorActions.Next;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ReservedRequest;
import io.paddock.store.StoreException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the requests on reserved paths, runs them one after the other in a thread of their own, and writes the audit
 * log for them. Thread-safe.
 */
public final class Operations implements OperatorActions {

    private static final Logger LOG = LoggerFactory.getLogger(Operations.class);
    private static final Set<ReservedRequest> DEPEND_ON_RIGHTS =
            Set.of(ReservedRequest.RIGHTS, ReservedRequest.TOP, ReservedRequest.ACCESS);

    /**
     * The threads that run requests.
     *
     * @param worker has one thread
     * @param health checks the health, which must not wait behind a request that waits for a disk
     * @param subtrees reads subtrees, which any client may keep busy
     */
    public record Threads(Executor worker, Executor health, Executor subtrees) {}

    /** Runs one kind of request. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Runs a request that was admitted. May take long.
         *
         * @param sender its rights are checked only if the request depends on them
         */
        Next run(Call.Operate wanted, Sender sender) throws InterruptedException;
    }

    private final BiConsumer<List<Identity>, Consumer<Sender>> rights;
    private final OperatorSettings settings;
    private final Executor worker;
    private final Executor health;
    private final Executor subtrees;
    private final Function<ReservedRequest, Handler> handlers;
    private final AuditLog audit;
    private final OptionalWork answering = new OptionalWork("answer a request on a reserved path");

    /**
     * @param rights see {@link OperatorRights#check}
     */
    public Operations(
            BiConsumer<List<Identity>, Consumer<Sender>> rights,
            OperatorSettings settings,
            Threads threads,
            Function<ReservedRequest, Handler> handlers,
            AuditLog audit) {
        this.rights = rights;
        this.settings = settings;
        this.worker = threads.worker();
        this.health = threads.health();
        this.subtrees = threads.subtrees();
        this.handlers = handlers;
        this.audit = audit;
    }

    /** Returns the handler that describes the rights of a client to itself. */
    public static Handler describingRights(OperatorSettings settings, Path secret) {
        return (wanted, sender) -> Answer.of("operator=" + sender.isOperator()
                + "\nsuper=" + (sender.rights() == Rights.SUPER)
                + "\nsnapshot.enabled=" + settings.allowsSnapshots()
                + "\nrestore.enabled=" + settings.allowsRestores() + "\ntrusted=" + sender.isTrusted()
                + "\nsecret.file=" + secret.toAbsolutePath()
                + "\n");
    }

    @Override
    public void run(Call.Operate wanted, long session, List<Identity> identities, Consumer<Next> then) {
        if (wanted.request().isForOperators()) {
            rights.accept(identities, sender -> worker.execute(() -> then.accept(runAudited(wanted, session, sender))));
        } else if (DEPEND_ON_RIGHTS.contains(wanted.request())) {
            rights.accept(identities, sender -> worker.execute(() -> then.accept(run(wanted, sender))));
        } else {
            Executor thread = switch (wanted.request()) {
                case HEALTH -> health;
                case SUBTREE -> subtrees;
                default -> worker;
            };
            thread.execute(() ->
                    then.accept(run(wanted, Sender.of(identities, Rights.NONE).in(session))));
        }
    }

    private Next runAudited(Call.Operate wanted, long session, Sender sender) {
        boolean isAdmitted = sender.maySend(wanted) && isEnabled(wanted.request());
        Next next = isAdmitted ? run(wanted, sender) : Answer.of(ErrorCode.NO_AUTH);
        ErrorCode error = next instanceof Answer answer ? answer.error() : ErrorCode.OK;
        audit.operatorAsked(
                wanted,
                session,
                sender.identities(),
                sender.rights().word(),
                error == ErrorCode.OK ? "" : error.name());
        if (isAdmitted && !wanted.request().isReading() && wanted.request() != ReservedRequest.UPLOAD) {
            LOG.info(
                    "operator {} asked for {} {}: {}",
                    AuditLine.plain(AuditLine.users(sender.identities())),
                    wanted.request().word(),
                    AuditLine.excerpt(wanted.shownArgument()),
                    error == ErrorCode.OK ? "accepted" : error);
        }
        return next;
    }

    private boolean isEnabled(ReservedRequest request) {
        return switch (request) {
            case SNAPSHOT, BACKUP -> settings.allowsSnapshots();
            case UPLOAD, RESTORE, DESCRIBE_TREE -> settings.allowsRestores();
            case FINALIZE_UPGRADE,
                    EXPIRE_SESSION,
                    SET_LIMIT,
                    REMOVE_LIMIT,
                    LIMITS,
                    SESSIONS,
                    DENIALS,
                    CHANGE_TENANT,
                    TENANTS,
                    ACCESS,
                    MOVE_LEADER,
                    REMOVE_RESERVED,
                    LAST_RESTORE,
                    RIGHTS,
                    SERVERS,
                    HEALTH,
                    TOP,
                    CHILDREN,
                    KINDS,
                    SUBTREE,
                    PAST,
                    PURGE,
                    PURGE_STATUS,
                    CHANGES,
                    DELETE_TREE -> true;
        };
    }

    /** A handler changes the state only through the log, so its failure concerns this request alone. */
    private Next run(Call.Operate wanted, Sender sender) {
        return answering.get(() -> handle(wanted, sender)).orElse(Answer.of(ErrorCode.SYSTEM_ERROR));
    }

    private Next handle(Call.Operate wanted, Sender sender) {
        try {
            return handlers.apply(wanted.request()).run(wanted, sender);
        } catch (StoreException e) {
            // As when the server has just replaced its store by that of the leader.
            LOG.warn(
                    "an operator cannot read {} {}: {}; try again",
                    wanted.request().word(),
                    AuditLine.excerpt(wanted.shownArgument()),
                    e.getMessage());
            return Answer.of(ErrorCode.SYSTEM_ERROR);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Answer.of(ErrorCode.OPERATION_TIMEOUT);
        }
    }
}
