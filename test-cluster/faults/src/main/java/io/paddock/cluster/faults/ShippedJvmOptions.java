package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.EnsembleSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The JVM options in {@code conf}, chosen as {@code bin/start-server.sh} chooses them on this machine. A test compares them
 * with the launcher's answer. The size of the heap stays that of the test.
 */
public final class ShippedJvmOptions {
    private static final int CPUS_FOR_USUAL_OPTIONS = 4;
    private static final String ASSERTIONS = "-ea:io.paddock.server...";

    private ShippedJvmOptions() {}

    /** Returns the settings with these options instead of those for a quick start. Assertions stay enabled. */
    static EnsembleSettings applyTo(EnsembleSettings settings, Path home) throws IOException {
        EnsembleSettings shipped = settings.withJvmDefaults().withJvmArgument(ASSERTIONS);
        for (String option : read(home)) {
            shipped = shipped.withJvmArgument(option);
        }
        return shipped;
    }

    /** Returns the options in the installation or checkout at {@code home}. */
    public static List<String> read(Path home) throws IOException {
        boolean isSmall = Runtime.getRuntime().availableProcessors() < CPUS_FOR_USUAL_OPTIONS;
        boolean isLinux = System.getProperty("os.name").equals("Linux");
        return Files.readAllLines(home.resolve("conf").resolve(isSmall ? "jvm-small.options" : "jvm.options")).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .filter(option -> isLinux || !option.endsWith("UseTransparentHugePages"))
                .toList();
    }
}
