package io.paddock.cluster.faults.kernel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** An ext4 file system in a sparse file. Owned by one thread at a time, except that any thread may thaw it. */
public final class LoopDisk {
    private static final long BYTES = 4L << 30;
    /** The file system needs a few blocks to record a large file. */
    private static final long SPARE_BYTES = 64 << 10;

    private final Path image;
    private final Path root;
    private final Path powerCut;
    /** A killed server does not exit while it waits for this disk, and the JVM's shutdown waits for the servers. */
    private final Thread thawAtExit = new Thread(this::thawAtExit, "thaw-at-exit");

    @GuardedBy("this")
    private Optional<Undo> frozen = Optional.empty();

    private LoopDisk(Path image, Path root, Path powerCut) {
        this.image = image;
        this.root = root;
        this.powerCut = powerCut;
    }

    /** Creates {@code disk.img} in a folder and mounts it at {@code root}. */
    static LoopDisk mount(Path folder, Path root) throws IOException {
        Path image = folder.resolve("disk.img");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        Programs.run("mkfs.ext4", "-q", "-m", "0", "-E", "lazy_journal_init=1,nodiscard", image);
        LoopDisk disk = new LoopDisk(
                image, Files.createDirectories(root), Programs.compile(LoopDisk.class, "power-cut", folder));
        disk.mount();
        return disk;
    }

    /** Without {@code noauto_da_alloc}, ext4 flushes a renamed file for programs that forget to. */
    private void mount() throws IOException {
        Programs.run("mount", "-o", "loop,noinit_itable,noauto_da_alloc", image, root);
    }

    /** Returns the mount point. */
    public Path root() {
        return root;
    }

    /** Loses all data and all names that were not flushed. No process may use the disk. */
    public void cutPower() throws IOException {
        Programs.run(powerCut, root);
        unmount();
        mount();
    }

    /** Makes all writes wait, as for a snapshot of a volume, until {@link #thaw} or the end of this process. */
    public synchronized void freeze() throws IOException {
        Runtime.getRuntime().addShutdownHook(thawAtExit);
        frozen = Optional.of(Undo.after("fsfreeze --freeze \"$1\"", "fsfreeze --unfreeze \"$1\"", root));
    }

    /** Lets writes continue, if the disk is frozen. */
    public synchronized void thaw() throws IOException {
        if (frozen.isPresent()) {
            frozen.get().close();
            frozen = Optional.empty();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(thawAtExit);
        } catch (IllegalStateException exiting) {
            // The hook has nothing left to do.
        }
    }

    private void thawAtExit() {
        try {
            thaw();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flushes everything. */
    public void flush() throws IOException {
        Programs.run("sync", "--file-system", root);
    }

    /** Takes the free space. */
    public void fill() throws IOException {
        try {
            Programs.run("fallocate", "--length", BYTES, ballast());
        } catch (IOException expected) {
            // ext4 keeps what it could allocate.
            if (Files.getFileStore(root).getUsableSpace() > SPARE_BYTES) {
                throw new IOException("cannot fill " + root, expected);
            }
        }
    }

    /** Gives back what {@link #fill} took, also after a power cut. */
    public void free() throws IOException {
        if (Files.deleteIfExists(ballast())) {
            flush();
        }
    }

    private Path ballast() {
        return root.resolve("ballast");
    }

    void unmount() throws IOException {
        Programs.run("umount", root);
    }
}
