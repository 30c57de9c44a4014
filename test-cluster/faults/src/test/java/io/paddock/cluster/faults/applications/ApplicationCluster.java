package io.paddock.cluster.faults.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ClassLocation;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.time.Deadline;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The processes of an application: its nodes, identified by their ports, and one client. Owned by the test's thread. */
final class ApplicationCluster implements AutoCloseable {
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(20);
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(3);
    /** HBase's start script opens these packages. Kafka does not start with Turkish letter case. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Duser.language=en",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");

    private final Application application;
    private final Path directory;
    private final String connectString;
    private final List<String> furtherJvmOptions;
    private final Map<Integer, List<Process>> nodes = new TreeMap<>();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final Thread killAtExit = new Thread(() -> kill(processes), "kill-application");
    private Optional<Process> client = Optional.empty();

    ApplicationCluster(Application application, LocalEnsemble ensemble) throws IOException {
        this(application, ensemble, "", List.of());
    }

    /** @param chroot empty for none */
    ApplicationCluster(Application application, LocalEnsemble ensemble, String chroot, List<String> furtherJvmOptions)
            throws IOException {
        this.application = application;
        this.directory = Files.createDirectory(ensemble.folder().resolve("application"));
        this.connectString = ensemble.connectString() + chroot;
        this.furtherJvmOptions = List.copyOf(furtherJvmOptions);
        Runtime.getRuntime().addShutdownHook(killAtExit);
    }

    /** Downloads the libraries, and compiles the client against them. */
    void install() throws IOException, InterruptedException {
        run(List.of(
                "mvn",
                "-q",
                "-B",
                "-f",
                application.sources().resolve("pom.xml").toString(),
                "dependency:build-classpath",
                "-Dmdep.outputFile=" + directory.resolve("libraries")));
        List<String> javac =
                new ArrayList<>(List.of(jdkProgram("javac"), "-proc:none", "-d", "classes", "-cp", classPath()));
        try (DirectoryStream<Path> sources = Files.newDirectoryStream(application.sources(), "*.java")) {
            sources.forEach(source -> javac.add(source.toString()));
        }
        run(javac);
    }

    private void run(List<String> command) throws IOException, InterruptedException {
        Process process = startLogged(command, "install.log");
        boolean hasSucceeded =
                process.waitFor(INSTALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
        assertThat(hasSucceeded)
                .as(Files.readString(directory.resolve("install.log")))
                .isTrue();
    }

    void startNode() throws IOException {
        int port = FreePorts.next();
        List<Process> node = new ArrayList<>();
        for (List<String> program : application.nodePrograms(port, connectString)) {
            node.add(startLogged(java(program), "node-" + port + "-" + node.size() + ".log"));
        }
        nodes.put(port, node);
    }

    void startClient() throws IOException {
        List<String> program = new ArrayList<>(List.of(application.clientClass()));
        ports().forEach(port -> program.add("127.0.0.1:" + port));
        client = Optional.of(start(new ProcessBuilder(java(program))
                .redirectError(directory.resolve("client.log").toFile())));
    }

    /** Returns the nodes that the test has not killed. */
    Set<Integer> ports() {
        return new TreeSet<>(nodes.keySet());
    }

    void killNode(int port) {
        kill(Objects.requireNonNull(nodes.remove(port), "no live node has the port " + port));
    }

    void expectNodesAlive() {
        nodes.forEach((port, node) ->
                assertThat(node).as("node %d, logs in %s", port, directory).allMatch(Process::isAlive));
    }

    /** Runs a command once, and fails if the client does. */
    int ask(StoreClient.Command command) throws InterruptedException {
        Process process = client.orElseThrow();
        String what = "the client answers " + command + ", logs in " + directory;
        try {
            process.outputWriter().append(command.name()).append('\n').flush();
            Deadline deadline = Deadline.in(ANSWER_TIMEOUT);
            while (!process.inputReader().ready()) {
                expectNodesAlive();
                assertThat(process.isAlive() && !deadline.hasPassed()).as(what).isTrue();
                Deadline.pause();
            }
            return Integer.parseInt(process.inputReader().readLine());
        } catch (IOException e) {
            throw new UncheckedIOException("expected that " + what, e);
        }
    }

    /** Runs a program with the libraries and JVM options of the nodes, and returns its output, whatever its status. */
    String outputOf(List<String> program) throws IOException, InterruptedException {
        Process process = startLogged(java(program), "program.log");
        assertThat(process.waitFor(ANSWER_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("%s ends, logs in %s", program, directory)
                .isTrue();
        return Files.readString(directory.resolve("program.log"));
    }

    private List<String> java(List<String> program) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                jdkProgram("java"),
                "-cp",
                classPath(),
                "-Djava.io.tmpdir=" + directory,
                "-Densemble=" + connectString,
                "-Dsources=" + application.sources()));
        command.addAll(JVM_OPTIONS);
        command.addAll(furtherJvmOptions);
        command.addAll(program);
        return command;
    }

    /** Contains none of Paddock's libraries, so the application uses its own ZooKeeper client. */
    private String classPath() throws IOException {
        return String.join(
                File.pathSeparator,
                "classes",
                application.sources().toString(),
                Files.readString(directory.resolve("libraries")),
                ClassLocation.of(StoreClient.class).toString(),
                ClassLocation.of(Deadline.class).toString());
    }

    private static String jdkProgram(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private Process startLogged(List<String> command, String log) throws IOException {
        return start(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(log).toFile()));
    }

    private Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.directory(directory.toFile()).start();
        processes.add(process);
        return process;
    }

    private static void kill(List<Process> victims) {
        victims.forEach(Process::destroyForcibly);
        victims.forEach(process -> process.onExit().join());
    }

    @Override
    public void close() {
        kill(processes);
        Runtime.getRuntime().removeShutdownHook(killAtExit);
    }
}
