package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Damages the end of a server's log, as a failing disk does. */
public final class LogDamage {

    private LogDamage() {}

    /** Flips a bit in the last record of the open segment. The server must be down. Returns the segment, if there is one. */
    public static Optional<Path> in(ServerProcess server) throws IOException {
        Optional<Path> open;
        try (Stream<Path> files = Files.walk(server.dataFolder().resolve("raft"))) {
            open = files.filter(file -> file.toString().matches(".*/log_inprogress_\\d+"))
                    .findFirst();
        }
        if (open.isPresent()) {
            byte[] bytes = Files.readAllBytes(open.get());
            int last = bytes.length - 1;
            while (bytes[last] == 0) {
                last--;
            }
            try (RandomAccessFile segment = new RandomAccessFile(open.get().toFile(), "rw")) {
                segment.seek(last);
                segment.write(bytes[last] ^ 1);
            }
        }
        return open;
    }
}
