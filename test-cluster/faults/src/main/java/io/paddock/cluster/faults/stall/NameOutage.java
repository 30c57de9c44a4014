package io.paddock.cluster.faults.stall;

import io.paddock.cluster.faults.kernel.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets the look-ups of servers fail or hang. Their JVMs read a hosts file of the test for each look-up. This replaces it by
 * an empty file, or by a pipe into which nobody writes. Owned by one thread at a time.
 */
final class NameOutage implements Obstruction {
    private final List<Path> hostsFiles;
    private final StallKind kind;
    private final List<RandomAccessFile> standIns = new ArrayList<>();

    NameOutage(List<Path> hostsFiles, StallKind kind) {
        this.hostsFiles = hostsFiles;
        this.kind = kind;
    }

    @Override
    public void begin() throws IOException {
        for (Path file : hostsFiles) {
            Path standIn = file.resolveSibling(file.getFileName() + ".next");
            if (kind == StallKind.SILENT_NAME_SERVER) {
                Programs.run("mkfifo", standIn);
            }
            standIns.add(new RandomAccessFile(standIn.toFile(), "rw"));
            Files.copy(file, saved(file));
            Files.move(standIn, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static Path saved(Path file) {
        return file.resolveSibling(file.getFileName() + ".saved");
    }

    /** The look-ups that hang fail now. */
    @Override
    public void end() throws IOException {
        for (Path file : hostsFiles) {
            Files.move(saved(file), file, StandardCopyOption.ATOMIC_MOVE);
        }
        for (RandomAccessFile standIn : standIns) {
            standIn.close();
        }
        standIns.clear();
    }
}
