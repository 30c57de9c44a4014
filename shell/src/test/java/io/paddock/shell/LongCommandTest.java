package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** ZooKeeper's shell in C overflowed a buffer with commands of more than 1,024 characters (CVE-2016-5017). */
@OnAServer
class LongCommandTest {

    @Test
    void aLongCommandIsExecutedCompletely(ServerUnderTest.Server server) throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", server.addressOfEmptyTree()));
        String path = "/" + "p".repeat(2_000);
        String data = "d".repeat(100_000) + "end";

        assertThat(shell.run("create", path, data)).isEqualTo(ExitStatus.DONE);
        assertThat(shell.run("get", path)).isEqualTo(ExitStatus.DONE);

        assertThat(shell.transcript().dataLines()).endsWith(data);
    }
}
