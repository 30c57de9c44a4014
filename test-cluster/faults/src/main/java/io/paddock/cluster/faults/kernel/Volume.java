package io.paddock.cluster.faults.kernel;

import io.paddock.cluster.ensemble.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A disk with the data and the log of a server that runs on this machine's network. It is mounted in a temporary directory,
 * until it is closed or this process ends. Owned by one thread.
 */
public final class Volume implements AutoCloseable {
    private static final String TRIAL = """
            d=$(mktemp -d)
            trap 'umount "$d/root" 2>/dev/null || true; rm -r "$d"' EXIT
            mkdir "$d/root"
            mkfs.ext4 -q "$d/image" 4M >/dev/null
            mount -o loop "$d/image" "$d/root"
            fsfreeze --version && setsid --version && cc --version
            """;

    private final LoopDisk disk;
    private final Path log;
    private final Undo unmount;

    private Volume(LoopDisk disk, Path log, Undo unmount) {
        this.disk = disk;
        this.log = log;
        this.unmount = unmount;
    }

    /** Returns whether this user and this machine can create volumes. */
    public static boolean isPossible() {
        try {
            Programs.run("unshare", "--mount", "sh", "-ec", TRIAL);
            return true;
        } catch (IOException impossible) {
            return false;
        }
    }

    /** Creates the volume of the server whose files are in {@code folder}. */
    public static Volume create(Path folder) throws IOException {
        Path root = Files.createTempDirectory("paddock-volume-").toRealPath();
        // If this process is killed, the disk may still be frozen, and its server may still run.
        Undo unmount = Undo.after(
                "true",
                "mountpoint -q \"$1\" && { fsfreeze --unfreeze \"$1\" 2>/dev/null; umount --lazy \"$1\"; }; rmdir \"$1\"",
                root);
        LoopDisk disk = LoopDisk.mount(folder, root);
        Path log = Files.createSymbolicLink(folder.resolve(Host.LOG_NAME), Files.createFile(root.resolve("log")));
        return new Volume(disk, log, unmount);
    }

    /** Returns the place where the server runs. */
    public Host host() {
        return new Host(InetAddress.getLoopbackAddress(), List.of(), disk.root());
    }

    /** Returns the disk. */
    public LoopDisk disk() {
        return disk;
    }

    /** Removes the mount. If the server's files are kept, a copy of the log stays among them. */
    @Override
    public void close() throws IOException {
        try (unmount) {
            if (Files.deleteIfExists(log)) {
                Files.copy(disk.root().resolve("log"), log);
            }
        }
    }
}
