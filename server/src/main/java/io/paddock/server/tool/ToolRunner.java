package io.paddock.server.tool;

import io.paddock.server.config.ConfigException;
import io.paddock.server.launch.LaunchMain;
import io.paddock.server.process.Printable;
import io.paddock.server.process.PrintableLog;
import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import org.slf4j.LoggerFactory;

/**
 * Runs a tool, and turns its failure into a message and an exit status: 2 for wrong arguments or settings, otherwise 1.
 *
 * @param failurePrefix precedes the reason of a failure
 */
record ToolRunner(String failurePrefix) {
    static final int EXIT_FAILED = 1;

    /** The work of a tool. */
    interface Tool {
        void run() throws ConfigException, IOException, InterruptedException;
    }

    /** Does not return. */
    void run(Tool tool) {
        PrintableLog.install();
        try {
            tool.run();
            System.exit(0);
        } catch (ConfigException wrong) {
            System.err.println(wrong.getMessage());
            System.exit(ConfigException.EXIT_STATUS);
        } catch (IOException | InterruptedException | RuntimeException failed) {
            report("the tool has failed", failed);
            System.exit(EXIT_FAILED);
        }
    }

    /** For a tool that the script starts without the server's files of options, which may name its heap and ports. */
    static void adoptServerSettings() {
        LaunchMain.serverProperties().forEach((name, value) -> {
            if (name.matches(
                    "(zookeeper|paddock|jute|znode|readonlymode|java\\.security|javax|jdk\\.tls|(com\\.)?sun\\.security|com\\.sun\\.net\\.ssl)\\..*")) {
                System.setProperty(name, value);
            }
        });
    }

    /** Ends the process at once, from any thread. */
    void halt(String reason, Throwable cause) {
        report(reason, cause);
        Runtime.getRuntime().halt(EXIT_FAILED);
    }

    private void report(String reason, Throwable cause) {
        LoggerFactory.getLogger(ToolRunner.class).debug(reason, cause);
        System.err.println(failurePrefix + Printable.of(SystemErrors.explain(cause)));
    }
}
