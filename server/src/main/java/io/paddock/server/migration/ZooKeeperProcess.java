package io.paddock.server.migration;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A running ZooKeeper, as Linux shows it. Immutable. Paths are those that the process sees, which in another container
 * may mean nothing here.
 */
public final class ZooKeeperProcess {

    /**
     * The identity with which a process opens files.
     *
     * @param name the user's name, or the id if it has none
     * @param groupIds the supplementary groups
     */
    public record User(String name, int id, int groupId, List<Integer> groupIds) {
        /** Copies the groups. */
        public User {
            groupIds = List.copyOf(groupIds);
        }
    }

    /**
     * The files of the process. An unknown part is empty.
     *
     * @param configFile a path under which this process can read it
     */
    record Installation(String workingDirectory, String configFile, String version, ZooKeeperProgram program) {}

    private final long pid;
    private final User user;
    private final JavaCommand command;
    private final Installation installation;
    private final long openFilesMax;

    ZooKeeperProcess(long pid, User user, JavaCommand command, Installation installation, long openFilesMax) {
        this.pid = pid;
        this.user = user;
        this.command = command;
        this.installation = installation;
        this.openFilesMax = openFilesMax;
    }

    /**
     * Returns the process that writes a log of this configuration, or else a ZooKeeper whose configuration file names
     * the same data directory. Returns empty if there is none, or if Linux hides it from this user.
     */
    public static Optional<ZooKeeperProcess> find(ServerConfig config) {
        return ProcessReader.find(ZooKeeperFolders.of(DataDirectory.of(config)));
    }

    /** Returns the process id. */
    public long pid() {
        return pid;
    }

    /** Returns its user and groups. */
    public User user() {
        return user;
    }

    /** Returns whether its environment is visible. If not, options from {@code JAVA_TOOL_OPTIONS} are missing. */
    public boolean isFullyVisible() {
        return workingDirectory().isPresent();
    }

    /** Returns the system properties from the command line, argument files and the environment, sorted. */
    public Map<String, String> systemProperties() {
        return command.properties();
    }

    /** Returns the maximum heap, unless Java chooses it. */
    public OptionalLong heapBytesMax() {
        return command.heapBytesMax();
    }

    /** Returns its limit on open files. */
    public long openFilesMax() {
        return openFilesMax;
    }

    /** Returns the working directory, which Linux shows only to the same user and to root. */
    public Optional<Path> workingDirectory() {
        return known(installation.workingDirectory()).map(Path::of);
    }

    /** Returns the configuration file on its command line, as a path that this process can read. */
    public Optional<Path> configFile() {
        return known(installation.configFile()).map(Path::of);
    }

    /** Returns the version of ZooKeeper's jar on its class path, such as {@code 3.9.5}. */
    public Optional<String> version() {
        return known(installation.version());
    }

    /** Returns the files that it runs from. */
    public ZooKeeperProgram program() {
        return installation.program();
    }

    /** Returns its JVM options, which may contain passwords. */
    public List<String> javaOptions() {
        return command.options();
    }

    private static Optional<String> known(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
