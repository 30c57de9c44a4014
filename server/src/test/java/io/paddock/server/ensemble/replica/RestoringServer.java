package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.backupfile.BackupWriter;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.EntryCodec;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.TreePart;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.session.Owner;
import io.paddock.store.FrozenTree;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of one server with the parts that save and restore it, without Raft and clients. */
final class RestoringServer implements AutoCloseable {

    private static final long SESSION = 0x0100000000000001L;
    private static final int PART_BYTES = 20_000;
    private static final List<Identity> SUPER = List.of(new Identity("super", ""));

    /** A znode with its data. */
    record Seen(Znode znode, Bytes data) {}

    private final int id;
    private final Path folder;
    private final StoreSettings settings;
    private final long timeMs;
    private final List<byte[]> log = new ArrayList<>();
    private StateStore store;
    private CoordinationMachine machine;
    private Optional<RestoreDryRun> trial = Optional.empty();
    private int stores;
    private long index;
    private long sequence;

    RestoringServer(Path folder, StoreSettings settings, long timeMs) {
        this(1, folder, settings, timeMs);
    }

    RestoringServer(int id, Path folder, StoreSettings settings, long timeMs) {
        this.id = id;
        this.folder = folder;
        this.settings = settings;
        this.timeMs = timeMs;
        store = open(folder.resolve("store-0"));
        machine = CoordinationMachine.open(store);
        openSession();
    }

    private StateStore open(Path directory) {
        return WriteBehindStore.open(directory, settings, cause -> {
            throw new AssertionError(cause);
        });
    }

    CoordinationMachine machine() {
        return machine;
    }

    void openSession() {
        write(new Command.CreateSession(Bytes.of(new byte[16]), 10_000));
    }

    /** Applies a write of the session, which must succeed. */
    void write(Command command) {
        Request request = new Request(SESSION, new Owner(id, 1), SUPER, command);
        sequence++;
        decide(new Batch(id, 1, sequence, false, List.of(request)));
    }

    /** Returns the encoded entries, by their indexes. */
    List<byte[]> log() {
        return log;
    }

    private void decide(Batch batch) {
        log.add(EntryCodec.encodeEntry(timeMs, List.of(CommandCodec.encodeBatch(batch))));
        Decision decision = machine.decide(new Entry(timeMs, List.of(batch)), 1, index++);
        for (Decision.Step step : decision.batches().get(0).steps()) {
            assertThat(step.outcome().error()).isEqualTo(ErrorCode.OK);
            machine.publish(step);
        }
        machine.finish(decision);
    }

    void create(String path, byte[] data) {
        write(new Command.Create(Command.CreateForm.CREATE, path, Bytes.of(data), Acl.OPEN.entries(), 0, 0));
    }

    /** Applies a {@link ControlRecord} as {@link Replica} does. */
    void apply(byte[] encoded) throws IOException {
        Batch batch = CommandCodec.decodeBatch(encoded);
        Path next = folder.resolve("store-" + ++stores);
        StateRestorer restorer = new StateRestorer(
                folder.resolve("unfinished"),
                this::open,
                (version, target) -> trial.isPresent() ? trial.get().take(version, target) : Optional.empty());
        Optional<ControlRecord.Restore> restore = machine.restoreBefore(batch);
        if (restore.isPresent() && restorer.build(machine, store, restore.get(), next)) {
            store.close();
            store = open(next);
            machine = CoordinationMachine.open(store);
        }
        decide(batch);
    }

    byte[] save() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (FrozenTree tree = store.freeze()) {
            BackupWriter writer = new BackupWriter(file, TreePart.description(tree.position(), "1"));
            TreePart part = TreePart.read(tree, "");
            for (; part.records().length() > 0; part = TreePart.read(tree, part.last())) {
                writer.add(part.records().array());
            }
            writer.finish();
        }
        return file.toByteArray();
    }

    /** Returns the number of the upload. */
    long upload(byte[] file) {
        create(ZnodePath.UPLOAD, new byte[0]);
        for (int from = 0; from < file.length; from += PART_BYTES) {
            byte[] part = Arrays.copyOfRange(file, from, Math.min(file.length, from + PART_BYTES));
            create(ZnodePath.withSuffix(ZnodePath.UPLOAD + "/", from / PART_BYTES), part);
        }
        return UploadedFile.number(CurrentTree.in(store));
    }

    long version() {
        return UploadedFile.version(CurrentTree.in(store));
    }

    /** Runs the trial of the upload, and checks that a refusal leaves no files. */
    DryRunVerdict verify(RestoreDryRun.Limits limits) {
        trial = Optional.of(
                new RestoreDryRun(CurrentTree.in(store), machine::position, trialDirectory(), this::open, limits));
        assertThat(trial().verdictOn(version(), Runnable::run).stage()).isEqualTo(DryRunVerdict.Stage.RUNNING);
        DryRunVerdict verdict = trial().verdictOn(version(), Runnable::run);
        assertThat(Files.exists(trialDirectory())).isEqualTo(verdict.stage() == DryRunVerdict.Stage.PASSED);
        return verdict;
    }

    RestoreDryRun trial() {
        return trial.orElseThrow();
    }

    Path trialDirectory() {
        return folder.resolve("trial");
    }

    StateStore store() {
        return store;
    }

    SortedMap<String, Seen> read() {
        SortedMap<String, Seen> tree = new TreeMap<>();
        try (FrozenTree frozen = store.freeze()) {
            frozen.read("", (path, znode, data) -> {
                tree.put(path, new Seen(znode, data));
                return true;
            });
        }
        return tree;
    }

    @Override
    public void close() {
        store.close();
    }
}
