package io.paddock.server.admin.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.admin.operations.RestoreAttempt.Conclusion;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.DryRunVerdict.Stage;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RestoreAttemptTest {

    private static final long UPLOAD = 300;
    private static final long VERSION = 305;
    private static final Optional<DryRunVerdict> SILENT = Optional.empty();
    private static final Optional<DryRunVerdict> PASSED = verdict(Stage.PASSED, "");
    private static final Optional<DryRunVerdict> RUNNING = verdict(Stage.RUNNING, "");
    private static final Optional<DryRunVerdict> BEHIND = verdict(Stage.BEHIND, "");

    private final RestoreAttempt attempt = new RestoreAttempt(UPLOAD, VERSION, 0);
    private WriteBehindStore store;
    private CoordinationMachine machine;

    @BeforeEach
    void openInFormat3(@TempDir Path folder) {
        store = WriteBehindStore.open(folder, StoreSettings.DEFAULT, cause -> {
            throw new AssertionError(cause);
        });
        machine = CoordinationMachine.open(store);
        apply(ControlCodec.encode(new ControlRecord.SetFormat(2)));
        apply(ControlCodec.encode(new ControlRecord.SetFormat(3)));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void apply(byte[] batch) {
        Entry entry = new Entry(1_000, List.of(CommandCodec.decodeBatch(batch)));
        machine.finish(machine.decide(entry, 1, machine.position().index() + 1));
    }

    private static Optional<DryRunVerdict> verdict(Stage stage, String reason) {
        return Optional.of(new DryRunVerdict(stage, reason));
    }

    private Optional<Conclusion> round(int seconds, Optional<DryRunVerdict> first, Optional<DryRunVerdict> second) {
        return attempt.take(new TreeMap<>(Map.of(1, first, 2, second)), machine, TimeUnit.SECONDS.toNanos(seconds));
    }

    private static void assertRefused(Optional<Conclusion> conclusion, String reason) {
        assertThat(conclusion.orElseThrow().batch())
                .isEqualTo(ControlCodec.encode(new ControlRecord.RejectUpload(UPLOAD)));
        assertThat(conclusion.orElseThrow().refusal()).contains(reason);
    }

    @Test
    void theSwitchWaitsForEveryServerThatAnswers() {
        apply(ControlCodec.encode(new ControlRecord.SetFormat(4)));

        assertThat(round(1, PASSED, BEHIND)).isEmpty();
        assertThat(round(100, PASSED, RUNNING)).isEmpty();
        assertThat(round(102, PASSED, SILENT)).isEmpty();
        assertThat(round(104, PASSED, PASSED).orElseThrow().batch())
                .isEqualTo(ControlCodec.encode(new ControlRecord.RestoreVerified(VERSION)));
    }

    @Test
    void aServerThatIsDownOrStaysBehindDoesNotPreventTheRestore() {
        assertThat(round(0, RUNNING, SILENT)).isEmpty();
        assertThat(round(1, PASSED, SILENT).orElseThrow().batch())
                .isEqualTo(ControlCodec.encode(new ControlRecord.RestoreUpload(UPLOAD)));
        assertThat(round(31, PASSED, BEHIND).orElseThrow().batch())
                .isEqualTo(ControlCodec.encode(new ControlRecord.RestoreUpload(UPLOAD)));
    }

    @Test
    void oneServerThatRefusesOrDiesInItsTrialPreventsTheRestore() {
        assertRefused(round(0, RUNNING, verdict(Stage.REFUSED, "too large")), "server 2 cannot restore it: too large");
        assertThat(round(1, PASSED, RUNNING)).isEmpty();
        assertRefused(round(32, PASSED, SILENT), "server 2 stopped answering");
    }

    @Test
    void format3RefusesATreeThatItsServersCouldRestoreDifferently() {
        assertRefused(round(0, verdict(Stage.PASSED, "so many znodes"), SILENT), "cannot restore so many znodes");

        apply(ControlCodec.encode(new ControlRecord.RestoreUpload(999)));

        assertRefused(round(1, PASSED, SILENT), "run 'upgrade finalize'");
    }
}
