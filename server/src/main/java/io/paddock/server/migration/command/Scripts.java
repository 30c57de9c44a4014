package io.paddock.server.migration.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds, starts and stops the server through the scripts of the installation, which {@code migrate.sh} names. */
record Scripts(String configFile) {
    /** The variables from before {@code java.env}. The scripts run that file again, and would add its options twice. */
    private static final String CALLER = "PADDOCK_CALLER_VARIABLES";

    Optional<ProcessHandle> server(Path dataDir) throws IOException, InterruptedException {
        Process search = bash(
                        ". \"$1\"; server_process \"$2\"",
                        script("../libexec/paddock-env.sh"),
                        dataDir.toAbsolutePath().normalize().toString())
                .redirectOutput(ProcessBuilder.Redirect.PIPE)
                .start();
        String pid = new String(search.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
        return search.waitFor() == 0 ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
    }

    /** Returns the exit status of the script, which has printed the reason of a failure. */
    int startServer() throws IOException, InterruptedException {
        return bash("exec \"$@\"", script("start-server.sh"), "--daemon", configFile)
                .start()
                .waitFor();
    }

    void stopServer() throws IOException, InterruptedException {
        if (bash("exec \"$@\"", script("stop-server.sh"), configFile).start().waitFor() != 0) {
            throw new IOException("Paddock has not stopped");
        }
    }

    /** Runs a command of the operator, and returns its exit status. */
    int run(String command) throws IOException, InterruptedException {
        return bash(command).start().waitFor();
    }

    private static String script(String name) {
        return Path.of(System.getenv().getOrDefault("PADDOCK_SCRIPTS", "bin"), name)
                .toString();
    }

    private static ProcessBuilder bash(String code, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of("bash", "-c", "eval \"$" + CALLER + "\" 2>/dev/null; unset " + CALLER + "; " + code, "bash"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        if (builder.environment().containsKey(CALLER)) {
            builder.environment().keySet().removeIf(name -> !name.equals(CALLER) && !name.startsWith("BASH_FUNC_"));
        }
        return builder;
    }
}
