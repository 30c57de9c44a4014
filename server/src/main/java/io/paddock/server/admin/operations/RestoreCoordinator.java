package io.paddock.server.admin.operations;

import io.paddock.backupfile.SavedZnode;
import io.paddock.machine.CoordinationMachine;
import io.paddock.path.ZnodePath;
import io.paddock.server.admin.operations.RestoreAttempt.Conclusion;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.ensemble.replica.UnchangedUpload;
import io.paddock.server.request.state.TreeGrants.Grant;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.store.StoreException;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.stream.Collectors;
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
            Executor worker) {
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
                if (conclusion.get().refusal().isEmpty() && !sender.isTrusted() && changesLimits(version)) {
                    conclusion = Optional.of(
                            attempt.refusal("it has other client limits, which only a trusted operator may change"));
                }
                if (isWanted(upload, sender)) {
                    propose(upload, conclusion.get());
                }
                return;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    private boolean changesLimits(long version) throws IOException {
        Optional<SavedZnode> saved = UploadedFile.znodeAt(ZnodePath.CLIENT_LIMITS, new UnchangedUpload(tree, version));
        // As a container or a TTL znode, it would later vanish with the limits.
        boolean isTransient = saved.filter(znode -> znode.stat().owner() != 0).isPresent();
        Bytes data = saved.map(SavedZnode::data).map(Bytes::of).orElse(Bytes.EMPTY);
        return isTransient || !limitsIn(data).equals(limitsIn(tree.data(ZnodePath.CLIENT_LIMITS)));
    }

    private static Set<ClientLimit> limitsIn(Bytes data) {
        return ClientLimit.decode(data.isNull() ? "" : new String(data.array(), StandardCharsets.UTF_8)).stream()
                .filter(limit -> limit.isInForce(System.currentTimeMillis()))
                .collect(Collectors.toSet());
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
            LOG.warn("the backup was not restored: {}", conclusion.refusal());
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
