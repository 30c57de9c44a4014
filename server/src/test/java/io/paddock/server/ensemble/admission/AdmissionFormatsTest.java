package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.quorum.Voters;
import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerRecord.Task;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import io.paddock.server.ensemble.admission.ServerReport.Service;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes of the record, of a recovery order and of the answer to a probe. */
final class AdmissionFormatsTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admission");
    private static final List<RaftMember> MEMBERS = List.of(
            new RaftMember(1, "zk1", 2888, 3888, false, "0.0.0.0:2181"),
            new RaftMember(2, "::1", 2889, 3889, false, ""),
            new RaftMember(3, "zk3", 2890, 3890, true, ""));
    private static final LogMembership MEMBERSHIP = new LogMembership(
            MEMBERS, new Quorum(Voters.of(Set.of(1, 2)), Voters.of(Set.of(1))), new LogPosition(4, 40));
    private static final Optional<Rollback> ROLLBACK = Optional.of(new Rollback(new LogPosition(3, 30), 5_000));
    private static final Optional<Branch> BRANCH = Optional.of(new Branch(0xa1, new LogPosition(2, 20), 6));
    private static final ServerRecord RECORD = new ServerRecord(
            0xabd,
            Condition.FENCED,
            "a reason\nwith \\ and ü",
            LogContent.ENTRIES,
            new RollbackCounters(103, 90, Map.of(2, 103L, 3, 100L), Map.of(2, 207L), Map.of(2, 200L)),
            7,
            new LogPosition(5, 50),
            MEMBERSHIP,
            Task.FORCE_MEMBERSHIP,
            ROLLBACK,
            BRANCH,
            Set.of(1, 3),
            true);
    private static final RecoveryOrder ORDER = new RecoveryOrder(1, 0xabd, MEMBERS, new LogPosition(5, 50));
    private static final PeerAnswer ANSWER = new PeerAnswer(
            new ServerReport(
                    0xabd,
                    Phase.MEMBER,
                    Service.SERVING,
                    Copy.LOG,
                    new LogPosition(5, 50),
                    7,
                    true,
                    MEMBERSHIP,
                    ROLLBACK,
                    BRANCH,
                    true,
                    false),
            100,
            207,
            103,
            true,
            "1 2 3:observer");

    @TempDir
    Path directory;

    @Test
    void theRecordHasItsGoldenBytes() throws IOException {
        recordFile().write(RECORD);

        assertGolden("identity", Files.readString(directory.resolve("identity")));
        assertThat(recordFile().read()).isEqualTo(RECORD);
        assertThat(RecordFile.serverAt(directory)).hasValue(1);
    }

    @Test
    void everyCorruptRecordCountsAsALoss() throws IOException {
        recordFile().write(RECORD.with(Condition.SOUND, ""));
        Path file = directory.resolve("identity");

        for (byte[] corrupt : corruptions(Files.readAllBytes(file))) {
            Files.delete(file);
            Files.write(file, corrupt);

            assertThat(recordFile().read())
                    .isEqualTo(ServerRecord.EMPTY.with(Condition.OUTDATED, "its file identity is damaged"));
            assertThat(RecordFile.serverAt(directory)).isEmpty();
        }
    }

    @Test
    void theRecordOfAnotherServerOrEnsembleIsRejected() throws IOException {
        recordFile().write(RECORD);

        assertThatThrownBy(new RecordFile(directory, directory, "main", 2)::read)
                .hasMessageContaining("has server=1");
        assertThatThrownBy(new RecordFile(directory, directory, "other", 1)::read)
                .hasMessageContaining("has cluster=main");
    }

    @Test
    void anOrderHasItsGoldenBytesAndIsTakenOnce() throws IOException {
        OrderFile file = new OrderFile(directory);

        file.write(ORDER);

        assertGolden("recovery-order", Files.readString(file.path()));
        assertThat(file.take()).contains(ORDER);
        assertThat(file.take()).isEmpty();
    }

    @Test
    void everyCorruptOrderIsDropped() throws IOException {
        OrderFile file = new OrderFile(directory);
        file.write(new RecoveryOrder(1, 0xabd, MEMBERS.subList(0, 1), LogPosition.START));

        for (byte[] corrupt : corruptions(Files.readAllBytes(file.path()))) {
            Files.write(file.path(), corrupt);

            assertThat(file.take()).isEmpty();
            assertThat(file.path()).doesNotExist();
        }
    }

    @Test
    void anAnswerHasItsGoldenBytesAndMayGetMoreFields() throws IOException {
        assertGolden("answer", ANSWER.encode());
        assertThat(PeerAnswer.decode(ANSWER.encode() + "ofALaterRelease=1\n")).isEqualTo(ANSWER);
    }

    /** An answer has no checksum of its own, so a changed digit is another valid answer. */
    @Test
    void aCorruptAnswerCausesOnlyTheDocumentedException() {
        List<Throwable> failures = corruptions(ANSWER.encode().getBytes(StandardCharsets.UTF_8)).stream()
                .map(corrupt -> catchThrowable(() -> PeerAnswer.decode(new String(corrupt, StandardCharsets.UTF_8))))
                .filter(Objects::nonNull)
                .toList();

        assertThat(failures).isNotEmpty().hasOnlyElementsOfType(IllegalArgumentException.class);
    }

    @Test
    void anAnswerThatEndsBeforeItsLastFieldIsRejected() {
        String text = ANSWER.encode();

        for (int length = 0; length <= text.indexOf("roster="); length++) {
            String cut = text.substring(0, length);
            assertThatThrownBy(() -> PeerAnswer.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void theRecordOfTheFourthReleaseIsRead() throws IOException {
        recordFile().write(RECORD);
        assertThat(directory.resolve("identity")).content().contains("localOperators=true");

        Files.write(
                directory.resolve("identity"),
                Files.readAllBytes(Path.of("src/test/resources/golden/admission/identity-0.4.0.txt")));

        assertThat(recordFile().read()).isEqualTo(RECORD);
    }

    private RecordFile recordFile() {
        return new RecordFile(directory, directory.resolve("raft"), "main", 1);
    }

    /** Returns each truncation, and each byte with one bit and with all bits flipped. */
    private static List<byte[]> corruptions(byte[] intact) {
        List<byte[]> all = new ArrayList<>();
        for (int at = 0; at < intact.length; at++) {
            all.add(Arrays.copyOf(intact, at));
            for (int bits : List.of(1, 0xff)) {
                byte[] flipped = intact.clone();
                flipped[at] = (byte) (flipped[at] ^ bits);
                all.add(flipped);
            }
        }
        return all;
    }

    private static void assertGolden(String name, String text) throws IOException {
        Path file = GOLDEN.resolve(name + ".txt");
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.createDirectories(GOLDEN);
            Files.writeString(file, text);
        }
        assertThat(text).isEqualTo(Files.readString(file));
    }
}
