package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LoggerContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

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
        StartReport report = report();

        report.waitingForPeers();
        assertThat(file).hasContent("waiting-for-peers\n");
        report.serving("127.0.0.1:2181");
        assertThat(file).hasContent("serving 127.0.0.1:2181\n");
        report.failed("port is taken\n  by another\n");
        assertThat(file).hasContent("failed: port is taken; by another\n");
    }

    @Test
    void theFirstFailureStaysInTheFileWhileTheProcessEnds() {
        StartReport report = report();

        report.failed("the disk is full");
        report.serving("127.0.0.1:2181");
        report.failed("it was stopped while it was starting");

        assertThat(file).hasContent("failed: the disk is full\n");
    }

    @Test
    @Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aReasonWithAMillionSpacesIsReportedInTime() {
        String path = "/" + " ".repeat(1 << 20) + "x";

        report().failed(path + " \r\n\n is corrupt");

        assertThat(file).hasContent("failed: " + path + "; is corrupt\n");
    }

    /** Only Linux reports new files in their order. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theFileExistsBeforeTheScriptReturns() throws IOException, InterruptedException {
        List<Path> created = new ArrayList<>();
        try (WatchService watcher = folder.getFileSystem().newWatchService()) {
            folder.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);

            report().serving("127.0.0.1:2181");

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
        StartReport report = report();

        report.waitingForPeers();
        report.warning("too late");
        report.serving("127.0.0.1:2181");

        assertThat(pipe).hasContent("waiting-for-peers\n");
    }

    @Test
    void theScriptReceivesTheReasonAlsoIfNoFileCanBeWritten() {
        properties.setProperty(
                StartReport.FILE, folder.resolve("missing/status").toString());

        report().failed("no space left");

        assertThat(pipe).hasContent("failed: no space left\n");
    }

    @Test
    void aWarningInTheLogReachesTheScript() {
        try (LoggerContext log = new LoggerContext("own")) {
            log.getConfiguration().getRootLogger().setLevel(Level.INFO);
            LogQueue.install(log, "audit", new StartWarnings(report()));

            log.getLogger("io.paddock.server.Any").info("all is well");
            assertThat(pipe).doesNotExist();
            log.getLogger("io.paddock.server.Any").warn("{} is unknown", "tickTme");

            assertThat(pipe).hasContent("warning: tickTme is unknown\n");
        }
    }

    /** A named pipe takes the place of a frozen disk: opening it waits for a reader. */
    @Test
    @Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aWarningDoesNotWaitForTheStatusFile() throws Exception {
        Path draft = folder.resolve("stuck.draft");
        assertThat(new ProcessBuilder("mkfifo", draft.toString()).start().waitFor())
                .isZero();
        properties.setProperty(StartReport.FILE, folder.resolve("stuck").toString());
        StartReport report = report();
        Thread reporter = new Thread(report::waitingForPeers);
        reporter.setDaemon(true);
        reporter.start();
        Wait.until(
                "it writes the file",
                () -> Arrays.stream(reporter.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("writeString")));

        report.warning("the disk has stalled");

        try (InputStream state = Files.newInputStream(draft)) {
            assertThat(state).hasContent("waiting-for-peers");
        }
        reporter.join();
    }

    @Test
    void withoutTheSystemPropertiesNothingIsWritten() {
        StartReport.of(new Properties(), Runnable::run).serving("127.0.0.1:2181");

        assertThat(folder).isEmptyDirectory();
    }

    private StartReport report() {
        return StartReport.of(properties, Runnable::run);
    }
}
