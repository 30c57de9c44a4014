package io.paddock.provision.file;

import io.paddock.backupfile.SyncingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Writes to a path that the user has named, so that only the user can read the result.
 *
 * <p>A regular file is written under a temporary name and then renamed: it is complete and on disk, or unchanged. Links
 * stay, and the file that they lead to is replaced. Pipes, devices and open descriptors get the bytes as they come.
 */
public final class TargetFile {
    private static final Path STANDARD_OUTPUT = Path.of("/dev/fd/1");
    /** Leaves room for the rest of a temporary name within 255 bytes. */
    private static final int PREFIX_CODE_POINTS_MAX = 50;

    /** Java remembers each name that it deletes at the exit, so a process that runs for months must repeat its names. */
    private static final String OF_THIS_PROCESS =
            Long.toHexString(ThreadLocalRandom.current().nextLong());

    private TargetFile() {}

    /** Returns whether the name is {@code -}, or another name for standard output. */
    public static boolean isStandardOutput(Path target) {
        try {
            return target.toString().equals("-")
                    || (isDescriptor(withoutLinks(target)) && Files.isSameFile(target, STANDARD_OUTPUT));
        } catch (IOException unreachable) {
            // The attempt to write reports the reason.
            return false;
        }
    }

    /** Writes the contents. If that fails, no temporary file remains. */
    public static <E extends Exception> void write(Path target, Contents<E> contents)
            throws IOException, InterruptedException, E {
        Path file = withoutLinks(target);
        if (isReplaceable(file)) {
            replace(file, contents);
            return;
        }
        if (Files.isRegularFile(file) && !isDescriptor(file)) {
            overwriteWhenComplete(file, contents);
        } else {
            overwrite(file, contents);
        }
    }

    /**
     * Gives a regular file these bytes and permissions in one step, or fails. Leaves a file alone that has both.
     *
     * @return whether its bytes have changed
     */
    public static boolean update(Path target, byte[] bytes, Set<PosixFilePermission> permissions) throws IOException {
        Path file = withoutLinks(target);
        boolean exists = Files.exists(file);
        if (isDescriptor(file) || (exists && !Files.isRegularFile(file))) {
            throw new IOException("it is not a regular file");
        }
        boolean isSame = exists
                && Files.size(file) == bytes.length
                && Files.isReadable(file)
                && Arrays.equals(Files.readAllBytes(file), bytes);
        if (isSame && Files.getPosixFilePermissions(file).equals(permissions)) {
            return false;
        }
        // A hidden name, because services read all files of a directory.
        Path unfinished = file.resolveSibling("." + prefix(file) + OF_THIS_PROCESS);
        unfinished.toFile().deleteOnExit();
        try {
            OwnerOnlyFiles.create(unfinished, bytes);
            OwnerOnlyFiles.force(unfinished);
            if (exists) {
                keepOwners(file, unfinished);
            }
            Files.setPosixFilePermissions(unfinished, permissions);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        return !isSame;
    }

    /** Whom the permissions mean must not change. But anybody may have put a file into a directory such as /tmp. */
    private static void keepOwners(Path file, Path successor) throws IOException {
        if (Files.getPosixFilePermissions(file.getParent()).contains(PosixFilePermission.OTHERS_WRITE)) {
            return;
        }
        PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class);
        PosixFileAttributeView next =
                Files.getFileAttributeView(successor, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            next.setGroup(old.group());
            next.setOwner(old.owner());
        } catch (FileSystemException notPermitted) {
            // Only root may give a file away, or to a group of which it is no member. The file is then the writer's.
        }
    }

    /** In a read-only directory, nothing can be renamed. The old bytes still stay until the new ones are complete. */
    private static <E extends Exception> void overwriteWhenComplete(Path file, Contents<E> contents)
            throws IOException, InterruptedException, E {
        Path complete = Files.createTempFile("paddock-", ".part");
        complete.toFile().deleteOnExit();
        try {
            overwrite(complete, contents);
            overwrite(file, out -> Files.copy(complete, out));
            OwnerOnlyFiles.force(file);
        } finally {
            Files.deleteIfExists(complete);
        }
    }

    private static <E extends Exception> void overwrite(Path file, Contents<E> contents)
            throws IOException, InterruptedException, E {
        OwnerOnlyFiles.restrict(file);
        try (OutputStream out =
                Files.newOutputStream(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            contents.writeTo(out);
        }
    }

    /** Follows links up to a descriptor, whose link may name a pipe or a deleted file. */
    private static Path withoutLinks(Path target) throws IOException {
        try {
            // Fails for a loop, and for another user's link that the system refuses to follow.
            Files.readAttributes(target, BasicFileAttributes.class);
        } catch (NoSuchFileException isNew) {
            // The file is created where the links end.
        }
        Path file = target.toAbsolutePath();
        while (Files.isSymbolicLink(file) && !isDescriptor(file)) {
            file = file.resolveSibling(Files.readSymbolicLink(file));
        }
        return file;
    }

    private static boolean isDescriptor(Path file) throws IOException {
        Path folder = file.getParent() == null ? file : file.getParent().toRealPath();
        return folder.startsWith("/proc") || folder.startsWith("/dev/fd");
    }

    private static boolean isReplaceable(Path file) throws IOException {
        return !Files.exists(file)
                || (Files.isRegularFile(file) && !isDescriptor(file) && Files.isWritable(file.getParent()));
    }

    private static <E extends Exception> void replace(Path file, Contents<E> contents)
            throws IOException, InterruptedException, E {
        // Java creates temporary files for their owner only.
        Path unfinished = Files.createTempFile(file.getParent(), prefix(file), ".part");
        // Ctrl-C ends a single command without running its finally blocks.
        unfinished.toFile().deleteOnExit();
        try {
            try (OutputStream out = new SyncingOutput(FileChannel.open(unfinished, StandardOpenOption.WRITE))) {
                contents.writeTo(out);
            }
            OwnerOnlyFiles.force(unfinished);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static String prefix(Path file) {
        String name = file.getFileName().toString();
        int codePoints = Math.min(PREFIX_CODE_POINTS_MAX, name.codePointCount(0, name.length()));
        return name.substring(0, name.offsetByCodePoints(0, codePoints)) + ".";
    }

    /** Produces the bytes of a file. It may close the stream. */
    public interface Contents<E extends Exception> {
        /** Writes all bytes. */
        void writeTo(OutputStream out) throws IOException, InterruptedException, E;
    }
}
