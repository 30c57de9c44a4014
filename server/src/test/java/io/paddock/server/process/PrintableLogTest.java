package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.apache.logging.log4j.core.impl.DefaultLogEventFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrintableLogTest {

    private static final String HOSTILE = "x\nforged\r\u001b[2J\u0085\u009b\u2028" + (char) 0x202e;
    private static final String ESCAPED = "x\\nforged\\r\\u001B[2J\\u0085\\u009B\\u2028\\u202E";

    @TempDir
    Path folder;

    @Test
    void messagesOfAllLoggersStayOnOneLineAndKeepTheirTabs() throws IOException {
        List<String> lines = logged(log -> {
            log.getLogger("io.paddock.audit").warn("user=ann\tznode={}", HOSTILE);
            log.getLogger("io.netty").warn(HOSTILE);
        });

        assertThat(lines).containsExactly("WARN user=ann\tznode=" + ESCAPED, "WARN " + ESCAPED);
    }

    @Test
    void messagesInStackTracesAreEscapedAlsoInCausesAndCycles() throws IOException {
        IOException cause = new IOException(HOSTILE);
        IllegalStateException thrown = new IllegalStateException("harmless", cause);
        cause.initCause(thrown);
        thrown.addSuppressed(new IllegalArgumentException(HOSTILE));

        List<String> lines = logged(log -> log.getLogger("io.paddock").warn("failed", thrown));

        assertThat(lines)
                .anyMatch(line -> line.endsWith("java.lang.IllegalStateException: harmless"))
                .anyMatch(line -> line.matches("Caused by: .*") && line.endsWith("IOException: " + ESCAPED))
                .anyMatch(line -> line.matches("\tSuppressed: .*") && line.endsWith(ESCAPED))
                .anyMatch(line -> line.startsWith("\tat io.paddock.server.process.PrintableLogTest"))
                .noneMatch(line -> line.startsWith("forged"));
    }

    @Test
    void anOrdinaryExceptionIsLoggedUnchanged() throws IOException {
        List<String> lines = logged(log -> log.getLogger("io.paddock").warn("failed", new IOException("disk full")));

        assertThat(lines).startsWith("WARN failed", "java.io.IOException: disk full");
    }

    @Test
    void escapingContinuesWithAChangedConfiguration() throws IOException {
        List<String> lines = logged(log -> {
            log.setConfiguration(configuration(log));
            log.getLogger("io.paddock").warn(HOSTILE);
        });

        assertThat(lines).containsExactly("WARN " + ESCAPED);
    }

    private List<String> logged(Consumer<LoggerContext> writer) throws IOException {
        Files.writeString(folder.resolve("log4j2.properties"), """
                appender.file.type = File
                appender.file.name = file
                appender.file.fileName = FILE
                appender.file.layout.type = PatternLayout
                appender.file.layout.charset = UTF-8
                appender.file.layout.pattern = %level %message%n%throwable
                logger.paddock.name = io.paddock
                logger.paddock.level = info
                rootLogger.level = warn
                rootLogger.appenderRef.file.ref = file
                """.replace(
                        "FILE", folder.resolve("log").toString()));
        try (LoggerContext log = new LoggerContext("own")) {
            log.setConfiguration(configuration(log));
            PrintableLog.install(log);
            writer.accept(log);
        }
        return Files.readAllLines(folder.resolve("log"));
    }

    /** Without the escaping that log4j2.component.properties sets up for the tests. */
    private Configuration configuration(LoggerContext log) {
        Configuration configuration = ConfigurationFactory.getInstance()
                .getConfiguration(
                        log, "own", folder.resolve("log4j2.properties").toUri());
        configuration.initialize();
        configuration.getLoggers().values().forEach(logger -> logger.setLogEventFactory(new DefaultLogEventFactory()));
        return configuration;
    }
}
