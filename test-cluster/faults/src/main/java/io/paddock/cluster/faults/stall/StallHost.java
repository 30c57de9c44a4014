package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.Host;
import io.paddock.cluster.faults.kernel.LoopDisk;
import io.paddock.cluster.faults.kernel.Namespaces;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The host of one server, with the parts that a stall can stop. Owned by one thread at a time. */
public final class StallHost implements AutoCloseable {
    /** Linux's JVM ignores {@code java.io.tmpdir} for this directory. Only the server sees the mount that covers it. */
    private static final String LAUNCH = """
            perf=/tmp/hsperfdata_$(id -un)
            mkdir -p "$perf"
            mount --bind "$1" "$perf"
            output=$2
            shift 2
            exec "$@" >"$output" 2>&1
            """;

    /** The log file is that of {@code --daemon}. The checks read the output. */
    private static final String LOGGING = """
            shutdownHook = disable
            appender.console.type = Console
            appender.console.name = console
            appender.console.layout.type = PatternLayout
            appender.console.layout.pattern = %d{ISO8601} %thread %level %message%n%throwable
            appender.file.type = File
            appender.file.name = file
            appender.file.fileName = ${sys:paddock.logFile}
            rootLogger.level = info
            rootLogger.appenderRef.console.ref = console
            rootLogger.appenderRef.file.ref = file
            """;

    private final Host plain;
    private final LoopDisk volume;
    private final LoopDisk perfData;
    private final OutputPipe output;
    private final Path logging;
    private final InetSocketAddress debugAddress;

    /** Adds to the host with this id, which it creates. The server's files are in {@code folder}. */
    public StallHost(Namespaces namespaces, int id, Path folder) throws IOException {
        plain = namespaces.of(id, folder);
        volume = namespaces.disk(id);
        perfData = namespaces.furtherDisk("perf-" + id, Files.createDirectory(folder.resolve("perf")));
        output = OutputPipe.open(folder.resolve("output"), folder.resolve(Host.LOG_NAME));
        logging = Files.writeString(folder.resolve("log4j2.properties"), LOGGING);
        // Only this test has a route to the address.
        debugAddress = new InetSocketAddress(plain.address(), FreePorts.next());
    }

    /** Returns the place where the server runs. */
    public Host host() {
        List<String> launcher = new ArrayList<>(plain.launcher());
        launcher.addAll(List.of("unshare", "--mount", "sh", "-ec", LAUNCH, "sh"));
        launcher.addAll(List.of(perfData.root().toString(), output.path().toString()));
        return new Host(plain.address(), launcher, plain.disk());
    }

    /** Returns the arguments that the server's JVM needs. */
    public List<String> jvmArguments() {
        return List.of(
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address="
                        + debugAddress.getAddress().getHostAddress() + ":" + debugAddress.getPort(),
                "-Dlog4j2.configurationFile=" + logging,
                "-Dpaddock.logFile=" + plain.disk().resolve("paddock.log"));
    }

    InetSocketAddress debugAddress() {
        return debugAddress;
    }

    LoopDisk volume() {
        return volume;
    }

    LoopDisk perfData() {
        return perfData;
    }

    Obstruction output() {
        return output;
    }

    @Override
    public void close() throws IOException {
        output.finish();
    }
}
