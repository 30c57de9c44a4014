package io.paddock.shell.command;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** The place of rollback files that the user has not named. */
class RollbackDirectoryTest {
    @Test
    void anEmptyOrRelativeVariableNeverMeansTheWorkingDirectory() {
        assertThatThrownBy(() -> new RollbackDirectory(Map.of("XDG_STATE_HOME", "state", "HOME", "")))
                .hasMessageContaining("--backup");
    }
}
