package io.paddock.server.admin.operations;

import io.paddock.backupfile.SavedZnode;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.admin.operations.RestoreAttempt.Conclusion;
import io.paddock.server.ensemble.replica.UnchangedUpload;
import io.paddock.server.request.state.TreeGrants.Grant;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the servers verify an upload, and then proposes its restore or its refusal. Several servers may do this for the
 * same upload; the first batch in the log decides. Thread-safe.
 */
public final class RestoreCoordinator {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreCoordinator.class);
    private static final long PAUSE_MS = 200;

    private record Refusal(long upload, String reason) {}

    private final CurrentTree tree;
    private final Supplier<CoordinationMachine> machine;
    private final LongFunction<SortedMap<Integer, Optional<DryRunVerdict>>> verdicts;
    private final Predicate<byte[]> proposer;
    private final Executor worker;
    private final AccessControl rules;
    private final Set<Long> unfinished = ConcurrentHashMap.newKeySet();
    private volatile Refusal last = new Refusal(UploadedFile.NONE, "");

    /**
     * @param verdicts asks all servers about a version of the upload, which begins their trials
     * @param proposer takes a batch for the log, wherever the leader is; false if it could not
     * @param worker runs an attempt, which lasts as long as the trials, or until it is interrupted
     */
    public RestoreCoordinator(
            CurrentTree tree,
            Supplier<CoordinationMachine> machine,
            LongFunction<SortedMap<Integer, Optional<DryRunVerdict>>> verdicts,
            Predicate<byte[]> proposer,
            Executor worker,
            AccessControl rules) {
        this.rules = rules;
        this.tree = tree;
        this.machine = machine;
        this.verdicts = verdicts;
        this.proposer = proposer;
        this.worker = worker;
    }

    /** Begins an attempt, unless one is running for this upload. Returns at once. */
    void begin(long upload, Sender sender) {
        if (unfinished.add(upload)) {
            worker.execute(() -> run(upload, sender));
        }
    }

    private void run(long upload, Sender sender) {
        try {
            attempt(upload, sender);
        } catch (InterruptedException | CancellationException | StoreException | IOException stopped) {
            LOG.info("stopped verifying a backup: {}", stopped.toString());
        } finally {
            unfinished.remove(upload);
        }
    }

    private void attempt(long upload, Sender sender) throws InterruptedException, IOException {
        long version = UploadedFile.version(tree);
        RestoreAttempt attempt = new RestoreAttempt(upload, version, System.nanoTime());
        while (isWanted(upload, sender)) {
            Optional<Conclusion> conclusion = attempt.take(verdicts.apply(version), System.nanoTime());
            if (conclusion.isPresent()) {
                if (conclusion.get().refusal().isEmpty()) {
                    List<SavedZnode> reserved =
                            UploadedFile.subtreeAt(OperatorPaths.ROOT, new UnchangedUpload(tree, version));
                    conclusion = Optional.of(new RestoredSettings(reserved, tree, rules)
                            .obstacleFor(sender)
                            .map(attempt::refusal)
                            .orElse(conclusion.get()));
                }
                if (isWanted(upload, sender)) {
                    propose(upload, conclusion.get());
                }
                return;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** A client that is an operator by the ACLs loses that right with the first ACL that refuses it. */
    private boolean isWanted(long upload, Sender sender) {
        return UploadedFile.number(tree) == upload
                && machine.get().metadata().lastRestore().upload() != upload
                && sender.grant().map(Grant::isCurrent).orElse(true);
    }

    private void propose(long upload, Conclusion conclusion) {
        if (!conclusion.refusal().isEmpty()) {
            last = new Refusal(upload, conclusion.refusal());
            LOG.warn("the backup was not restored: {} (see docs/recover/backups.md#restore)", conclusion.refusal());
        }
        if (!proposer.test(conclusion.batch())) {
            LOG.info("cannot reach the leader, so the operator must request the restore again");
        }
    }

    /** Returns why this server has proposed to refuse an upload. */
    Optional<String> refusalOf(long upload) {
        return Optional.of(last).filter(refusal -> refusal.upload() == upload).map(Refusal::reason);
    }
}
