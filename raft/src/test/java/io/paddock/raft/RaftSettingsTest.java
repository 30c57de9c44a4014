package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RaftSettingsTest {

    @Test
    void theIdOfTheDefaultGroupIsDerivedFromItsName() {
        assertThat(groupOf("paddock")).isEqualTo(RaftSettings.groupIdOf("paddock"));
    }

    @Test
    void differentNamesGiveDifferentGroups() {
        assertThat(groupOf("other")).isEqualTo(groupOf("other")).isNotEqualTo(groupOf("paddock"));
    }

    private static UUID groupOf(String cluster) {
        RaftMember alone = new RaftMember(1, "127.0.0.1", RaftMember.NO_PORT, RaftMember.NO_PORT, false, "");
        return new RaftSettings(
                        1,
                        cluster,
                        List.of(alone),
                        false,
                        Path.of("unused"),
                        "",
                        RaftTimeouts.ofTicks(2000, 5),
                        LogLimits.USUAL,
                        Optional.empty())
                .groupId();
    }
}
