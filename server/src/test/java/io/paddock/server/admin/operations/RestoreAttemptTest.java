package io.paddock.server.admin.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.server.admin.operations.RestoreAttempt.Conclusion;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.DryRunVerdict.Stage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RestoreAttemptTest {

    private static final long UPLOAD = 300;
    private static final long VERSION = 305;
    private static final Optional<DryRunVerdict> SILENT = Optional.empty();
    private static final Optional<DryRunVerdict> PASSED = verdict(Stage.PASSED, "");
    private static final Optional<DryRunVerdict> RUNNING = verdict(Stage.RUNNING, "");
    private static final Optional<DryRunVerdict> BEHIND = verdict(Stage.BEHIND, "");

    private final RestoreAttempt attempt = new RestoreAttempt(UPLOAD, VERSION, 0);

    private static Optional<DryRunVerdict> verdict(Stage stage, String reason) {
        return Optional.of(new DryRunVerdict(stage, reason));
    }

    private Optional<Conclusion> round(int seconds, Optional<DryRunVerdict> first, Optional<DryRunVerdict> second) {
        return attempt.take(new TreeMap<>(Map.of(1, first, 2, second)), TimeUnit.SECONDS.toNanos(seconds));
    }

    private static void assertRefused(Optional<Conclusion> conclusion, String reason) {
        assertThat(conclusion.orElseThrow().batch())
                .isEqualTo(ControlCodec.encode(new ControlRecord.RejectUpload(UPLOAD)));
        assertThat(conclusion.orElseThrow().refusal()).contains(reason);
    }

    @Test
    void theSwitchWaitsForEveryServerThatAnswers() {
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
                .isEqualTo(ControlCodec.encode(new ControlRecord.RestoreVerified(VERSION)));
        assertThat(round(31, PASSED, BEHIND).orElseThrow().batch())
                .isEqualTo(ControlCodec.encode(new ControlRecord.RestoreVerified(VERSION)));
    }

    @Test
    void oneServerThatRefusesOrDiesInItsTrialPreventsTheRestore() {
        assertRefused(round(0, RUNNING, verdict(Stage.REFUSED, "too large")), "server 2 cannot restore it: too large");
        assertThat(round(1, PASSED, RUNNING)).isEmpty();
        assertRefused(round(32, PASSED, SILENT), "server 2 stopped answering");
    }
}
