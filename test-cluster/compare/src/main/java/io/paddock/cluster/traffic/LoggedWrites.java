package io.paddock.cluster.traffic;

import io.paddock.acl.Acl;
import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.wire.Bytes;
import io.paddock.server.storage.zookeeper.ZooKeeperHistory;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Turns the znodes of a snapshot and the transactions of a log into requests. A session that creates an ephemeral does so
 * again; one further session sends all other writes. Failures are {@link UncheckedIOException}s. Owned by one thread.
 */
final class LoggedWrites implements ZooKeeperHistory.Listener {
    private static final String WRITER = "writer";
    private static final String ANY_VERSION = "-1";
    private static final OptionalInt SUCCESS = OptionalInt.of(0);

    private final Pipelines pipelines;
    private final StandIns standIns;
    private final List<Operation> changes = new ArrayList<>();
    private String actor = WRITER;

    /** ZooKeeper goes on while it writes a snapshot, which may therefore have any part of the transactions up to here. */
    private long snapshotEndZxid;

    LoggedWrites(Pipelines pipelines, StandIns standIns) {
        this.pipelines = pipelines;
        this.standIns = standIns;
    }

    @Override
    public void restore(String path, byte[] data, Acl acl, StatPersisted stat) {
        snapshotEndZxid = Math.max(snapshotEndZxid, Math.max(stat.getMzxid(), stat.getPzxid()));
        if (path.equals("/")) {
            changes.add(Operation.of(OperationKind.SET_DATA, "$", word(data), ANY_VERSION));
            setAcl(path, acl, 0);
        } else {
            create(path, data, acl, stat.getEphemeralOwner());
        }
        send(changes, SUCCESS);
    }

    @Override
    public void openSession(long id, int timeoutMs) {
        // It is opened with its first ephemeral.
    }

    @Override
    public void closeSession(long id, long zxid) {
        // The log lists the deletions of its ephemerals, which the servers must find themselves.
        changes.clear();
        unchecked(() -> pipelines.close(standIns.session(id)));
    }

    @Override
    public void create(String path, byte[] data, Acl acl, long owner, int parentCreates, TxnHeader header) {
        create(path, data, acl, owner);
    }

    private void create(String path, byte[] data, Acl acl, long owner) {
        String name = Quoting.belowRoot(path);
        ZnodeOwner.Kind kind = ZnodeOwner.kindOf(owner);
        Operation create = switch (kind) {
            case PERSISTENT -> Operation.of(OperationKind.CREATE2, name, word(data), word(acl), "0");
            case EPHEMERAL -> Operation.of(OperationKind.CREATE2, name, word(data), word(acl), "1");
            case CONTAINER -> Operation.of(OperationKind.CREATE_CONTAINER, name, word(data), word(acl), "4");
            case TTL ->
                Operation.of(
                        OperationKind.CREATE_TTL,
                        name,
                        word(data),
                        word(acl),
                        "5",
                        Long.toString(ZnodeOwner.ttlMs(owner)));
        };
        changes.add(create);
        if (kind == ZnodeOwner.Kind.EPHEMERAL) {
            actor = standIns.session(owner);
        }
    }

    @Override
    public void delete(String path, long zxid) {
        changes.add(Operation.of(OperationKind.DELETE, Quoting.belowRoot(path), ANY_VERSION));
    }

    @Override
    public void setData(String path, byte[] data, int version, TxnHeader header) {
        changes.add(Operation.of(OperationKind.SET_DATA, Quoting.belowRoot(path), word(data), ANY_VERSION));
    }

    @Override
    public void setAcl(String path, Acl acl, int version) {
        changes.add(Operation.of(OperationKind.SET_ACL, Quoting.belowRoot(path), word(acl), ANY_VERSION));
    }

    @Override
    public void endTransaction(long zxid) {
        if (zxid <= snapshotEndZxid) {
            // As a multi, all changes would fail with the one that the snapshot has.
            send(changes, OptionalInt.empty());
        } else {
            send(changes.size() > 1 ? List.of(Operation.multi(OperationKind.MULTI, changes)) : changes, SUCCESS);
        }
    }

    private void send(List<Operation> requests, OptionalInt outcome) {
        for (Operation request : requests) {
            unchecked(() -> pipelines.add(actor, standIns.withoutCredentials(request), outcome));
        }
        changes.clear();
        actor = WRITER;
    }

    private static String word(byte[] data) {
        return Quoting.quote(Optional.ofNullable(data).map(Bytes::copyOf));
    }

    private static String word(Acl acl) {
        return Quoting.list(acl.entries().stream()
                .map(entry ->
                        entry.permissions() + ":" + Quoting.quote(entry.scheme()) + ":" + Quoting.quote(entry.id()))
                .toList());
    }

    private static void unchecked(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException(e));
        }
    }

    @FunctionalInterface
    private interface Action {
        void run() throws IOException, InterruptedException;
    }
}
