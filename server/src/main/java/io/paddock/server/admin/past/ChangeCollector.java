package io.paddock.server.admin.past;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.machine.Decision;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.path.ZnodePath;
import io.paddock.server.ensemble.replica.LogReplayer;
import io.paddock.server.request.audit.AuditLine;
import io.paddock.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** Collects the changes of a subtree between two moments, with their authors. */
final class ChangeCollector implements Collector {
    /** The limit for the paths of the newest changes, which wait in memory. */
    private static final int NEWEST_CHARS_MAX = 1 << 20;

    private final PastQuery query;
    private final LogReplayer replica;
    private final Viewer viewer;
    private final Consumer<PastRecord> result;
    private final Deque<PastRecord> newest = new ArrayDeque<>();
    private long newestChars;
    private boolean hasHidden;
    private boolean hasExpired;
    private boolean isComplete;

    ChangeCollector(PastQuery query, LogReplayer replica, Viewer viewer, Consumer<PastRecord> result) {
        this.query = query;
        this.replica = replica;
        this.viewer = viewer;
        this.result = result;
    }

    @Override
    public void beforeStep(Decision.Step step, long timeMs) {
        Outcome outcome = step.outcome();
        if (!enters(outcome.zxid(), timeMs) || outcome.error() != ErrorCode.OK) {
            return;
        }
        List<Change> changes = changesOf(step);
        if (changes.isEmpty()) {
            return;
        }
        if (!viewer.seesEverything() && !changes.stream().allMatch(this::isVisible)) {
            hasHidden = true;
            return;
        }
        List<Identity> identities = step.request().identities();
        String user = AuditLine.excerpt(AuditLine.users(identities.stream()
                .filter(identity -> !identity.scheme().equals(AclScheme.IP))
                .toList()));
        String address = AuditLine.address(identities);
        long session = outcome.closed() == 0 ? step.request().sessionId() : outcome.closed();
        for (Change change : changes) {
            add(new PastRecord.Changed(
                    change.path(),
                    timeMs,
                    outcome.zxid(),
                    operation(step.request().command(), change),
                    session,
                    user,
                    address));
        }
    }

    private boolean enters(long zxid, long timeMs) {
        isComplete = !query.until().includes(zxid, timeMs);
        boolean isWanted = !isComplete && !query.at().includes(zxid, timeMs);
        hasExpired |= isWanted && timeMs < viewer.horizonMs();
        return isWanted && timeMs >= viewer.horizonMs();
    }

    /** A new ACL triggers no watch, so the outcome does not list it. */
    private List<Change> changesOf(Decision.Step step) {
        List<Change> all = step.request().command() instanceof Command.SetAcl set
                ? List.of(new Change(
                        Change.Kind.DATA_CHANGED,
                        set.path(),
                        step.outcome().zxid(),
                        replica.store().znode(set.path()).acl()))
                : step.outcome().changes();
        List<Change> wanted = new ArrayList<>();
        for (Change change : all) {
            if (change.kind() != Change.Kind.CHILDREN_CHANGED && ZnodePath.isWithin(change.path(), query.path())) {
                wanted.add(change);
            }
        }
        return wanted;
    }

    /** The viewer must have been able to find the znode by listing. A parent that is still missing has a change of its own. */
    private boolean isVisible(Change change) {
        if (ZnodePath.isWithin(change.path(), ZnodePath.RULES)) {
            // Every trusted operator may list the tenants, and a change shows no data.
            return true;
        }
        for (String path = change.path(); !path.equals(query.path()); path = ZnodePath.parentOf(path)) {
            Znode parent = replica.store().znode(ZnodePath.parentOf(path));
            if (parent.exists() && !viewer.sees(parent.acl())) {
                return false;
            }
        }
        return viewer.sees(change.readers());
    }

    private static String operation(Command command, Change change) {
        return switch (command.kind()) {
            case SET_ACL -> "setAcl";
            case CLOSE_SESSION -> "delete:closed";
            case EXPIRE_SESSION -> "delete:expired";
            case REMOVE_UNUSED -> "delete:unused";
            default ->
                switch (change.kind()) {
                    case CREATED -> "create";
                    case DELETED -> "delete";
                    case DATA_CHANGED, CHILDREN_CHANGED -> "set";
                };
        };
    }

    @Override
    public void beforeRestore(long zxid, long timeMs) {
        if (enters(zxid, timeMs)) {
            add(new PastRecord.Changed(query.path(), timeMs, zxid, "restore", 0, "", ""));
        }
    }

    private void add(PastRecord.Changed change) {
        if (!query.filter().selects(change)) {
            return;
        }
        if (query.last() == 0) {
            result.accept(change);
            return;
        }
        newest.add(change);
        newestChars += change.path().length();
        while (newest.size() > query.last() || (newest.size() > 1 && newestChars > NEWEST_CHARS_MAX)) {
            newestChars -= newest.remove().path().length();
        }
    }

    @Override
    public boolean isComplete() {
        return isComplete;
    }

    @Override
    public Replay.Summary finish() {
        newest.forEach(result);
        StringJoiner remark = new StringJoiner("; ");
        if (hasExpired) {
            remark.add(viewer.reach());
        }
        if (hasHidden) {
            remark.add("ACLs hide some changes from you");
        }
        return new Replay.Summary(replica.zxid(), 0, remark.toString());
    }
}
