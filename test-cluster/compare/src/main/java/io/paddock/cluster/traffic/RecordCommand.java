package io.paddock.cluster.traffic;

import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.common.PathUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code paddock compare record}. It ends with the JVM, or when its thread is interrupted. */
@Command(
        name = "paddock compare record",
        description = "Forwards an application's connections to a server, and records its requests until Ctrl-C.",
        footer =
                "%nOnly you can read FILE. Stand-ins replace credentials and data. See docs/zookeeper/compare.md#replay-your-own-traffic.",
        abbreviateSynopsis = true,
        sortOptions = false)
public final class RecordCommand implements Subcommand {
    private static final Pattern ADDRESS = Pattern.compile("([^,/]+):(\\d{1,5})");
    private static final String NO_TREE = "none";

    @Parameters(paramLabel = "FILE", description = "the new recording")
    private Path file;

    @Option(
            names = "--server",
            required = true,
            paramLabel = "HOST:PORT",
            description = "one server of ZooKeeper or Paddock (required)")
    private String server;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "the address for the application (${DEFAULT-VALUE})")
    private String listen = "127.0.0.1:2191";

    @Option(names = "--tree", paramLabel = "PATH|none", description = "the znodes to copy first (${DEFAULT-VALUE})")
    private String tree = "/";

    @Option(
            names = "--auth-file",
            paramLabel = "FILE",
            description = "lines of user:password, with which to read these znodes")
    private Optional<Path> authFile = Optional.empty();

    @Option(names = "--keep-data", description = "record the real data of znodes, which may contain secrets")
    private boolean keepsData;

    @Option(names = "--help", usageHelp = true, description = "print this")
    boolean wantsHelp;

    @Override
    public int execute(PrintStream out) throws IOException, InterruptedException {
        InetSocketAddress upstream = address(server);
        InetSocketAddress own = address(listen);
        if (upstream.equals(own)) {
            throw new IllegalArgumentException("--listen and --server are both " + server);
        }
        if (!tree.equals(NO_TREE)) {
            PathUtils.validatePath(tree);
        }
        List<String> credentials = authFile.isPresent() ? Files.readAllLines(authFile.get()) : List.of();
        try (RecordingProxy proxy = new RecordingProxy(own);
                Writer writer = ScriptFile.createPrivate(file)) {
            Recorder recorder = new Recorder(
                    new RecordingWriter(writer, keepsData),
                    failure -> out.println(cannotWrite(failure) + ". The proxy only forwards from now on."));
            if (!tree.equals(NO_TREE)) {
                out.println("Copying " + tree + " from " + server + " ...");
                copyTree(upstream, credentials, recorder);
            }
            proxy.start(upstream, recorder);
            return recordUntilStopped(recorder, own.getHostString() + ":" + proxy.port(), out);
        }
    }

    private static InetSocketAddress address(String text) {
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected one HOST:PORT but got " + text);
        }
        InetSocketAddress address = new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("unknown host in " + text);
        }
        return address;
    }

    private void copyTree(InetSocketAddress upstream, List<String> credentials, Recorder recorder)
            throws IOException, InterruptedException {
        try {
            TreeCopy.copy(upstream, credentials, tree, recorder);
        } catch (IOException | DeadlinePassedException e) {
            Files.delete(file);
            throw new IOException(
                    "cannot copy " + tree + " from " + server + ": " + e.getMessage()
                            + ". If the server requires SASL, add --tree none",
                    e);
        }
    }

    private int recordUntilStopped(Recorder recorder, String address, PrintStream out) {
        // A signal is the regular end, so it must not determine the exit status.
        Thread atExit = new Thread(() -> Runtime.getRuntime().halt(finish(recorder, out)), "record-at-exit");
        Runtime.getRuntime().addShutdownHook(atExit);
        out.println("Recording. Connect your application to " + address + ", and press Ctrl-C when it is done.");
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException stopped) {
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
        return finish(recorder, out);
    }

    private int finish(Recorder recorder, PrintStream out) {
        try {
            out.println(recorder.finish());
            out.println("Replay it with: paddock compare replay " + file);
            return 0;
        } catch (IOException e) {
            out.println(cannotWrite(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return INVALID;
    }

    private String cannotWrite(IOException failure) {
        return "cannot write " + file + ": " + failure.getMessage();
    }
}
