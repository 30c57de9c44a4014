package io.paddock.server.migration;

import io.paddock.raft.DurableFiles;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.process.StartReport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The inputs that a waiting process cannot read again: its system properties, and which configuration file it has.
 *
 * @param hash a hash of both, because the properties may contain passwords
 * @param isDaemon whether it runs in the background, so that a step may restart it
 */
public record StartInputs(String hash, boolean isDaemon) {
    private static final Pattern SETTING = Pattern.compile(
            "-D(?!paddock\\.(launcher\\.|statusFile|logFile|startPipe)|zookeeper\\.log\\.)(zookeeper|paddock|jute|znode|readonlymode|java\\.security|javax)\\.");

    /** Returns the inputs of this process, whose command line names these files. */
    public static StartInputs ofThisProcess(List<String> configFiles) throws IOException {
        List<String> inputs = new ArrayList<>();
        for (String file : configFiles) {
            inputs.add(Path.of(file).toFile().getCanonicalPath());
        }
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> SETTING.matcher(option).lookingAt())
                .toList();
        inputs.add(JavaCommand.of(options).properties().toString());
        return new StartInputs(
                UUID.nameUUIDFromBytes(inputs.toString().getBytes(StandardCharsets.UTF_8))
                        .toString(),
                System.getProperty(StartReport.PIPE) != null);
    }

    /** Leaves them for later steps. */
    public void store(TakeoverFiles files) throws IOException {
        DurableFiles.replace(files.inputs(), (hash + " " + isDaemon).getBytes(StandardCharsets.US_ASCII));
    }

    /** A process of 0.3.0 has left none, and counts as a daemon with other inputs. */
    public static StartInputs read(TakeoverFiles files) throws IOException {
        String text = TakeoverFiles.textOf(files.inputs());
        return new StartInputs(text.split(" ", 2)[0], !text.endsWith(" false"));
    }
}
