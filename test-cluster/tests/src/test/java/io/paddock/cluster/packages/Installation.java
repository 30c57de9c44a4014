package io.paddock.cluster.packages;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An unpacked release archive, whose scripts a test runs as an operator would.
 *
 * @param home the folder that contains {@code bin}
 */
public record Installation(Path home) {

    /** Unpacks the archive of the current build into {@code folder}. */
    public static Installation unpackInto(Path folder) throws IOException, InterruptedException {
        return new Installation(ReleasedBuild.unpack(folder));
    }

    /** Runs one of the scripts, such as {@code bin/shell.sh}, and returns its result. */
    public ChildCommand.Result run(String script, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HEAP=128m",
                home.resolve(script).toString()));
        command.addAll(List.of(arguments));
        return ChildCommand.run(command);
    }
}
