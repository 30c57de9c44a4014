package io.paddock.server.storage.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.command.ByteWriter;
import io.paddock.server.storage.changes.TreeChange.Kind;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChangeLogTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final Path GOLDEN = Path.of("src/test/resources/golden/changes-1.txt");
    private static final int BYTES_MAX = 1 << 20;
    private static final Acl PRIVATE = new Acl(List.of(
            new AclEntry(Permission.READ, "digest", "me:hash"), new AclEntry(Permission.ALL, "ip", "10.0.0.0/8")));
    private static final List<TreeChange> SAMPLES = List.of(
            new TreeChange(
                    Kind.CREATED, Cursor.after(0x1_0000_0002L), "/a", Acl.OPEN, 1_700_000_000_000L, 0, -7, bytes("x")),
            new TreeChange(Kind.CHANGED, new Cursor(0x1_0000_0003L, 1), "/ż木", PRIVATE, 8, 300, 0, Bytes.NULL),
            new TreeChange(Kind.DELETED, new Cursor(0x1_0000_0003L, 2), "/", PRIVATE, 8, 0, 0, Bytes.NULL),
            new TreeChange(Kind.ACL_CHANGED, Cursor.after(0x1_0000_0004L), "/a", Acl.OPEN, -1, -1, 0, Bytes.EMPTY));

    @TempDir
    Path folder;

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theBytesAreThoseOfVersionOne() throws IOException {
        Mark start = new Mark(6, 0x1122_3344_5566_7788L, Cursor.after(0x1_0000_0001L));
        ByteWriter changes = new ByteWriter(0);
        SAMPLES.forEach(change -> ChangeCodec.write(change, changes));
        try (ChangeLog log = ChangeLog.open(folder, BYTES_MAX, BYTES_MAX)) {
            log.restart(start);
            log.append(new Block(start.cursor(), new Mark(7, 9, Cursor.after(0x1_0000_0004L)), changes.toBytes()));
        }
        Path file = files().get(0);
        List<String> written =
                List.of(file.getFileName().toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.write(GOLDEN, written);
        }

        assertThat(written).isEqualTo(Files.readAllLines(GOLDEN));
        List<TreeChange> read = new ArrayList<>();
        ChangeCodec.read(changes.toBytes(), read::add);
        assertThat(read).isEqualTo(SAMPLES);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    @Test
    void aFileOfAnotherFormatIsReplaced() throws IOException {
        Files.writeString(folder.resolve("0000000000000001.changes"), "PaddockChanges2\n" + "x".repeat(100));

        try (ChangeLog log = ChangeLog.open(folder, BYTES_MAX, BYTES_MAX)) {
            assertThat(files()).isEmpty();
            log.restart(new Mark(0, 0, Cursor.after(0)));
            assertThat(new LogScan(log, Cursor.after(7)).cursor()).isEqualTo(Cursor.after(0));
        } catch (LostChangesException unexpected) {
            throw new AssertionError(unexpected);
        }
    }

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + 20);
    }

    /** Against a list in memory. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noChangeIsMissingOrDoubledAfterCrashesAtAnyPoint(long seed) throws Exception {
        try (Trial trial = new Trial(new Random(seed))) {
            for (int i = 0; i < 300; i++) {
                trial.act();
            }
            trial.check();
        }
    }

    /** A log entry. */
    private record Entry(Mark before, Mark after, List<TreeChange> changes) {}

    private final class Trial implements AutoCloseable {
        private final Random random;
        private final List<Entry> history = new ArrayList<>();
        private ChangeLog log;
        private BlockWriter writer;
        private Mark applied = new Mark(-1, 5, Cursor.after(0));
        /** All changes after this place must be recorded. */
        private Cursor begin = applied.cursor();

        Trial(Random random) throws IOException {
            this.random = random;
            open();
            add(new Entry(applied, applied, List.of()));
        }

        private void open() throws IOException {
            log = ChangeLog.open(folder, BYTES_MAX, BYTES_MAX);
            writer = new BlockWriter(log);
        }

        private void add(Entry entry) throws IOException {
            writer.add(entry.before(), entry.after(), entry.changes());
        }

        void act() throws Exception {
            int choice = random.nextInt(100);
            if (choice < 70) {
                apply();
            } else if (choice < 90) {
                writer.write();
            } else if (choice < 94) {
                check();
            } else if (choice < 97) {
                crash(false);
            } else if (choice < 98) {
                crash(true);
            } else if (choice < 99) {
                skipEntries();
            } else {
                replaceState();
            }
        }

        private void apply() throws IOException {
            Entry entry = next();
            history.add(entry);
            applied = entry.after();
            add(entry);
        }

        private Entry next() {
            long zxid = applied.cursor().zxid();
            List<TreeChange> changes = new ArrayList<>();
            for (int transaction = random.nextInt(4); transaction > 0; transaction--) {
                zxid += 1 + random.nextInt(3);
                int steps = random.nextInt(10) == 0 ? random.nextInt(300) : random.nextInt(3);
                for (int step = 1; step <= steps; step++) {
                    Cursor at = steps == 1 ? Cursor.after(zxid) : new Cursor(zxid, step);
                    Bytes data = Bytes.of(new byte[random.nextInt(1000)]);
                    changes.add(new TreeChange(Kind.CHANGED, at, "/a", Acl.OPEN, 1, step, 0, data));
                }
            }
            Mark after = new Mark(applied.index() + 1 + random.nextInt(2), random.nextLong(), Cursor.after(zxid));
            return new Entry(applied, after, changes);
        }

        /** The machine loses the end of the last file. The process loses only what was not written. */
        private void crash(boolean isOfMachine) throws IOException {
            log.close();
            if (isOfMachine) {
                List<Path> files = files();
                damage(files.get(files.size() - 1));
            }
            open();
            // The server opens its state as of an earlier entry, and applies the later ones again. After a crash of the
            // process, that entry was recorded.
            int first = Math.max(0, history.size() - random.nextInt(10));
            while (!isOfMachine && stateBefore(first).index() > log.end().index()) {
                first--;
            }
            Mark state = stateBefore(first);
            if (state.index() > log.end().index()) {
                begin = state.cursor();
            }
            add(new Entry(state, state, List.of()));
            for (Entry entry : history.subList(first, history.size())) {
                add(entry);
            }
        }

        private Mark stateBefore(int entry) {
            return entry < history.size() ? history.get(entry).before() : applied;
        }

        private void damage(Path file) throws IOException {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                long size = channel.size();
                long kept = size - random.nextInt((int) Math.min(size, 5000));
                channel.truncate(kept);
                if (random.nextBoolean()) {
                    byte[] garbage = new byte[random.nextInt(3000)];
                    random.nextBytes(garbage);
                    channel.write(ByteBuffer.wrap(garbage), kept);
                }
            }
        }

        private void skipEntries() throws IOException {
            Entry skipped = next();
            history.add(skipped);
            applied = skipped.after();
            begin = applied.cursor();
            apply();
        }

        /** As when an operator restores a snapshot: the same entry, another state. */
        private void replaceState() throws IOException {
            Mark other = new Mark(applied.index(), random.nextLong(), applied.cursor());
            history.clear();
            add(new Entry(other, other, List.of()));
            applied = log.end();
            // A reader that has everything until now must notice.
            begin = new Cursor(other.cursor().zxid() + 1, 0);
        }

        void check() throws Exception {
            writer.write();
            assertThat(log.end()).isEqualTo(applied);
            assertThat(log.bytes()).isLessThan(BYTES_MAX + (200 << 10));
            if (begin.isBefore(log.begin())) {
                assertThat(log.bytes()).as("nothing is deleted early").isGreaterThan(BYTES_MAX / 2);
                begin = log.begin();
            }
            assertThat(log.begin()).isEqualTo(begin);
            List<TreeChange> expected = history.stream()
                    .flatMap(entry -> entry.changes().stream())
                    .filter(change -> begin.isBefore(change.at()))
                    .toList();
            Cursor from = begin;
            if (!expected.isEmpty() && random.nextBoolean()) {
                int at = random.nextInt(expected.size());
                from = expected.get(at).at();
                expected = expected.subList(at + 1, expected.size());
            }
            assertThat(read(from)).isEqualTo(expected);
            if (begin.zxid() > 0) {
                Cursor lost = new Cursor(begin.zxid() - 1, 1);
                assertThatThrownBy(() -> new LogScan(log, lost)).isInstanceOf(LostChangesException.class);
            }
        }

        private List<TreeChange> read(Cursor from) throws Exception {
            LogScan scan = new LogScan(log, from);
            List<TreeChange> read = new ArrayList<>();
            for (Optional<Block> next = scan.next(); next.isPresent(); next = scan.next()) {
                ChangeCodec.read(next.get().changes(), read::add);
            }
            read.removeIf(change -> !from.isBefore(change.at()));
            return read;
        }

        @Override
        public void close() throws IOException {
            log.close();
        }
    }
}
