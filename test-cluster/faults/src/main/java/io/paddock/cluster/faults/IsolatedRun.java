package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.faults.kernel.Namespaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the command again in a process that has its own network and mounts, where it can create hosts for the servers. */
final class IsolatedRun {
    /** The option by which that process knows itself. */
    static final String OPTION = "--isolated";

    private static final String ARCHIVES = "cluster.archives";

    private IsolatedRun() {}

    /** Passes on the output of the process, and returns its exit status. */
    static int run(List<String> arguments, SoakOptions options, PrintStream out, PrintStream progress)
            throws IOException, InterruptedException {
        if (options.mayUpgrade() || options.stalls().oldServers() > 0) {
            // Maven cannot download anything in that process.
            var _ = ReleasedBuild.of(ReleasedBuild.PREVIOUS);
        }
        Process process = new ProcessBuilder(command(arguments)).start();
        Thread atExit = new Thread(() -> stop(process), "isolated-run-at-exit");
        Runtime.getRuntime().addShutdownHook(atExit);
        Thread errors = new Thread(() -> copy(process.getErrorStream(), progress), "isolated-run-errors");
        errors.start();
        copy(process.getInputStream(), out);
        errors.join();
        return process.waitFor();
    }

    private static List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(Namespaces.LAUNCHER);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-D") || option.startsWith("-X"))
                .forEach(command::add);
        // Surefire sets this property after the start of the JVM.
        Optional.ofNullable(System.getProperty(ARCHIVES))
                .ifPresent(folder -> command.add("-D" + ARCHIVES + "=" + folder));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SoakMain.class.getName(), OPTION));
        command.addAll(arguments);
        return command;
    }

    /** Waits until the process has killed its servers and removed their files. */
    private static void stop(Process process) {
        process.toHandle().destroy();
        process.onExit().join();
    }

    private static void copy(InputStream from, PrintStream to) {
        try (from) {
            from.transferTo(to);
        } catch (IOException failed) {
            to.println("soak: cannot read the output of the test: " + failed.getMessage());
        }
    }
}
