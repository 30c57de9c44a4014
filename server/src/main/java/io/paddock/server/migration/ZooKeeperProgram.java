package io.paddock.server.migration;

import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that ZooKeeper runs from.
 *
 * @param java the executable; empty if it is unknown, or in another container
 * @param jars the class path without its directories, whose logging configuration names ZooKeeper's log files
 */
public record ZooKeeperProgram(String java, List<Path> jars) {
    public static final ZooKeeperProgram UNKNOWN = new ZooKeeperProgram("", List.of());

    /** Reads the result of {@link #writeTo}. */
    public static ZooKeeperProgram readFrom(Properties lines) {
        return new ZooKeeperProgram(
                lines.getProperty("java", ""),
                Stream.of(lines.getProperty("jars", "").split(":"))
                        .map(Path::of)
                        .toList());
    }

    /** Adds this program to a profile. */
    public void writeTo(Properties lines) {
        lines.setProperty("java", java);
        lines.setProperty("jars", classPath());
    }

    /** Returns the jars as an argument for Java. */
    public String classPath() {
        return jars.stream().map(Path::toString).collect(Collectors.joining(":"));
    }
}
