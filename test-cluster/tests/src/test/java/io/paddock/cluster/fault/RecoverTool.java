package io.paddock.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code paddock recover} with the configuration of a server. */
public final class RecoverTool {

    private RecoverTool() {}

    /** Returns the output of a run that must end with this status. */
    public static String recover(ServerProcess server, int status, String... options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + server.config().getParent()));
        command.addAll(ServerKind.PADDOCK.quickStartOptions());
        command.addAll(List.of(
                "-cp",
                ServerKind.PADDOCK.classPath(),
                "io.paddock.server.tool.RecoverMain",
                server.config().toString()));
        command.addAll(List.of(options));
        ChildCommand.Result result = ChildCommand.run(command);
        String output = result.output().substring(result.output().indexOf('\n') + 1);
        System.out.println("recover " + String.join(" ", options) + " on server " + server.id() + ":\n" + output);
        assertThat(result.status()).as(output).isEqualTo(status);
        return output;
    }

    /** Waits until the command proposes an order, and returns its output. */
    static String awaitProposal(ServerProcess server) throws IOException, InterruptedException {
        // Each run costs a JVM, and proposes nothing while the server serves.
        Operator.awaitOutage(server);
        Deadline deadline = FaultTrial.soon();
        String output;
        do {
            output = recover(server, 0);
        } while (!output.contains("--from") && !deadline.hasPassed());
        return output;
    }
}
