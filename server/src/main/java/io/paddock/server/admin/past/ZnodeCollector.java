package io.paddock.server.admin.past;

import io.paddock.acl.Acl;
import io.paddock.acl.AclFixup;
import io.paddock.command.Command;
import io.paddock.machine.Decision;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.path.ZnodePath;
import io.paddock.server.ensemble.replica.LogReplayer;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.store.StateStore;
import io.paddock.tree.Znode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Collects znodes as of a moment, and the sequence numbers of those that are deleted later. */
final class ZnodeCollector implements Collector {
    private final PastQuery query;
    private final LogReplayer replica;
    private final Viewer viewer;
    private final Consumer<PastRecord> result;
    private final boolean wantsNumbers;
    private OptionalLong reachedZxid = OptionalLong.empty();
    private boolean isBeforeFirstStep;
    private long reachedMs;

    ZnodeCollector(PastQuery query, LogReplayer replica, Viewer viewer, Consumer<PastRecord> result) {
        this.query = query;
        this.replica = replica;
        this.viewer = viewer;
        this.result = result;
        this.wantsNumbers = query.kind() == PastQuery.Kind.NUMBERS || query.kind() == PastQuery.Kind.RESTORE;
        this.isBeforeFirstStep = replica.position().index() < 0;
        this.reachedMs = replica.position().timeMs();
    }

    @Override
    public void beforeStep(Decision.Step step, long timeMs) {
        if (query.at().includes(step.outcome().zxid(), timeMs)) {
            isBeforeFirstStep = false;
            reachedMs = step.outcome().zxid() > replica.zxid() ? timeMs : reachedMs;
            return;
        }
        reach(timeMs);
        if (step.outcome().error() != ErrorCode.OK) {
            return;
        }
        // As in the change feed, protecting a znode also protects its earlier data.
        if (step.request().command() instanceof Command.SetAcl set && isShown(set.path())) {
            viewer.require(AclFixup.fixUp(set.acl(), step.request().identities()));
        }
        if (wantsNumbers) {
            addNumbers(step.request().command(), step.outcome().changes());
        }
    }

    private boolean isShown(String path) {
        return switch (query.kind()) {
            case ZNODE, CHILDREN -> path.equals(query.path());
            case TREE, RESTORE -> isInTree(path) || isMarkerAbove(path);
            case PATHS, NUMBERS, LOG -> ZnodePath.isWithin(path, query.path());
        };
    }

    /** No copy of the whole tree has the system's own znodes. */
    private boolean isInTree(String path) {
        return ZnodePath.isWithin(path, query.path())
                && !(ZnodePath.isRoot(query.path()) && ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER));
    }

    private boolean isMarkerAbove(String path) {
        return ZnodePath.nameOf(path).equals(PastQuery.MARKER)
                && ZnodePath.isWithin(query.path(), ZnodePath.parentOf(path));
    }

    /** The transaction that deletes a znode may use up some of its numbers first. */
    private void addNumbers(Command command, List<Change> changes) {
        Map<String, Integer> created = new HashMap<>();
        for (Command part : command instanceof Command.Multi multi ? multi.parts() : List.<Command>of()) {
            if (part instanceof Command.RaiseSequence raise) {
                int skipped = raise.next()
                        - replica.store().znode(raise.path()).stat().childCreates();
                created.merge(raise.path(), Math.max(0, skipped), Math::max);
            }
        }
        for (Change change : changes) {
            if (change.kind() == Change.Kind.CREATED && isInTree(change.path())) {
                created.merge(ZnodePath.parentOf(change.path()), 1, Integer::sum);
            } else if (change.kind() == Change.Kind.DELETED && isInTree(change.path())) {
                addNumber(change.path(), change.readers(), created.getOrDefault(change.path(), 0));
            }
        }
    }

    private void addNumber(String path, Acl acl, int more) {
        int next = replica.store().znode(path).stat().childCreates() + more;
        if (next > 0) {
            viewer.require(acl);
            result.accept(new PastRecord.Sequence(path, next));
        }
    }

    @Override
    public void beforeRestore(long zxid, long timeMs) {
        if (query.at().includes(zxid, timeMs)) {
            reachedMs = timeMs;
            return;
        }
        reach(timeMs);
        if (wantsNumbers) {
            Consumer<String> replaced =
                    path -> addNumber(path, replica.store().znode(path).acl(), 0);
            replaced.accept(query.path());
            forEachInTree(replaced);
        }
    }

    private void forEachInTree(Consumer<String> taker) {
        replica.store().forEachDescendant(query.path(), path -> {
            if (isInTree(path)) {
                taker.accept(path);
            }
        });
    }

    /** @param nextMs the time of the next transaction */
    private void reach(long nextMs) {
        if (reachedZxid.isEmpty()) {
            if (query.kind().hasZnodes()) {
                viewer.requireReach(
                        query.at().kind() == Moment.Kind.TIME ? query.at().value() : nextMs);
            }
            reachedZxid = OptionalLong.of(replica.zxid());
            if (query.kind().hasZnodes() && replica.store().znode(query.path()).exists()) {
                addZnode(query.path());
                addRelatives(replica.store());
            }
        }
    }

    private void addRelatives(StateStore store) {
        switch (query.kind()) {
            case CHILDREN ->
                store.forEachChild(query.path(), name -> {
                    result.accept(new PastRecord.Listed(ZnodePath.child(query.path(), name)));
                    return true;
                });
            case PATHS ->
                store.forEachDescendant(query.path(), path -> {
                    if (!ZnodePath.isWithin(path, ZnodePath.RULES)) {
                        viewer.require(store.znode(ZnodePath.parentOf(path)).acl());
                        result.accept(new PastRecord.Listed(path));
                    }
                });
            case TREE, RESTORE -> {
                forEachInTree(this::addZnode);
                for (String below = query.path(); !ZnodePath.isRoot(below); below = ZnodePath.parentOf(below)) {
                    String marker = ZnodePath.child(ZnodePath.parentOf(below), PastQuery.MARKER);
                    if (store.znode(marker).exists()
                            && viewer.sees(store.znode(marker).acl())) {
                        addZnode(marker);
                    }
                }
            }
            case ZNODE, NUMBERS, LOG -> {}
        }
    }

    private void addZnode(String path) {
        Znode znode = replica.store().znode(path);
        viewer.require(znode.acl());
        result.accept(new PastRecord.Found(
                TreeRecords.saved(path, znode, replica.store().data(path)),
                znode.stat().numChildren()));
    }

    @Override
    public boolean isComplete() {
        return reachedZxid.isPresent() && !wantsNumbers && viewer.seesEverything();
    }

    @Override
    public Replay.Summary finish() {
        reach(Long.MAX_VALUE);
        // Another ensemble may have used more numbers after its backup.
        boolean isUnknown = query.kind() == PastQuery.Kind.NUMBERS && isBeforeFirstStep;
        String remark = isUnknown ? "this ensemble began after " + query.at() : "";
        return new Replay.Summary(
                reachedZxid.orElseThrow(),
                query.at().kind() == Moment.Kind.TIME ? query.at().value() : reachedMs,
                remark);
    }
}
