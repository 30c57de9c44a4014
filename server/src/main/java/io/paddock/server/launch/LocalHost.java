package io.paddock.server.launch;

import com.sun.management.OperatingSystemMXBean;
import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ConfigException;
import io.paddock.server.process.SystemErrors;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The machine on which this process runs. */
final class LocalHost implements Host {
    private static final int OWNER_WRITES = 0200;
    private static final int GROUP_WRITES = 020;
    private static final int OTHERS_WRITE = 02;

    @Override
    public Optional<String> read(Path path) throws ConfigException {
        try {
            return DurableFiles.exists(path) ? Optional.of(TextFile.readLeniently(path)) : Optional.empty();
        } catch (IOException failed) {
            throw unreadable(path, failed);
        }
    }

    @Override
    public boolean exists(Path path) throws ConfigException {
        try {
            return (path.getParent() == null || Files.isDirectory(path.getParent())) && DurableFiles.exists(path);
        } catch (AccessDeniedException ofAnotherUser) {
            // The launcher also looks at other programs' volumes. The server checks the directories that it gets.
            return false;
        } catch (IOException failed) {
            throw unreadable(path, failed);
        }
    }

    @Override
    public List<String> list(Path directory) throws ConfigException {
        if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (IOException failed) {
            throw unreadable(directory, failed);
        }
    }

    @Override
    public boolean isDirectory(Path path) {
        return Files.isDirectory(path);
    }

    @Override
    public boolean isWritable(Path path) {
        return Files.isWritable(path);
    }

    @Override
    public boolean isWritableBy(User user, Path path) throws ConfigException {
        if (!isWritable(path)) {
            return false;
        }
        User owner = owner(path);
        long mode = attribute(path, "mode");
        if (owner.id() == user.id()) {
            return (mode & OWNER_WRITES) != 0;
        }
        boolean isInGroup = owner.groupId() == user.groupId() || keepsGroup(owner.groupId());
        return (mode & (isInGroup ? GROUP_WRITES : OTHERS_WRITE)) != 0;
    }

    /** The entry point keeps its groups, except root's. */
    private boolean keepsGroup(long id) throws ConfigException {
        String status = read(Path.of("/proc/self/status")).orElse("");
        return id != 0
                && Pattern.compile("(?m)^(Gid|Groups):.*\\b" + id + "\\b")
                        .matcher(status)
                        .find();
    }

    @Override
    public User owner(Path path) throws ConfigException {
        return new User(attribute(path, "uid"), attribute(path, "gid"));
    }

    private static long attribute(Path path, String name) throws ConfigException {
        try {
            return Integer.toUnsignedLong((Integer) Files.getAttribute(path, "unix:" + name));
        } catch (IOException failed) {
            throw unreadable(path, failed);
        }
    }

    @Override
    public Path workingDirectory() {
        return Path.of("").toAbsolutePath();
    }

    @Override
    public Path realPath(Path path) throws ConfigException {
        try {
            return Files.isDirectory(path)
                    ? path.toRealPath()
                    : realPath(path.getParent()).resolve(path.getFileName());
        } catch (IOException failed) {
            throw unreadable(path, failed);
        }
    }

    @Override
    public int cpuCount() {
        return Runtime.getRuntime().availableProcessors();
    }

    @Override
    public long memoryBytes() {
        try {
            return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                    ? system.getTotalMemorySize()
                    : Long.MAX_VALUE;
        } catch (RuntimeException | Error unknown) {
            // Java fails with some cgroups. The caller reads their limits too, and the server logs the failure.
            return Long.MAX_VALUE;
        }
    }

    @Override
    public boolean isLinux() {
        return System.getProperty("os.name").equals("Linux");
    }

    private static ConfigException unreadable(Path path, IOException failed) {
        return new ConfigException("cannot read " + path + ": " + SystemErrors.explain(failed));
    }
}
