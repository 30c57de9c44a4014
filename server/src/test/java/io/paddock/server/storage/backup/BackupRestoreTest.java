package io.paddock.server.storage.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.command.Entry;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.machine.StateBuilder;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.session.Owner;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import io.paddock.tree.Znode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves a tree, changes it, uploads the snapshot into it and restores that as format 3 does. */
final class BackupRestoreTest {

    private static final long SESSION = 0x0100000000000001L;
    private static final Owner OWNER = new Owner(1, 1);
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;

    @TempDir
    private Path folder;

    private WriteBehindStore store;
    private CoordinationMachine machine;
    private long index;

    /** A znode with its data. */
    private record Seen(Znode znode, Bytes data) {}

    @BeforeEach
    void fillAndSaveAndUpload() throws Exception {
        store = open("current");
        machine = CoordinationMachine.open(store);
        apply(new Command.CreateSession(Bytes.of(new byte[16]), 10_000));
        create("/app", 0, "parent");
        create("/app/n-", SEQUENTIAL, "first");
        create("/app/n-", SEQUENTIAL, "");
        apply(new Command.Delete("/app/n-0000000000", -1));
        create("/app-2", 0, "");
        create("/app/n-0000000001/deep", 0, "");
        apply(new Command.Create(CreateForm.CONTAINER, "/box", Bytes.NULL, Acl.OPEN.entries(), 4, 0));
        create("/zookeeper/quota/app", 0, "");
        create("/zookeeper/quota/app/zookeeper_limits", 0, "count=9,bytes=-1");
        create("/zookeeper/quota/app/zookeeper_stats", 0, "count=0,bytes=0");
        create("/app/own", EPHEMERAL, "gone");
        apply(new Command.SetAcl(
                "/app",
                List.of(new AclEntry(31, "ip", "127.0.0.1"), Acl.OPEN.entries().get(0)),
                -1));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private WriteBehindStore open(String name) {
        return WriteBehindStore.open(folder.resolve(name), StoreSettings.DEFAULT, cause -> {
            throw new AssertionError(cause);
        });
    }

    private void create(String path, int flags, String data) {
        apply(new Command.Create(
                CreateForm.CREATE, path, Bytes.of(data.getBytes(UTF_8)), Acl.OPEN.entries(), flags, 0));
    }

    private void apply(Command command) {
        apply(new Request(SESSION, OWNER, List.of(new Identity("ip", "127.0.0.1")), command));
    }

    private void apply(Request request) {
        Entry entry = new Entry(1_000 + index, List.of(new Batch(1, 1, index + 1, false, List.of(request))));
        Decision decision = machine.decide(entry, 1, index);
        index++;
        decision.batches()
                .forEach(decided -> decided.steps().forEach(step -> {
                    assertThat(step.outcome().error()).as("%s", request).isEqualTo(ErrorCode.OK);
                    machine.publish(step);
                }));
        machine.finish(decision);
    }

    private static SortedMap<String, Seen> read(WriteBehindStore of) {
        SortedMap<String, Seen> tree = new TreeMap<>();
        try (FrozenTree frozen = of.freeze()) {
            frozen.read("", (path, znode, data) -> {
                tree.put(path, new Seen(znode, data));
                return true;
            });
        }
        return tree;
    }

    /** Returns a file as the shell writes it. */
    private byte[] save() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        TreeRecords records = new TreeRecords();
        try (FrozenTree frozen = store.freeze()) {
            frozen.read("", (path, znode, data) -> {
                records.add(path, znode, data);
                return true;
            });
            BackupWriter writer = new BackupWriter(file, TreePart.description(frozen.position(), "1"));
            writer.add(records.toBytes().array());
            writer.finish();
        }
        return file.toByteArray();
    }

    /** Uploads the file in two parts. */
    private void upload(byte[] file) {
        create("/zookeeper/restore", 0, "");
        List<byte[]> parts = List.of(Arrays.copyOf(file, 100), Arrays.copyOfRange(file, 100, file.length));
        for (int i = 0; i < parts.size(); i++) {
            apply(new Command.Create(
                    CreateForm.CREATE,
                    "/zookeeper/restore/000000000" + i,
                    Bytes.of(parts.get(i)),
                    Acl.OPEN.entries(),
                    0,
                    0));
        }
    }

    private void restore(WriteBehindStore into) throws IOException {
        Position position = machine.position();
        RestoreOfFormat3.build(
                CurrentTree.in(store), position, new StateBuilder(into, position.term(), position.index()));
    }

    @Test
    void theRestoredTreeEqualsTheSavedOneWithoutItsSessions() throws Exception {
        byte[] file = save();
        apply(new Command.CloseSession());
        SortedMap<String, Seen> expected = read(store);
        apply(new Command.CreateSession(Bytes.of(new byte[16]), 10_000));
        apply(new Command.Delete("/app-2", -1));
        Command members = new Command.SetEnsemble(Bytes.of("server.1=here\n".getBytes(UTF_8)));
        apply(new Request(0, new Owner(1, 0), List.of(), members));
        create("/later", 0, "");
        expected.put(ZnodePath.CONFIG, read(store).get(ZnodePath.CONFIG));
        upload(file);

        try (WriteBehindStore next = open("next")) {
            restore(next);
        }

        try (WriteBehindStore next = open("next")) {
            SortedMap<String, Seen> restored = read(next);
            Position position = CoordinationMachine.open(next).position();
            // The parent of the ephemeral lost it in another transaction.
            long lostAt = restored.get("/app").znode().stat().pzxid();
            expected.computeIfPresent("/app", (path, seen) -> {
                Znode znode = seen.znode();
                return new Seen(
                        znode.withStat(znode.stat().withChildren(znode.stat().numChildren(), lostAt)), seen.data());
            });
            assertThat(restored).isEqualTo(expected);
            assertThat(new String(
                            restored.get("/zookeeper/quota/app/zookeeper_stats")
                                    .data()
                                    .array(),
                            UTF_8))
                    .isEqualTo("count=3,bytes=6");
            assertThat(position.zxid()).isEqualTo(machine.lastZxid() + 1).isEqualTo(lostAt);
            assertThat(position.timeMs()).isEqualTo(machine.position().timeMs());
            assertThat(position.znodes()).isEqualTo(restored.size());
            assertThat(position.digest())
                    .isEqualTo(restored.entrySet().stream()
                            .mapToLong(entry -> StateDigest.ofZnode(
                                    entry.getKey(), entry.getValue().znode()))
                            .sum());
        }
    }

    @Test
    void anIncompleteOrDamagedUploadIsRefused() throws Exception {
        byte[] file = save();
        upload(file);

        byte[] other = file.clone();
        other[file.length / 2]++;
        apply(new Command.SetData(
                "/zookeeper/restore/0000000001", Bytes.of(Arrays.copyOfRange(other, 100, file.length)), -1));
        try (WriteBehindStore next = open("damaged")) {
            assertThatThrownBy(() -> restore(next)).isInstanceOf(InvalidBackupException.class);
        }
        apply(new Command.Delete("/zookeeper/restore/0000000001", -1));
        try (WriteBehindStore next = open("short")) {
            assertThatThrownBy(() -> restore(next)).hasMessageContaining("end");
        }
    }
}
