package io.paddock.server.storage.zookeeper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a process that has ZooKeeper's log open for writing. A ZooKeeper in another container shows in no port of this
 * one. Sees only the processes that Linux shows to this user.
 */
public final class LogWriters {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriters.class);

    private LogWriters() {}

    /** Returns the id of such a process. */
    public static OptionalLong find(ZooKeeperFolders folders) throws IOException {
        Map.Entry<Long, Path> newest = folders.logFiles().lastEntry();
        if (newest == null) {
            return OptionalLong.empty();
        }
        return ProcessHandle.allProcesses()
                .mapToLong(ProcessHandle::pid)
                .filter(pid -> writes(Path.of("/proc", Long.toString(pid)), newest.getValue()))
                .findFirst();
    }

    /** Returns a log that the process has open, unless it writes one in these folders. It may be deleted, or elsewhere. */
    public static Optional<Path> strayLog(long pid, ZooKeeperFolders folders) {
        Optional<Path> stray = Optional.empty();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            for (Path descriptor : descriptors.toList()) {
                Optional<Path> log = writtenLog(descriptor);
                if (log.isPresent()
                        && isForWriting(
                                descriptor, folders.logs().resolve(log.get().getFileName()))) {
                    return Optional.empty();
                }
                stray = stray.or(() -> log);
            }
        } catch (IOException | UncheckedIOException hiddenOrGone) {
            LOG.trace("cannot look at process {}", pid, hiddenOrGone);
        }
        return stray;
    }

    private static Optional<Path> writtenLog(Path descriptor) throws IOException {
        try {
            Path file = Files.readSymbolicLink(descriptor);
            return file.toString().matches(".*/log\\.[0-9a-f]+( \\(deleted\\))?")
                            && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                                    .contains(PosixFilePermission.OWNER_WRITE)
                    ? Optional.of(file)
                    : Optional.empty();
        } catch (NoSuchFileException closed) {
            return Optional.empty();
        }
    }

    private static boolean writes(Path process, Path log) {
        try {
            if (!Files.readString(process.resolve("comm")).strip().equals("java")) {
                return false;
            }
            try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
                return descriptors.anyMatch(descriptor -> isForWriting(descriptor, log));
            }
        } catch (IOException | UncheckedIOException hiddenOrGone) {
            LOG.trace("cannot look at {}", process, hiddenOrGone);
            return false;
        }
    }

    /** The permissions of the link are the mode in which the file was opened. */
    private static boolean isForWriting(Path descriptor, Path log) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(log.getFileName())
                    && Files.isSameFile(descriptor, log)
                    && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException closed) {
            LOG.trace("cannot look at {}", descriptor, closed);
            return false;
        }
    }
}
