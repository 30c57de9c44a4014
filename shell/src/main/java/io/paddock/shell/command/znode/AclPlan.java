package io.paddock.shell.command.znode;

import io.paddock.provision.Permissions;
import io.paddock.provision.PlanText;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclChange;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** The znodes whose ACLs an {@link AclEdit} changes. Only for the thread that runs commands. */
final class AclPlan {
    private final AclEdit edit;
    private final List<FetchedZnode> changed = new ArrayList<>();

    /** The new ACL for each old one. Most znodes of a subtree share a few. */
    private final Map<List<ACL>, List<ACL>> results = new HashMap<>();

    /** Fails unless this session may make every change. */
    AclPlan(AclEdit edit, Collection<FetchedZnode> znodes, Permissions permissions)
            throws KeeperException, InterruptedException {
        this.edit = edit;
        for (FetchedZnode znode : znodes) {
            List<ACL> after = after(znode);
            boolean isChanged = !after.equals(znode.acl());
            if ((isChanged || HiddenAcl.isHidden(edit.matches(znode.acl())))
                    && !permissions.allows(znode, ZooDefs.Perms.ADMIN)) {
                throw new ShellFailure(
                        ExitStatus.NOT_AUTHORISED,
                        "This session has no admin permission on " + znode.path()
                                + ": log in with --auth as a user who has it. Nothing was changed");
            }
            if (isChanged && after.isEmpty()) {
                throw ShellFailure.refused(
                        "The ACL of " + znode.path()
                                + " would have no entry left: use 'acl replace', or add another identity first. Nothing was changed");
            }
            if (isChanged) {
                changed.add(znode);
            }
        }
    }

    private List<ACL> after(FetchedZnode znode) {
        return results.computeIfAbsent(znode.acl(), edit::applyTo);
    }

    int size() {
        return changed.size();
    }

    /** Returns the znodes whose ACL only the super user can change afterwards. */
    List<FetchedZnode> frozen() {
        return changed.stream()
                .filter(znode -> hasAdmin(znode.acl()) && !hasAdmin(after(znode)))
                .toList();
    }

    void print(Output output) {
        if (output.isJson()) {
            output.json(Json.object(
                    "changes", Json.array(changed.stream().map(this::json).toList())));
        } else {
            printChanges(output);
            output.line(changed.isEmpty() ? "Nothing to do" : "Plan: " + count(size()) + " to change.");
        }
        List<FetchedZnode> frozen = frozen();
        if (!frozen.isEmpty()) {
            output.remark("Warning: afterwards only the super user can change " + count(frozen.size())
                    + ", such as that of " + frozen.get(0).path());
        }
    }

    private void printChanges(Output output) {
        Map<List<ACL>, List<String>> differences = new HashMap<>();
        List<String> lines = new ArrayList<>();
        for (FetchedZnode znode : changed) {
            lines.add("~ " + znode.path());
            lines.addAll(differences.computeIfAbsent(
                    znode.acl(),
                    before -> Stream.concat(missing("- ", before, after(znode)), missing("+ ", after(znode), before))
                            .toList()));
        }
        ProvisionOptions.print(output, lines);
    }

    private static Stream<String> missing(String sign, List<ACL> entries, List<ACL> in) {
        Set<ACL> present = new HashSet<>(in);
        return entries.stream()
                .filter(entry -> !present.contains(entry))
                .map(entry -> PlanText.INDENT + sign + AclText.text(List.of(entry)));
    }

    private Json json(FetchedZnode znode) {
        return Json.object("path", Json.string(znode.path()))
                .and("before", AclText.json(znode.acl()))
                .and("after", AclText.json(after(znode)));
    }

    private static boolean hasAdmin(List<ACL> acl) {
        return acl.stream().anyMatch(entry -> (entry.getPerms() & ZooDefs.Perms.ADMIN) != 0);
    }

    private static String count(int acls) {
        return acls + (acls == 1 ? " ACL" : " ACLs");
    }

    /**
     * Writes each ACL unless it has changed since it was read. A transaction cannot contain these writes.
     */
    void write(ZooKeeper zooKeeper, Output output) throws KeeperException, InterruptedException {
        int done = 0;
        boolean isStopped = false;
        SubtreeReader reader = new SubtreeReader(zooKeeper, Detail.ACL, path -> true, count -> {});
        try {
            for (List<FetchedZnode> group : Batches.groups(changed)) {
                Map<String, Code> codes = writePart(zooKeeper, reader, group);
                done += Collections.frequency(codes.values(), Code.OK);
                output.progress("Changed " + done + " of " + count(size()));
                check(codes);
            }
        } catch (InterruptedException stopped) {
            // Some replies are still to come, so the report of the interruption has the number.
            isStopped = true;
            throw stopped;
        } finally {
            if (!isStopped) {
                output.remark("Changed " + (done == size() ? "" : done + " of ") + count(size()));
            }
        }
    }

    private Map<String, Code> writePart(ZooKeeper zooKeeper, SubtreeReader reader, List<FetchedZnode> planned)
            throws KeeperException, InterruptedException {
        // While the user has read the plan, a znode may have been created again, with the same version but another ACL.
        Map<String, FetchedZnode> current =
                reader.readEach(planned.stream().map(FetchedZnode::path).toList());
        Map<String, Code> codes = new TreeMap<>();
        List<AclChange> changes = new ArrayList<>();
        for (FetchedZnode znode : planned) {
            FetchedZnode now = current.get(znode.path());
            if (now != null && now.acl().equals(znode.acl())) {
                changes.add(
                        new AclChange(znode.path(), after(znode), znode.stat().getAversion()));
            } else {
                codes.put(znode.path(), now == null ? Code.NONODE : Code.BADVERSION);
            }
        }
        List<Code> outcomes = new ClientTree(zooKeeper).setAcls(changes);
        for (int at = 0; at < changes.size(); at++) {
            codes.put(changes.get(at).path(), outcomes.get(at));
        }
        return codes;
    }

    /** A znode that has been deleted needs no change. */
    private static void check(Map<String, Code> codes) throws KeeperException {
        for (Map.Entry<String, Code> outcome : codes.entrySet()) {
            if (outcome.getValue() == Code.BADVERSION) {
                throw ShellFailure.refused("Another client has changed the ACL of " + outcome.getKey()
                        + " meanwhile: run the command again");
            }
            if (outcome.getValue() != Code.OK && outcome.getValue() != Code.NONODE) {
                throw KeeperException.create(outcome.getValue(), outcome.getKey());
            }
        }
    }
}
