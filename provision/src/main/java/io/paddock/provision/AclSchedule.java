package io.paddock.provision;

import io.paddock.provision.tree.AclChange;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;

/**
 * Checks the permissions for some steps, and decides when each ACL is written. Used by one thread.
 *
 * <p>Transactions cannot change ACLs, so that normally follows them. It precedes them if they need the new ACL, or if
 * it protects their data. Where the new ACL forbids the steps themselves, as that of a read-only parent does, the znode
 * has an additional entry for this session until they are done.
 */
final class AclSchedule {
    private static final int NAMED_MAX = 5;

    private final Permissions permissions;
    private final Map<String, FetchedZnode> existing;

    /** For each znode and permission, the first step that needs it. */
    private final Map<String, Map<Integer, PlanStep>> needs = new LinkedHashMap<>();

    /** For each permission, the existing znodes on which the steps need it and not everybody has it. */
    private final Map<Integer, Set<String>> restricted = new TreeMap<>();

    private final Map<String, List<ACL>> atCreation = new HashMap<>();
    private final Map<String, Integer> versionsAfter = new HashMap<>();
    private final List<AclChange> early = new ArrayList<>();
    private final List<AclChange> late = new ArrayList<>();

    private AclSchedule(Permissions permissions, Map<String, FetchedZnode> existing) {
        this.permissions = permissions;
        this.existing = existing;
    }

    /**
     * Returns the schedule, or fails if the server would reject a step.
     *
     * @param existing the znodes of the steps and their parents, unless the steps create them
     * @param numbered the znodes below which sequence numbers are used up
     * @param isAtOnce whether one request raises a number
     */
    static AclSchedule of(
            Permissions permissions,
            List<PlanStep> steps,
            Map<String, FetchedZnode> existing,
            Set<String> numbered,
            boolean isAtOnce)
            throws KeeperException, InterruptedException {
        AclSchedule schedule = new AclSchedule(permissions, existing);
        steps.forEach(step -> schedule.noteNeeds(step, numbered, isAtOnce));
        schedule.checkEntries(steps);
        for (PlanStep step : steps) {
            if (step.kind() == PlanStep.Kind.CREATE) {
                schedule.addCreation(step);
            } else if (step.kind() == PlanStep.Kind.SET_ACL) {
                schedule.addChange(step);
            }
        }
        for (String path : schedule.needs.keySet()) {
            Optional<PlanStep> denied = schedule.denied(path);
            if (denied.isPresent()) {
                boolean isForNumbers = denied.get().kind() == PlanStep.Kind.SET_SEQUENCE;
                throw refusal(denied.get(), path, isForNumbers ? "; --no-numbers skips this" : "");
            }
        }
        return schedule;
    }

    private void checkEntries(List<PlanStep> steps) throws KeeperException, InterruptedException {
        List<PlanStep> withAcls = steps.stream()
                .filter(step -> step.kind() == PlanStep.Kind.CREATE || step.kind() == PlanStep.Kind.SET_ACL)
                .toList();
        if (!withAcls.isEmpty()) {
            Set<ACL> entries = new LinkedHashSet<>();
            withAcls.forEach(step -> entries.addAll(step.after().acl()));
            String first = withAcls.getFirst().path();
            permissions.checkInGroups(
                    entries, ZnodePaths.innermost(existing.keySet(), first).orElse("/"), first);
        }
    }

    /** Returns a sentence for each permission that the steps need, unless everybody has it. */
    List<String> restrictedNeeds() {
        List<String> sentences = new ArrayList<>();
        restricted.forEach((permission, paths) -> {
            String name = switch (permission) {
                case Perms.CREATE -> "create";
                case Perms.DELETE -> "delete";
                case Perms.WRITE -> "write";
                default -> "admin";
            };
            sentences.add("the apply needs the permission " + name + " on "
                    + String.join(", ", paths.stream().limit(NAMED_MAX).toList())
                    + (paths.size() > NAMED_MAX ? " and " + (paths.size() - NAMED_MAX) + " more" : ""));
        });
        return sentences;
    }

    private void noteIfRestricted(String path, int permission) {
        FetchedZnode znode = existing.get(path);
        if (znode != null && !Permissions.allowsAnyone(znode.acl(), permission)) {
            restricted
                    .computeIfAbsent(permission, absent -> new LinkedHashSet<>())
                    .add(path);
        }
    }

    List<AclChange> early() {
        return early;
    }

    List<AclChange> late() {
        return late;
    }

    /** Returns the version that the ACL of an existing znode has after its changes. */
    int versionAfter(String path) {
        return Objects.requireNonNull(versionsAfter.get(path), path);
    }

