package io.paddock.server.migration;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a process from {@code /proc}. Of another user's process, Linux shows only the command line, ids and limits. */
public record ProcessReader(long pid) {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessReader.class);
    private static final Pattern MAIN_CLASS =
            Pattern.compile("org\\.apache\\.zookeeper\\.server\\.(quorum\\.QuorumPeerMain|ZooKeeperServerMain)");
    private static final Pattern LOG_NAME = Pattern.compile("log\\.[0-9a-f]+( \\(deleted\\))?");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    /** The position of the id for file access among the four that Linux lists. */
    private static final int FILE_SYSTEM_ID = 3;

    @FunctionalInterface
    private interface Reading<T> {
        T get() throws IOException;
    }

    /** A transaction log that is open for writing, with the name that its process sees. */
    private record OpenLog(Path name, Object inode) {
        boolean isIn(Path logs) {
            return visible(() -> inodeOf(logs.resolve(name.getFileName())).equals(inode))
                    .orElse(false);
        }
    }

    /** ZooKeeper opens a log only with the first write after its start, so its configuration counts too. */
    static Optional<ZooKeeperProcess> find(ZooKeeperFolders folders) {
        List<ProcessReader> javas = javas();
        return Stream.concat(
                        javas.stream().filter(java -> java.writesLogIn(folders.logs())),
                        javas.stream()
                                .filter(java -> visible(() -> java.isConfiguredFor(folders))
                                        .orElse(false)))
                .flatMap(java -> visible(java::read).stream())
                .findFirst();
    }

    /** Returns the client port of another member of the ensemble that runs on this machine. */
    public static Optional<Integer> clientPortOf(EnsembleMember member) {
        return javas().stream()
                .flatMap(java ->
                        visible(() -> java.clientPortAs(member)).stream().flatMap(Optional::stream))
                .findFirst();
    }

    private Optional<Integer> clientPortAs(EnsembleMember member) throws IOException {
        Properties lines = configuration();
        String ports =
                ":" + member.raftAddress().port() + ":" + member.peerAddress().port();
        Path myid = Path.of(lines.getProperty("dataDir", "").trim(), "myid");
        boolean isMember = lines.getProperty("server." + member.id(), "").contains(ports)
                && text(reachable(myid)).strip().equals(Integer.toString(member.id()));
        return isMember
                ? Optional.of(
                        Integer.valueOf(lines.getProperty("clientPort", "").trim()))
                : Optional.empty();
    }

    private static List<ProcessReader> javas() {
        return ProcessHandle.allProcesses()
                .map(process -> new ProcessReader(process.pid()))
                .filter(process -> visible(process::isJava).orElse(false))
                .toList();
    }

    private static <T> Optional<T> visible(Reading<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (IOException | UncheckedIOException | IllegalArgumentException hiddenOrGone) {
            LOG.trace("cannot look at a process", hiddenOrGone);
            return Optional.empty();
        }
    }

    private Path entry(String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private boolean isJava() throws IOException {
        return text(entry("comm")).startsWith("java");
    }

    /** Returns a process that writes a log there. A ZooKeeper in another container shows in no port of this one. */
    static Optional<ProcessReader> logWriter(ZooKeeperFolders folders) {
        return javas().stream().filter(java -> java.writesLogIn(folders.logs())).findFirst();
    }

    /** Returns a log that the process writes, unless one of them is in this directory. It may be deleted, or elsewhere. */
    Optional<Path> strayLog(Path logs) {
        List<OpenLog> open = openLogs();
        return open.stream().anyMatch(log -> log.isIn(logs))
                ? Optional.empty()
                : open.stream().map(OpenLog::name).findFirst();
    }

    /** A log that was deleted there counts too. */
    private boolean writesLogIn(Path logs) {
        return openLogs().stream()
                .anyMatch(log -> log.isIn(logs)
                        || visible(() -> Files.isSameFile(reachable(log.name().getParent()), logs))
                                .orElse(false));
    }

    private List<OpenLog> openLogs() {
        return visible(this::descriptors).orElse(List.of()).stream()
                .flatMap(descriptor ->
                        visible(() -> openLog(descriptor)).stream().flatMap(Optional::stream))
                .toList();
    }

    private List<Path> descriptors() throws IOException {
        try (Stream<Path> descriptors = Files.list(entry("fd"))) {
            return descriptors.toList();
        }
    }

    /** The permissions of the link are the mode in which the file was opened. */
    private static Optional<OpenLog> openLog(Path descriptor) throws IOException {
        Path file = Files.readSymbolicLink(descriptor);
        boolean isLog = LOG_NAME.matcher(String.valueOf(file.getFileName())).matches()
                && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE);
        return isLog ? Optional.of(new OpenLog(file, inodeOf(descriptor))) : Optional.empty();
    }

    private static Object inodeOf(Path file) throws IOException {
        return Files.getAttribute(file, "fileKey");
    }

    private boolean isConfiguredFor(ZooKeeperFolders folders) throws IOException {
        String dataDir = configuration().getProperty("dataDir", "").trim();
        return !dataDir.isEmpty()
                && Files.isSameFile(reachable(Path.of(dataDir, DataDirectory.ZOOKEEPER)), folders.snapshots());
    }

    /** Returns no lines unless the process is a ZooKeeper with a readable file. */
    private Properties configuration() throws IOException {
        Properties lines = new Properties();
        Optional<Path> file = configFile(command());
        if (file.isPresent()) {
            try (InputStream in = Files.newInputStream(file.get())) {
                lines.load(in);
            }
        }
        return lines;
    }

    private Optional<Path> configFile(JavaCommand command) {
        if (command.program().stream().noneMatch(MAIN_CLASS.asMatchPredicate())) {
            return Optional.empty();
        }
        return command.program().stream()
                .skip(1)
                .reduce((first, second) -> second)
                .map(name -> reachable(Path.of(name)))
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file));
    }

    /** Returns the path under which this process reaches a file of the other one, which may be in a container. */
    public Path reachable(Path path) {
        Path absolute = absolute(path);
        Path inside = entry("root/" + absolute);
        boolean isOnlyInside = visible(() -> !Files.isSameFile(inside, absolute))
                .or(() -> visible(() -> DurableFiles.exists(inside)))
                .orElse(false);
        return isOnlyInside ? inside : absolute;
    }

    private Path absolute(Path path) {
        return link("cwd").map(directory -> directory.resolve(path)).orElse(path);
    }

    private Optional<Path> link(String name) {
        return visible(() -> Files.readSymbolicLink(entry(name)));
    }

    private List<String> strings(String name) throws IOException {
        return Pattern.compile("\0").splitAsStream(text(entry(name))).toList();
    }

    private JavaCommand command() throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (String variable : visible(() -> strings("environ")).orElse(List.of())) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2 && parts[0].matches(".*JAVA.*_OPTIONS|CLASSPATH")) {
                environment.put(parts[0], parts[1]);
            }
        }
        return JavaCommand.parse(
                strings("cmdline").stream().skip(1).toList(), environment, name -> text(reachable(Path.of(name))));
    }

    private ZooKeeperProcess read() throws IOException {
        JavaCommand command = command();
        List<Path> classPath = classPath(command);
        var installation = new ZooKeeperProcess.Installation(
                link("cwd").map(Path::toString).orElse(""),
                configFile(command).map(Path::toString).orElse(""),
                classPath.stream()
                        .filter(jar -> String.valueOf(jar.getFileName()).contains("zookeeper"))
                        .flatMap(jar -> visible(() -> version(jar)).stream().flatMap(Optional::stream))
                        .findFirst()
                        .orElse(""),
                program(classPath));
        return new ZooKeeperProcess(pid, user(), command, installation, openFilesMax());
    }

    private ZooKeeperProgram program(List<Path> classPath) {
        List<Path> jars = classPath.stream()
                .filter(path -> Files.isRegularFile(reachable(path)))
                .toList();
        // After an update of Java, the next start uses the new file with the same name.
        return link("exe")
                .map(java -> Path.of(java.toString().replace(" (deleted)", "")))
                .filter(java -> Stream.concat(Stream.of(java), jars.stream())
                        .allMatch(path -> reachable(path).equals(path)))
                .map(java -> new ZooKeeperProgram(java.toString(), jars))
                .orElse(ZooKeeperProgram.UNKNOWN);
    }

    private List<Path> classPath(JavaCommand command) {
        List<Path> paths = new ArrayList<>();
        for (String name : command.classPath().split(":", -1)) {
            Path path = absolute(Path.of(name));
            paths.addAll(
                    path.endsWith("*")
                            ? visible(() -> jarsIn(path.resolveSibling(""))).orElse(List.of())
                            : List.of(path));
        }
        return List.copyOf(paths);
    }

    private List<Path> jarsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(reachable(directory))) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .map(file -> directory.resolve(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private Optional<String> version(Path path) throws IOException {
        Path file = reachable(path);
        try (JarFile jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            if (manifest == null || jar.getEntry("org/apache/zookeeper/server/ZooKeeperServer.class") == null) {
                return Optional.empty();
            }
            String names = manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION) + " "
                    + file.getFileName();
            return VERSION.matcher(names).results().map(MatchResult::group).findFirst();
        }
    }

    /** Returns the identity with which it opens files. */
    public ZooKeeperProcess.User user() throws IOException {
        int id = numbers("status", "Uid:").get(FILE_SYSTEM_ID).intValue();
        return new ZooKeeperProcess.User(
                ProcessHandle.of(pid).flatMap(process -> process.info().user()).orElse(Integer.toString(id)),
                id,
                numbers("status", "Gid:").get(FILE_SYSTEM_ID).intValue(),
                numbers("status", "Groups:").stream().map(Long::intValue).toList());
    }

    /** Returns its limit on open files. */
    public long openFilesMax() throws IOException {
        return numbers("limits", "Max open files").stream().findFirst().orElse(Long.MAX_VALUE);
    }

    private List<Long> numbers(String file, String label) throws IOException {
        return text(entry(file))
                .lines()
                .filter(line -> line.startsWith(label))
                .flatMap(line -> NUMBER.matcher(line).results())
                .map(number -> Long.valueOf(number.group()))
                .toList();
    }
}
