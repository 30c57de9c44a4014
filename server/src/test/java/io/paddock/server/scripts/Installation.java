package io.paddock.server.scripts;

import io.paddock.cluster.ensemble.ClassLocation;
import io.paddock.quorum.Vote;
import io.paddock.raft.DurableFiles;
import io.paddock.textfile.TextFile;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.commons.io.ByteOrderMark;

/**
 * A copy of the scripts with built jars next to them, in which a stand-in usually takes the server's place: it reads the
 * configuration, reports like the real server and opens no port. {@code paddock.clusterName} selects its behaviour.
 */
final class Installation implements AutoCloseable {
    private static final int SECONDS_MAX = 60;
    private static final String JAR = "paddock-server-0.jar";
    private static final String FLAGS = "-XX:TieredStopAtLevel=1 -Dzookeeper.maxCnxns=7\n-Dzookeeper.second=line\n";

    private static final String STAND_IN = """
            package io.paddock.server;

            import io.paddock.server.config.*;
            import io.paddock.server.process.StartReport;
            import java.lang.management.ManagementFactory;
            import java.util.*;

            public final class Main {
                public static void main(String[] arguments) {
                    StartReport report = StartReport.of(System.getProperties());
                    ServerConfig config;
                    try {
                        config = ConfigLoader.load(arguments, System.getProperties()).config();
                    } catch (ConfigException wrong) {
                        report.failed(wrong.getMessage());
                        System.exit(2);
                        return;
                    }
                    switch (config.ensemble().clusterName()) {
                        case "printing" -> {
                            System.out.println(ManagementFactory.getRuntimeMXBean().getInputArguments());
                            return;
                        }
                        case "failing" -> {
                            report.failed("on request");
                            System.exit(3);
                        }
                        case "dying" -> {
                            System.err.println("last words");
                            System.exit(4);
                        }
                        case "warning" -> {
                            report.warning("tickTme is unknown");
                            report.console("http://stand-in:3/", java.net.URI.create("file:///login.html"));
                        }
                        default -> {}
                    }
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("stopped cleanly")));
                    if (config.ensemble().isStandalone()) {
                        report.serving("stand-in:1");
                    } else {
                        // The peers appear once the script has reported that the server waits for them.
                        Optional<ProcessHandle> script = ProcessHandle.current().parent();
                        report.waitingForPeers();
                        script.orElseThrow().onExit().join();
                        report.serving("stand-in:2");
                    }
                    new java.util.concurrent.Semaphore(0).acquireUninterruptibly();
                }
            }
            """;

    private final Path root;
    private final Path workingDirectory;

    /** The output and errors of a script, and its exit status. */
    record Outcome(int status, String text) {}

    /** Uses the jars that {@link #buildStandIn} or {@link #buildServer} has written, which tests can share. */
    Installation(Path workingDirectory, Path jars) throws IOException {
        this.workingDirectory = workingDirectory;
        this.root = workingDirectory.resolve("installed in a place with blanks");
        copy(Path.of("..", "bin"), root.resolve("bin"));
        copy(Path.of("..", "libexec"), root.resolve("libexec"));
        copy(Path.of("..", "conf"), root.resolve("conf"));
        Path target = root.resolve("server/target");
        copy(jars.resolve("lib"), target.resolve("lib"));
        Files.copy(jars.resolve(JAR), target.resolve(JAR));
    }

    /** Writes a jar that refers to the real server on the class path of this test. */
    static void buildServer(Path jars) throws IOException {
        Files.createDirectories(jars.resolve("lib"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .filter(entry -> !entry.isEmpty() && !entry.endsWith("test-classes"))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        try (OutputStream file = Files.newOutputStream(jars.resolve(JAR))) {
            new JarOutputStream(file, manifest).close();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(file, to.resolve(file.getFileName()));
                Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
            }
        }
    }

    static void buildStandIn(Path jars) throws IOException {
        Path jar = jars.resolve(JAR);
        Files.createDirectories(jars.resolve("lib"));
        Path built = Path.of("target", "classes");
        Path source = Files.writeString(jars.resolve("Main.java"), STAND_IN);
        String alias = "src/main/java/io/paddock/server/QuorumPeerMain.java";
        Path classes = Files.createDirectories(jars.resolve("classes"));
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", built.toString(), "-d", classes.toString(), source.toString(), alias);
        if (status != 0) {
            throw new IllegalStateException("expected the stand-in to compile but javac ended with " + status);
        }
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream entries = new JarOutputStream(file)) {
            addAll(entries, classes, classes);
            for (Path module : List.of(
                    ClassLocation.of(TextFile.class),
                    ClassLocation.of(ByteOrderMark.class),
                    ClassLocation.of(DurableFiles.class),
                    ClassLocation.of(Vote.class))) {
                if (Files.isDirectory(module)) {
                    addAll(entries, module, module.resolve("io"));
                } else {
                    Files.copy(module, jar.resolveSibling("lib").resolve(module.getFileName()));
                }
            }
            for (String part : List.of("config", "storage", "process", "launch")) {
                addAll(entries, built, built.resolve("io/paddock/server").resolve(part));
            }
        }
    }

    private static void addAll(JarOutputStream entries, Path base, Path from) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                entries.putNextEntry(new JarEntry(base.relativize(file).toString()));
                Files.copy(file, entries);
                entries.closeEntry();
            }
        }
    }

    Path script(String name) {
        return root.resolve("bin").resolve(name);
    }

    Outcome run(String script, String... arguments) throws IOException, InterruptedException {
        return runProgram(script(script), arguments);
    }

    /** Calls a function of the files that the scripts include, and returns its output. */
    Outcome call(String function, String... arguments) throws IOException, InterruptedException {
        String text = Stream.of("env", "build", "jvm")
                        .map(name -> ". '" + script("../libexec/paddock-" + name + ".sh") + "'; ")
                        .collect(Collectors.joining())
                + "find_java; find_server_jar; " + function + " \"$@\"";
        List<String> command = new ArrayList<>(List.of("-c", text, "bash"));
        command.addAll(List.of(arguments));
        return runProgram("", Path.of("bash"), command.toArray(String[]::new));
    }

    Outcome runProgram(Path program, String... arguments) throws IOException, InterruptedException {
        return runProgram(FLAGS, program, arguments);
    }

    private Outcome runProgram(String flags, Path program, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        Path output = workingDirectory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KAFKA_") || name.equals("CLASSPATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PADDOCK_TRAINING_DELAY", "never");
        builder.environment().put("PADDOCK_HEAP", "64m");
        builder.environment().put("SERVER_JVMFLAGS", flags);
        builder.environment().put("JVMFLAGS", "-Dzookeeper.further=flag");
        Process process = builder.start();
        if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IllegalStateException(command + " did not end; it printed: " + Files.readString(output));
        }
        return new Outcome(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }

    long pid(Path dataDir) throws IOException {
        return Long.parseLong(Files.readString(dataDir.resolve("paddock.pid")).trim());
    }

    /** Kills what a failed test left running. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(workingDirectory)) {
            for (Path file : files.filter(path -> path.endsWith("paddock.pid")).toList()) {
                ProcessHandle.of(pid(file.getParent())).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }
}
