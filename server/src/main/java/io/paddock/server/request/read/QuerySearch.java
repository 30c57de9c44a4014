package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.compact.TextSet;
import io.paddock.compact.Texts;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.Room;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.wire.BodyWriter;
import io.paddock.server.request.wire.Finding;
import io.paddock.server.request.wire.Query;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * One attempt to answer queries from the same state. It continues after a record that is not in memory, so that one load
 * brings as many as possible. Only for the thread that answers the request and holds the publish lock.
 */
final class QuerySearch {

    /** Stands for a finding that lacks a record or memory. It is never sent. */
    private static final Finding INCOMPLETE = new Finding.Failure(ErrorCode.SYSTEM_ERROR);

    private static final Finding NO_NODE = new Finding.Failure(ErrorCode.NO_NODE);
    private static final Finding NO_AUTH = new Finding.Failure(ErrorCode.NO_AUTH);

    private final ReadView view;
    private final List<Identity> identities;
    private final QueryAllowance allowance;
    private final Set<ColdKey> cold = new HashSet<>();

    /** A znode whose children are still to be listed. */
    private record Parent(String path, Znode znode, int level) {}

    QuerySearch(ReadView view, List<Identity> identities, QueryAllowance allowance) {
        this.view = view;
        this.identities = identities;
        this.allowance = allowance;
    }

    /** Returns a finding for each query. They are valid only if the allowance has room and nothing is {@link #missing}. */
    List<Finding> find(List<Query> queries) {
        List<Finding> findings = new ArrayList<>(queries.size());
        allowance.expectZnodes(queries.size(), 0);
        for (int i = 0; i < queries.size() && hasRoom(); i++) {
            findings.add(find(queries.get(i)));
        }
        return findings;
    }

    /** Returns the records that the search did not find in memory. */
    UnloadedRecords missing() {
        return cold.isEmpty() ? UnloadedRecords.NOTHING : UnloadedRecords.of(cold);
    }

    private boolean hasRoom() {
        return allowance.room() == Room.NOW;
    }

    private Finding find(Query query) {
        if (query instanceof Query.Denied) {
            return NO_AUTH;
        }
        String path = ReadPaths.normal(query.path());
        if (query instanceof Query.Stat && path.indexOf('\0') >= 0) {
            return new Finding.Failure(ErrorCode.BAD_ARGUMENTS);
        }
        Optional<Znode> found = znode(path);
        if (found.isEmpty()) {
            return INCOMPLETE;
        }
        Znode znode = found.get();
        if (!znode.exists()) {
            return NO_NODE;
        }
        if (!mayRead(znode)
                || (query instanceof Query.Data data
                        && data.isOnlyForEmpty()
                        && znode.stat().dataLength() > 0)) {
            return NO_AUTH;
        }
        if (query instanceof Query.Children children) {
            return names(path, znode)
                    .map(names -> ReadPaths.shown(path, names, children.access().filterFor(path)))
                    .map(names -> children(children, path, znode, names))
                    .orElse(INCOMPLETE);
        }
        if (query instanceof Query.Descendants descendants) {
            return descendants(new Parent(path, znode, 0), descendants.limit());
        }
        return query instanceof Query.Data
                ? new Finding.Data(data(path, znode), znode.stat())
                : new Finding.Stat(znode.stat());
    }

    private Finding children(Query.Children query, String path, Znode parent, Texts names) {
        if (query.needsOnlyNames()) {
            return new Finding.Children(names, parent.stat(), List.of(), List.of());
        }
        allowance.expectZnodes(names.size(), path.length());
        TextSet listed = new TextSet();
        List<ZnodeStat> stats = new ArrayList<>();
        List<Bytes> data = new ArrayList<>();
        for (String name : names) {
            String childPath = ZnodePath.child(path, name);
            Optional<Znode> child = znode(childPath);
            if (!hasRoom()) {
                return INCOMPLETE;
            }
            if (child.isPresent() && (!mayRead(child.get()) || hidesData(query, childPath, child.get()))) {
                return NO_AUTH;
            }
            if (child.isPresent() && query.filter().accepts(child.get().stat())) {
                listed.add(name);
                if (query.withStats()) {
                    stats.add(child.get().stat());
                }
                if (query.withData()) {
                    data.add(data(childPath, child.get()));
                }
            }
        }
        return new Finding.Children(listed, parent.stat(), stats, data);
    }

    private static boolean hidesData(Query.Children query, String path, Znode child) {
        return query.withData()
                && child.stat().dataLength() > 0
                && query.access().isEnforced()
                && !query.access().reads(path);
    }

    private Finding descendants(Parent top, long limit) {
        TextSet paths = new TextSet();
        Queue<Parent> parents = new ArrayDeque<>(List.of(top));
        // Unloaded znodes may turn out to be unreadable. Each attempt asks for more of them than it knows, so few
        // attempts are enough.
        long unknownLeft = limit;
        while (!parents.isEmpty() && paths.size() < limit) {
            Parent parent = parents.remove();
            for (String name : names(parent.path(), parent.znode()).orElse(Texts.NONE)) {
                if (paths.size() >= limit) {
                    break;
                }
                String path = ZnodePath.child(parent.path(), name);
                Optional<Znode> child = znode(path);
                unknownLeft += child.isPresent() ? 1 : -1;
                // Unloaded znodes may fill the limit before this level is reached.
                boolean isPremature = parent.level() >= QueryAllowance.LEVELS_MAX && !cold.isEmpty();
                if (unknownLeft < 0 || isPremature || !allowance.takeLevel(parent.level() + 1)) {
                    return INCOMPLETE;
                }
                if (child.isPresent() && mayRead(child.get())) {
                    paths.add(path);
                    parents.add(new Parent(path, child.get(), parent.level() + 1));
                }
            }
        }
        return new Finding.Descendants(paths);
    }

    /** Returns nothing if the znode is not in memory, or if the allowance is used up. */
    private Optional<Znode> znode(String path) {
        if (!allowance.takeZnode(path.length())) {
            return Optional.empty();
        }
        Optional<Znode> found = ReadPaths.znode(view, path);
        if (found.isEmpty()) {
            cold.add(new ColdKey(ColdKey.Part.ZNODE, path));
        }
        return found.filter(znode -> allowance.takeAcl(znode.acl()));
    }

    /** Returns nothing if the names are not in memory, or if the allowance is used up. */
    private Optional<Texts> names(String path, Znode parent) {
        if (parent.stat().numChildren() == 0) {
            return Optional.of(Texts.NONE);
        }
        long estimate = (long) parent.stat().numChildren() * ClientReads.CHILD_BYTES;
        if (!allowance.take(estimate)) {
            return Optional.empty();
        }
        Optional<Texts> found = view.children(path);
        if (found.isEmpty()) {
            cold.add(new ColdKey(ColdKey.Part.CHILDREN, path));
        }
        return found.filter(names -> allowance.take(Math.max(0, BodyWriter.bytesOf(names) - estimate)));
    }

    /** Returns a placeholder if the data is not in memory, or if the allowance is used up. */
    private Bytes data(String path, Znode znode) {
        if (!allowance.take(znode.stat().dataLength())) {
            return Bytes.NULL;
        }
        Optional<Bytes> found = view.data(path);
        if (found.isEmpty()) {
            cold.add(new ColdKey(ColdKey.Part.DATA, path));
        }
        return found.orElse(Bytes.NULL);
    }

    private boolean mayRead(Znode znode) {
        return AccessCheck.allows(znode.acl(), Permission.READ, identities);
    }
}
