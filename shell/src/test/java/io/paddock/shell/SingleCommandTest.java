package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnAServer
class SingleCommandTest {
    @Test
    void aPlainCommandStartsNoParserAndEndsItsSessionBeforeItExits(
            ServerUnderTest.Server server, @TempDir Path directory) throws Exception {
        String servers = server.addressOfEmptyTree();
        Path classes = directory.resolve("classes");
        List<String> command = new ArrayList<>(
                JavaCommand.ofShell("-s", servers, "--connect-timeout", "60000", "create", "-e", "/mine"));
        command.add(command.indexOf("-cp"), "-Xlog:class+load:file=" + classes);
        ShellUnderTest next = new ShellUnderTest(Map.of());

        int status = new ProcessBuilder(command).start().waitFor();
        next.run("-s", servers, "ls", "/");

        assertThat(status).isZero();
        assertThat(classes).content().contains("CreateCommand").doesNotContain("CommandLine$Interpreter");
        assertThat(next.transcript().dataLines()).containsExactly("[]");
    }
}
