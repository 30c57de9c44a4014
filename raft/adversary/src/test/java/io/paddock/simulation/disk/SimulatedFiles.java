package io.paddock.simulation.disk;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces {@link Files}; each method replaces the one of the same name. Methods that are missing here fail, because
 * they do not find the simulated disks.
 */
public final class SimulatedFiles {

    private SimulatedFiles() {}

    static FileChannel open(Path path, Set<? extends OpenOption> options) throws IOException {
        Disk disk = Disk.of(path);
        boolean isWritten = options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND);
        if (isWritten
                && (options.contains(StandardOpenOption.CREATE_NEW)
                        || (options.contains(StandardOpenOption.CREATE) && disk.find(path) == null))) {
            disk.create(path, new StoredFile());
        }
        Node node = disk.find(path);
        if (node == null) {
            throw new NoSuchFileException(path.toString());
        }
        FileChannel channel = new SimulatedFileChannel(disk, node, options.contains(StandardOpenOption.APPEND));
        if (isWritten && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            channel.truncate(0);
        }
        return channel;
    }

    public static boolean exists(Path path, LinkOption... options) throws IOException {
        return Disk.of(path).find(path) != null;
    }

    public static boolean isDirectory(Path path, LinkOption... options) throws IOException {
        return Disk.of(path).find(path) instanceof Directory;
    }

    public static boolean notExists(Path path, LinkOption... options) throws IOException {
        return !exists(path);
    }

    /** Reports only whether the path is a directory. */
    public static <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (!exists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        return type.cast(new FileKind(isDirectory(path)));
    }

    public static boolean isWritable(Path path) throws IOException {
        return exists(path);
    }

    public static long size(Path path) throws IOException {
        return Disk.of(path).file(path).length();
    }

    public static Path createFile(Path path, FileAttribute<?>... attributes) throws IOException {
        Disk.of(path).create(path, new StoredFile());
        return path;
    }

    public static Path createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        Disk.of(path).create(path, new Directory());
        return path;
    }

    public static Path createDirectories(Path path, FileAttribute<?>... attributes) throws IOException {
        if (!exists(path)) {
            createDirectories(path.toAbsolutePath().getParent());
            createDirectory(path);
        }
        return path;
    }

    public static void delete(Path path) throws IOException {
        Disk.of(path).delete(path);
    }

    public static boolean deleteIfExists(Path path) throws IOException {
        boolean isThere = exists(path);
        if (isThere) {
            delete(path);
        }
        return isThere;
    }

    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        Disk.of(from).move(from, to);
        return to;
    }

    public static Path copy(Path from, Path to, CopyOption... options) throws IOException {
        return isDirectory(from) ? createDirectory(to) : write(to, readAllBytes(from), StandardOpenOption.CREATE_NEW);
    }

    public static byte[] readAllBytes(Path path) throws IOException {
        StoredFile file = Disk.of(path).file(path);
        byte[] bytes = new byte[file.length()];
        file.read(0, bytes, 0, bytes.length);
        return bytes;
    }

    public static String readString(Path path) throws IOException {
        return new String(readAllBytes(path), StandardCharsets.UTF_8);
    }

    public static List<String> readAllLines(Path path) throws IOException {
        return readString(path).lines().toList();
    }

    public static Path write(Path path, byte[] bytes, OpenOption... options) throws IOException {
        Set<OpenOption> wanted = options.length == 0
                ? Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)
                : withWrite(options);
        try (FileChannel channel = open(path, wanted)) {
            if (bytes.length > 0) {
                channel.write(ByteBuffer.wrap(bytes));
            }
        }
        return path;
    }

    private static Set<OpenOption> withWrite(OpenOption... options) {
        Set<OpenOption> wanted = new java.util.HashSet<>(List.of(options));
        wanted.add(StandardOpenOption.WRITE);
        return wanted;
    }

    public static Path write(Path path, Iterable<? extends CharSequence> lines, OpenOption... options)
            throws IOException {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line).append('\n'));
        return write(path, text.toString().getBytes(StandardCharsets.UTF_8), options);
    }

    public static Path writeString(Path path, CharSequence text, OpenOption... options) throws IOException {
        return write(path, text.toString().getBytes(StandardCharsets.UTF_8), options);
    }

    public static InputStream newInputStream(Path path, OpenOption... options) throws IOException {
        FileChannel channel = open(path, Set.of(StandardOpenOption.READ));
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return length == 0 ? 0 : channel.read(ByteBuffer.wrap(target, offset, length));
            }

            @Override
            public int available() throws IOException {
                return (int) (channel.size() - channel.position());
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    public static OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
        return new ByteArrayOutputStream() {
            @Override
            public void close() throws IOException {
                SimulatedFiles.write(path, toByteArray(), options);
            }
        };
    }

    private static List<Path> children(Path directory) throws IOException {
        return Disk.of(directory).directory(directory).names.keySet().stream()
                .map(directory::resolve)
                .toList();
    }

    public static Stream<Path> list(Path directory) throws IOException {
        return children(directory).stream();
    }

    public static Stream<Path> walk(Path top, java.nio.file.FileVisitOption... options) throws IOException {
        List<Path> all = new ArrayList<>(List.of(top));
        if (isDirectory(top)) {
            for (Path child : children(top)) {
                try (Stream<Path> below = walk(child)) {
                    below.forEach(all::add);
                }
            }
        }
        return all.stream();
    }

    public static DirectoryStream<Path> newDirectoryStream(Path directory) throws IOException {
        List<Path> children = children(directory);
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return children.iterator();
            }

            @Override
            public void close() {
                // Nothing is open.
            }
        };
    }

    /** Supports visitors that ignore the attributes and never end early. */
    public static Path walkFileTree(Path top, FileVisitor<? super Path> visitor) throws IOException {
        BasicFileAttributes kind = new FileKind(isDirectory(top));
        if (!isDirectory(top)) {
            expectToContinue(visitor.visitFile(top, kind));
            return top;
        }
        expectToContinue(visitor.preVisitDirectory(top, kind));
        for (Path child : children(top)) {
            walkFileTree(child, visitor);
        }
        expectToContinue(visitor.postVisitDirectory(top, null));
        return top;
    }

    private record FileKind(boolean isDirectory) implements BasicFileAttributes {
        @Override
        public FileTime lastModifiedTime() {
            return FileTime.fromMillis(0);
        }

        @Override
        public FileTime lastAccessTime() {
            return lastModifiedTime();
        }

        @Override
        public FileTime creationTime() {
            return lastModifiedTime();
        }

        @Override
        public boolean isRegularFile() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isSymbolicLink() {
            return false;
        }

        @Override
        public boolean isOther() {
            return false;
        }

        @Override
        public long size() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object fileKey() {
            return null;
        }
    }

    private static void expectToContinue(FileVisitResult result) {
        if (result != FileVisitResult.CONTINUE) {
            throw new UnsupportedOperationException("a visitor that returns " + result);
        }
    }

    /** Replaces the static methods of {@link FileChannel}. */
    public static final class Channels {

        private Channels() {}

        public static FileChannel open(Path path, OpenOption... options) throws IOException {
            return SimulatedFiles.open(path, Set.of(options));
        }
    }

    /** Replaces the methods of {@link java.io.File} that read the disk. */
    public static final class OldFiles {

        private OldFiles() {}

        public static boolean exists(java.io.File file) throws IOException {
            return SimulatedFiles.exists(file.toPath());
        }

        public static boolean isDirectory(java.io.File file) throws IOException {
            return SimulatedFiles.isDirectory(file.toPath());
        }

        public static long length(java.io.File file) throws IOException {
            return exists(file) ? size(file.toPath()) : 0;
        }

        public static long getFreeSpace(java.io.File file) {
            return Long.MAX_VALUE;
        }

        public static java.io.File[] listFiles(java.io.File file) throws IOException {
            return isDirectory(file)
                    ? children(file.toPath()).stream().map(Path::toFile).toArray(java.io.File[]::new)
                    : null;
        }
    }
}
