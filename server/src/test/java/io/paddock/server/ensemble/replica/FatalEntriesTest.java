package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.Entry;
import io.paddock.command.Request;
import io.paddock.machine.Cost;
import io.paddock.session.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class FatalEntriesTest {

    private static final String NAME = "7:d202ef8d";
    private static final byte[] BYTES = {0};
    private static final Entry ENTRY = new Entry(1, List.of());

    @TempDir
    private Path folder;

    private FatalEntries open(long applied, String... names) throws IOException {
        return FatalEntries.open(folder, List.of(names), applied, request -> 0);
    }

    @Test
    void entriesAreAppliedAndSkippedWithoutAUsableMarker() throws IOException {
        Files.createDirectories(folder.resolve("applying/obstacle"));

        FatalEntries entries = open(5, NAME);

        assertThat(entries.begin(ENTRY, BYTES, 6)).isFalse();
        entries.end();
        assertThat(entries.begin(ENTRY, BYTES, 7)).isTrue();
        entries.close();
    }

    @Test
    void failuresAtAnEntryAreCountedAcrossTheReplayOfEarlierOnes() throws IOException {
        Path file = folder.resolve("applying");
        for (int failures = 0; failures < 3; failures++) {
            ApplyMarker marker = ApplyMarker.open(file);
            assertThat(marker.begin(6)).isZero();
            marker.end();
            assertThat(marker.begin(7)).isEqualTo(failures);
        }
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(file)))
                .isEqualTo("0000000000000001" + "0000000000000008" + "0000000000000008" + "0000000000000002");

        ApplyMarker survivor = ApplyMarker.open(file);
        assertThat(survivor.begin(7)).isEqualTo(3);
        survivor.end();

        assertThat(ApplyMarker.open(file).begin(7)).isZero();
    }

    @Test
    void anEntryThatArrivesAfterTheStartWritesNoFile() throws IOException {
        FatalEntries entries = open(5);
        entries.logEndsAt(6);
        entries.begin(ENTRY, BYTES, 6);
        entries.end();
        byte[] replayed = Files.readAllBytes(folder.resolve("applying"));

        entries.begin(ENTRY, BYTES, 7);

        assertThat(folder.resolve("applying")).hasBinaryContent(replayed);
        entries.close();
    }

    /** A store to a mapped file on a frozen volume keeps its thread from every safepoint, which stops the JVM. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theMarkerIsNoMappedFile() throws IOException {
        FatalEntries entries = open(6);

        entries.begin(ENTRY, BYTES, 7);

        assertThat(Files.readString(Path.of("/proc/self/maps")))
                .doesNotContain(folder.toRealPath().toString());
        entries.close();
    }

    @Test
    void aDamagedListOfSkippedEntriesIsNamed() throws IOException {
        Path file = Files.write(folder.resolve("skipped-entries"), new byte[] {'7', (byte) 0xba, 'd'});

        assertThatThrownBy(() -> open(6, NAME)).hasMessageContaining(file + " is damaged");
    }

    @Test
    void eachCopyOfTheSkippedEntriesRepairsTheOther() throws IOException {
        open(6, NAME);
        for (String damage : List.of("", "7:", "\0\0", "6" + NAME.substring(1))) {
            for (String copy : List.of("skipped-entries", "skipped-entries.copy")) {
                Files.writeString(folder.resolve(copy), damage);
                assertThat(open(6).begin(ENTRY, BYTES, 7)).isTrue();
            }
        }
    }

    @Test
    void onlyTheEntryWithTheNamedIndexAndChecksumIsSkipped() throws IOException {
        FatalEntries entries = open(6, NAME);

        assertThat(entries.begin(ENTRY, BYTES, 8)).isFalse();
        assertThat(entries.begin(ENTRY, new byte[] {1}, 7)).isFalse();
        assertThat(entries.begin(ENTRY, BYTES, 7)).isTrue();
    }

    @Test
    void aSkippedEntryIsSkippedAgainInAReplayWithoutTheSetting() throws IOException {
        open(6, NAME);

        assertThat(open(6).begin(ENTRY, BYTES, 7)).isTrue();
        assertThatCode(() -> open(9, NAME)).doesNotThrowAnyException();
    }

    @Test
    void aServerThatHasAppliedTheEntryRefusesToStart() {
        assertThatThrownBy(() -> open(7, NAME)).hasMessageContaining("this server has applied it");
    }

    @Test
    void theSummaryNamesTheCostliestRequestsFirst() {
        Request sync = new Request(0x11, new Owner(1, 1), List.of(), new Command.Sync());
        Request tree = new Request(0x22, new Owner(1, 2), List.of(), new Command.DeleteTree("/a", 10_000));
        Entry entry = new Entry(1, List.of(new Batch(1, 1, 1, false, List.of(sync, sync, tree))));

        assertThat(EntrySummary.of(entry, Cost::estimate))
                .isEqualTo("1 delete_tree of session 0x22, 2 sync of session 0x11");
    }
}
