package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class ServerIdTest {
    private static final String MEMBERS = "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";

    @Test
    void theSettingReplacesTheFileMyid() throws ConfigException {
        ParsedConfig parsed = new ConfigFixture().parseMore(MEMBERS + "paddock.serverId=2");

        assertThat(parsed.config().ensemble().serverId()).isEqualTo(2);
    }

    @Test
    void theSettingCannotGiveTheDataOfOneServerToAnother() {
        ConfigFixture fixture = new ConfigFixture().file("/d/myid", "1");

        assertThatThrownBy(() -> fixture.parseMore(MEMBERS + "paddock.serverId=2"))
                .hasMessageContaining("paddock.serverId: expected 1, the number in dataDir/myid");
    }

    @Test
    void anIdWithoutAServerLineIsRejectedAtItsSetting() {
        assertThatThrownBy(() -> new ConfigFixture().parseMore(MEMBERS + "paddock.serverId=4"))
                .hasMessageContaining("paddock.serverId: expected one of [1, 2, 3]");
    }
}
