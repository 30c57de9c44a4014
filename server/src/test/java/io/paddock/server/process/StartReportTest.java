package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class StartReportTest {

    @TempDir
    private Path folder;

    private Path file;
    /** A file in its place, which is overwritten with each line. */
    private Path pipe;

    private final Properties properties = new Properties();

    @BeforeEach
    void chooseFiles() {
        file = folder.resolve("status");
        pipe = folder.resolve("pipe");
        properties.setProperty(StartReport.FILE, file.toString());
        properties.setProperty(StartReport.PIPE, pipe.toString());
    }

    @Test
    void theFileHoldsTheNewestStateOnOneLine() throws IOException {
        StartReport report = StartReport.of(properties);

        report.waitingForPeers();
        assertThat(file).hasContent("waiting-for-peers\n");
        report.serving("127.0.0.1:2181");
        assertThat(file).hasContent("serving 127.0.0.1:2181\n");
        report.failed("port is taken\n  by another\n");
        assertThat(file).hasContent("failed: port is taken; by another\n");
    }

    /** Only Linux reports new files in their order. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theFileExistsBeforeTheScriptReturns() throws IOException, InterruptedException {
        List<Path> created = new ArrayList<>();
        try (WatchService watcher = folder.getFileSystem().newWatchService()) {
            folder.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);

            StartReport.of(properties).serving("127.0.0.1:2181");

            assertThat(pipe).exists();
            while (!created.contains(pipe)) {
                WatchKey key = watcher.take();
                key.pollEvents().forEach(event -> created.add(folder.resolve((Path) event.context())));
                key.reset();
            }
        }

        assertThat(created).containsSubsequence(file, pipe);
    }

    @Test
    void theScriptReceivesOnlyTheFirstState() throws IOException {
        StartReport report = StartReport.of(properties);

        report.waitingForPeers();
        report.warning("too late");
        report.serving("127.0.0.1:2181");

        assertThat(pipe).hasContent("waiting-for-peers\n");
    }

    @Test
    void theScriptReceivesTheReasonAlsoIfNoFileCanBeWritten() {
        properties.setProperty(
                StartReport.FILE, folder.resolve("missing/status").toString());

        StartReport.of(properties).failed("no space left");

        assertThat(pipe).hasContent("failed: no space left\n");
    }

    @Test
    void aWarningInTheLogReachesTheScript() {
        StartWarnings.passOnTo(StartReport.of(properties));

        LoggerFactory.getLogger("io.paddock.server.Any").info("all is well");
        assertThat(pipe).doesNotExist();
        LoggerFactory.getLogger("io.paddock.server.Any").warn("{} is unknown", "tickTme");

        assertThat(pipe).hasContent("warning: tickTme is unknown\n");
    }

    @Test
    void withoutTheSystemPropertiesNothingIsWritten() {
        StartReport.of(new Properties()).serving("127.0.0.1:2181");

        assertThat(folder).isEmptyDirectory();
    }
}