    List<ACL> atCreation(PlanStep step) {
        return atCreation.getOrDefault(step.path(), step.after().acl());
    }

    private void noteNeeds(PlanStep step, Set<String> numbered, boolean isAtOnce) {
        switch (step.kind()) {
            case CREATE -> need(ZnodePaths.parent(step.path()), Perms.CREATE, step);
            case DELETE -> need(ZnodePaths.parent(step.path()), Perms.DELETE, step);
            case SET -> need(step.path(), Perms.WRITE, step);
            case SET_ACL, SET_SEQUENCE -> {
                // Their needs depend on the other steps.
            }
        }
        if (numbered.contains(step.path()) && step.after().sequence() > 0) {
            need(step.path(), Perms.CREATE, step);
            if (!isAtOnce) {
                need(step.path(), Perms.DELETE, step);
            }
        }
    }

    private void need(String path, int permission, PlanStep step) {
        noteIfRestricted(path, permission);
        needs.computeIfAbsent(path, absent -> new TreeMap<>()).putIfAbsent(permission, step);
    }

    private int needed(String path) {
        return needs.getOrDefault(path, Map.of()).keySet().stream().reduce(0, (all, one) -> all | one);
    }

    private Optional<PlanStep> denied(String path) throws KeeperException, InterruptedException {
        for (Map.Entry<Integer, PlanStep> need :
                needs.getOrDefault(path, Map.of()).entrySet()) {
            if (!permissions.allows(existing.get(path), need.getKey())) {
                return Optional.of(need.getValue());
            }
        }
        return Optional.empty();
    }

    private void addCreation(PlanStep step) throws KeeperException, InterruptedException {
        String path = step.path();
        List<ACL> acl = step.after().acl();
        String above = ZnodePaths.innermost(existing.keySet(), path).orElse("/");
        requireValid(step, above);
        if (!permissions.wouldAllow(acl, needed(path), above, path)) {
            atCreation.put(
                    path,
                    interim(step)
                            .orElseThrow(
                                    () -> refusal(needs.get(path).get(Perms.CREATE), path, "; log in with --auth")));
            late.add(new AclChange(path, acl, 0));
        }
        needs.remove(path);
    }

    private void addChange(PlanStep step) throws KeeperException, InterruptedException {
        String path = step.path();
        List<ACL> acl = step.after().acl();
        int version = step.before().aclVersion();
        requireValid(step, path);
        noteIfRestricted(path, Perms.ADMIN);
        if (!permissions.allows(existing.get(path), Perms.ADMIN)) {
            throw refusal(step, path, "");
        }
        boolean isProtecting = (needed(path) & Perms.WRITE) != 0 && !Permissions.allowsAnyone(acl, Perms.READ);
        Optional<List<ACL>> first = Optional.empty();
        if (isProtecting || denied(path).isPresent()) {
            first = permissions.isGranted(acl, needed(path)) ? Optional.of(acl) : interim(step);
        }
        if (first.isPresent()) {
            early.add(new AclChange(path, first.get(), version++));
            needs.remove(path);
        }
        if (!first.equals(Optional.of(acl))) {
            late.add(new AclChange(path, acl, version++));
        }
        versionsAfter.put(path, version);
    }

    /** A session without a login can only name everybody, which it does not do if that could disclose data. */
    private Optional<List<ACL>> interim(PlanStep step) throws KeeperException, InterruptedException {
        boolean isPublic = Permissions.allowsAnyone(step.after().acl(), Perms.READ)
                || Permissions.allowsAnyone(step.before().acl(), Perms.ADMIN);
        if (!isPublic && !permissions.hasLogin()) {
            return Optional.empty();
        }
        List<ACL> acl = new ArrayList<>(step.after().acl());
        acl.add(new ACL(
                needed(step.path()) | Perms.ADMIN,
                permissions.hasLogin() ? ZooDefs.Ids.AUTH_IDS : ZooDefs.Ids.ANYONE_ID_UNSAFE));
        return Optional.of(acl);
    }

    private void requireValid(PlanStep step, String existingPath) throws KeeperException, InterruptedException {
        if (!permissions.isValid(step.after().acl(), existingPath, step.path())) {
            throw KeeperException.create(KeeperException.Code.INVALIDACL, step.path());
        }
    }

    private static ShellFailure refusal(PlanStep step, String path, String advice) {
        return new ShellFailure(
                ExitStatus.NOT_AUTHORISED,
                "No permission to "
                        + step.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + step.path()
                        + ": the ACL of " + path + " does not allow it" + advice);
    }
}
