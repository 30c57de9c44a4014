package io.paddock.server.admin.operations;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.server.admin.operations.Sender.Rights;
import io.paddock.server.config.OperatorSettings;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.state.TreeGrants;
import io.paddock.server.request.state.TreeGrants.Grant;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.store.FrozenTree;
import io.paddock.store.StateStore;
import io.paddock.store.StoreException;
import io.paddock.tree.Znode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who is an operator, for every way into the server: the super user and the identities in {@code
 * paddock.operators}. Without that setting, a client with all permissions on every znode outside {@code /zookeeper} is
 * one too, because it could do the same with ordinary requests. That is not true of the past and of limits, so it is not
 * {@linkplain Sender#isTrusted trusted}. The address of a client earns it
 * nothing, because the clients of a tunnel or a sidecar look local too.
 *
 * <p>Thread-safe. That last check scans a frozen tree in a thread of its own, so no other client waits for it. The
 * fields that change belong to that thread.
 */
public final class OperatorRights {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorRights.class);
    /** The apply thread checks each new ACL against each of these. */
    private static final int PASSED_MAX = 4;
    /** The store cannot close during the scan of a portion. */
    private static final int PORTION_ZNODES = 10_000;

    private static final int WAIT_TIMEOUT_S = 2;

    private final OperatorSettings settings;
    private final AccessControl rules;
    private final PublishedState state;
    private final Executor scans;
    /** The identities whose last scan has passed, the oldest first. A client with further ones passes too. */
    private final Map<List<Identity>, Grant> passed = new LinkedHashMap<>();
    /** The znode at which the last scan has failed. It refuses most strangers without a scan. */
    private Optional<String> lastRefusing = Optional.empty();

    /** @param scans has one thread */
    public OperatorRights(OperatorSettings settings, PublishedState state, AccessControl rules, Executor scans) {
        this.rules = rules;
        this.settings = settings;
        this.state = state;
        this.scans = scans;
    }

    /** Determines the rights of a client. Does not block; {@code then} may run at once or in another thread. */
    public void check(List<Identity> identities, Consumer<Sender> then) {
        Rights named = byConfiguration(identities);
        if (named != Rights.NONE
                || !settings.listed().isEmpty()
                || !rules.of(identities).mayBeOperator()) {
            then.accept(Sender.of(identities, named));
        } else {
            scans.execute(() -> then.accept(byAcls(identities)));
        }
    }

    /** Returns whether a client is a trusted operator, without a session. Returns false while a scan takes more than two seconds. */
    public boolean isTrusted(List<Identity> identities) {
        CompletableFuture<Boolean> found = new CompletableFuture<>();
        check(identities, sender -> found.complete(sender.isTrusted()));
        return found.completeOnTimeout(false, WAIT_TIMEOUT_S, TimeUnit.SECONDS).join();
    }

    /** Describes the operators of this server in a sentence. */
    public String describe() {
        String byAcls = settings.describe();
        return settings.listed().isEmpty() && rules.isOn()
                ? byAcls + " Access rules must grant such a client all of /."
                : byAcls;
    }

    private Rights byConfiguration(List<Identity> identities) {
        if (identities.stream().anyMatch(AccessPolicy::isSuper)) {
            return Rights.SUPER;
        }
        // The shell presents this identity unasked, so it must open no ACL.
        List<Identity> chosen = identities.stream()
                .filter(identity -> !identity.equals(AccessPolicy.DATA_READER))
                .toList();
        return rules.isOperator(chosen) ? Rights.LISTED : Rights.NONE;
    }

    private Sender byAcls(List<Identity> identities) {
        passed.values().removeIf(grant -> !grant.isCurrent());
        Optional<Grant> grant = passed.entrySet().stream()
                .filter(earlier -> identities.containsAll(earlier.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> scan(identities));
        if (grant.isEmpty()) {
            return Sender.of(identities, Rights.NONE);
        }
        return new Sender(identities, Rights.ACLS, grant);
    }

    /** If the tree is open to everybody, the result holds for all clients, so that their number does not matter. */
    private Optional<Grant> scan(List<Identity> identities) {
        try {
            if (isRefusedAgain(identities)) {
                return Optional.empty();
            }
            Optional<Grant> ofAll = isRefusedAgain(List.of()) ? Optional.empty() : scanFor(List.of());
            return ofAll.isPresent() || isRefusedAgain(identities) ? ofAll : scanFor(identities);
        } catch (StoreException failed) {
            LOG.warn(
                    "cannot check the permissions of an operator, so its request is refused: {}"
                            + "; try again, or authenticate as the super user or a listed operator",
                    failed.getMessage());
            return Optional.empty();
        }
    }

    private Optional<Grant> scanFor(List<Identity> identities) {
        Grant grant = state.grants().open(identities);
        boolean hasPassed = false;
        try {
            hasPassed = state.read(store -> permitsEverywhere(store, identities)) && grant.isCurrent();
        } finally {
            if (hasPassed) {
                remember(identities, grant);
            } else {
                grant.close();
            }
        }
        return hasPassed ? Optional.of(grant) : Optional.empty();
    }

    private boolean isRefusedAgain(List<Identity> identities) {
        Znode znode = lastRefusing.map(state::znode).orElse(Znode.ABSENT);
        return znode.exists() && !AccessCheck.allowsEverything(znode.acl(), identities);
    }

    private boolean permitsEverywhere(StateStore store, List<Identity> identities) {
        Scan scan = new Scan(identities);
        try (FrozenTree tree = store.freeze()) {
            do {
                scan.znodes = 0;
                tree.readAcls(scan.last, scan);
            } while (scan.isPermitted && scan.znodes > 0);
        }
        if (!scan.isPermitted) {
            lastRefusing = Optional.of(scan.last);
        }
        return scan.isPermitted;
    }

    private void remember(List<Identity> identities, Grant grant) {
        if (passed.size() == PASSED_MAX) {
            passed.remove(passed.keySet().iterator().next()).close();
        }
        passed.put(identities, grant);
    }

    /** Takes znodes until one refuses the client, or a portion is complete. */
    private static final class Scan implements FrozenTree.AclTaker {
        private final List<Identity> identities;
        private String last = "";
        private int znodes;
        private boolean isPermitted = true;

        Scan(List<Identity> identities) {
            this.identities = identities;
        }

        @Override
        public boolean take(String path, Acl acl) {
            last = path;
            znodes++;
            isPermitted = TreeGrants.permits(path, acl, identities);
            return isPermitted && znodes < PORTION_ZNODES;
        }
    }
}
