package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Permission;
import io.paddock.outcome.Change;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.tree.Znode;
import io.paddock.watch.WatchKind;
import io.paddock.watch.WatchTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restores the watches of a client after a reconnect (ZooKeeper 3.9.7, opcodes 101 and 105). If a znode has changed
 * since, the client gets the event at once, otherwise the watch is registered. A client may have very many watches, so
 * this works in portions, each under one hold of the publish lock.
 *
 * <p>The caller holds the publish lock.
 */
public final class WatchCatchUp {

    /** The number of watches in a portion, after which others have their turn. */
    static final int PORTION = 250;

    /** The zxid of events that the client has missed. */
    private static final long NO_ZXID = -1;

    /** The meaning of a list of paths. */
    private enum Wish {
        DATA,
        CREATION,
        CHILDREN,
        PERSISTENT,
        RECURSIVE
    }

    private final PendingRequest request;
    private final long relativeZxid;
    private final List<List<String>> paths;
    private final WatchTable<ConnectedClient> watches;
    private final ConnectedClient client;
    private int wish;
    private int next;

    /** Starts with the watches in {@code request}. */
    WatchCatchUp(PendingRequest request, WatchTable<ConnectedClient> watches, ConnectedClient client) {
        this.request = request;
        this.watches = watches;
        this.client = client;
        Call.SetWatches call = (Call.SetWatches) request.call();
        this.relativeZxid = call.relativeZxid();
        this.paths = List.of(call.data(), call.exist(), call.child(), call.persistent(), call.recursive());
        skipEmpty();
    }

    /** Returns the request that restores the one-shot watches of a client which a change is about to use up, if any. */
    public static Optional<Call.SetWatches> forMissed(
            Change change, WatchTable<ConnectedClient> watches, ConnectedClient client) {
        Change.Kind kind = change.kind();
        boolean hasData =
                kind != Change.Kind.CHILDREN_CHANGED && watches.contains(change.path(), WatchKind.DATA, client);
        boolean hasChildren = (kind == Change.Kind.CHILDREN_CHANGED || kind == Change.Kind.DELETED)
                && watches.contains(change.path(), WatchKind.CHILDREN, client);
        if (!hasData && !hasChildren) {
            return Optional.empty();
        }
        List<String> path = List.of(change.path());
        List<String> none = List.of();
        return Optional.of(new Call.SetWatches(
                change.zxid() - 1,
                hasData && kind != Change.Kind.CREATED ? path : none,
                hasData && kind == Change.Kind.CREATED ? path : none,
                hasChildren ? path : none,
                none,
                none,
                false));
    }

    /** Returns whether this belongs to the request. */
    boolean isOf(PendingRequest other) {
        return request == other;
    }

    /** Returns whether all watches are restored. */
    boolean isDone() {
        return wish == paths.size();
    }

    /** Restores the next portion. Returns what is not in memory; then nothing was done. */
    Set<ColdKey> proceed(ReadView view) {
        List<String> all = paths.get(wish);
        List<String> portion = all.subList(next, Math.min(all.size(), next + PORTION));
        Wish wanted = Wish.values()[wish];
        // The cache may evict a znode at any time, so each is looked up only once.
        List<Znode> znodes = new ArrayList<>(portion.size());
        Set<ColdKey> cold = new HashSet<>();
        for (String path : portion) {
            znodeFor(wanted, path, view)
                    .ifPresentOrElse(znodes::add, () -> cold.add(new ColdKey(ColdKey.Part.ZNODE, path)));
        }
        if (cold.isEmpty()) {
            for (int i = 0; i < portion.size(); i++) {
                set(wanted, portion.get(i), znodes.get(i));
            }
            next += portion.size();
            skipEmpty();
        }
        return cold;
    }

    private void skipEmpty() {
        while (!isDone() && next == paths.get(wish).size()) {
            wish++;
            next = 0;
        }
    }

    /** Returns nothing if the znode is not in memory. Persistent watches do not depend on it. */
    private static Optional<Znode> znodeFor(Wish wanted, String path, ReadView view) {
        return wanted == Wish.PERSISTENT || wanted == Wish.RECURSIVE
                ? Optional.of(Znode.ABSENT)
                : ReadPaths.znode(view, path);
    }

    private void set(Wish wanted, String path, Znode znode) {
        switch (wanted) {
            case DATA -> {
                if (!znode.exists()) {
                    addEvent(Change.Kind.DELETED, path);
                } else if (znode.stat().mzxid() > relativeZxid) {
                    addEventIfReadable(Change.Kind.DATA_CHANGED, path, znode);
                } else {
                    watches.add(path, WatchKind.DATA, client);
                }
            }
            case CREATION -> {
                if (znode.exists()) {
                    addEventIfReadable(Change.Kind.CREATED, path, znode);
                } else {
                    watches.add(path, WatchKind.DATA, client);
                }
            }
            case CHILDREN -> {
                if (!znode.exists()) {
                    addEvent(Change.Kind.DELETED, path);
                } else if (znode.stat().pzxid() > relativeZxid) {
                    addEventIfReadable(Change.Kind.CHILDREN_CHANGED, path, znode);
                } else {
                    watches.add(path, WatchKind.CHILDREN, client);
                }
            }
            case PERSISTENT -> watches.add(path, WatchKind.PERSISTENT, client);
            case RECURSIVE -> watches.add(path, WatchKind.PERSISTENT_RECURSIVE, client);
        }
    }

    /** The watch is used up in either case, as by a change while the client is connected. */
    private void addEventIfReadable(Change.Kind kind, String path, Znode znode) {
        if (AccessCheck.allows(znode.acl(), Permission.READ, request.identities())) {
            addEvent(kind, path);
        }
    }

    private void addEvent(Change.Kind kind, String path) {
        client.sendFrame(ReplyWriter.event(kind, path, NO_ZXID));
    }
}
