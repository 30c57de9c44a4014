package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.output.Output;
import io.paddock.shell.output.OutputFormat;
import io.paddock.shell.output.Sink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine cannot read what the shell writes. */
@OnAServer
class PrivateFilesTest {
    @TempDir
    private Path folder;

    @Test
    void exportsBackupsAndEditedFilesArePrivateUnderAnOpenUmask(ServerUnderTest.Server server) throws Exception {
        readable("old.json");
        String script = """
                create -p /app/db/password hunter2
                export /app HERE/old.json
                export /app HERE/new.yaml
                export /app HERE/tree/app/
                export /app HERE/tree/app/
                apply HERE/new.yaml --root /copy --yes --backup HERE/undo/1.json
                edit /app/db/password
                """.replace("HERE", folder.toString());
        List<String> command = new ArrayList<>(List.of("sh", "-c", "umask 0; exec \"$@\"", "sh"));
        command.addAll(JavaCommand.ofShell("-s", server.addressOfEmptyTree(), "-c", script));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("VISUAL", "ls -l");

        Process shell = builder.start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(shell.waitFor()).as(printed).isZero();
        assertThat(printed).contains("-rw-------");
        assertThat(folder.resolve("tree/app/db/password")).hasContent("hunter2");
        try (Stream<Path> files = Files.walk(folder).skip(1)) {
            for (Path file : files.toList()) {
                assertThat(mode(file)).as("%s", file).isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void anExistingHistoryBecomesPrivate() throws IOException {
        Path history = readable("history");
        Sink remarks = Sink.plain(new Transcript().remarks());

        new HistoryFile(Map.of("PADDOCK_HISTORY", history.toString()))
                .prepare(new Output(remarks, remarks, OutputFormat.TEXT));

        assertThat(mode(history)).isEqualTo("rw-------");
    }

    private Path readable(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createFile(folder.resolve(name)), PosixFilePermissions.fromString("rw-r--r--"));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
