package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Damages the store of a server, as a failing disk does. */
public final class TableDamage {

    private TableDamage() {}

    /**
     * Flips a bit among the records of the largest table, and so in each checkpoint that shares the file. The server must
     * be down or paused. Returns the table, unless the store has none.
     */
    public static Optional<Path> in(ServerProcess server) throws IOException {
        Optional<Path> largest;
        try (Stream<Path> files = Files.walk(server.dataFolder(), 2)) {
            largest = files.filter(file -> file.toString().matches(".*/store-\\d+/\\d+\\.sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()));
        }
        if (largest.isPresent()) {
            try (RandomAccessFile table = new RandomAccessFile(largest.get().toFile(), "rw")) {
                // A short table consists mostly of its description.
                long place = table.length() > 10_000 ? table.length() / 2 : 0;
                table.seek(place);
                int before = table.read();
                table.seek(place);
                table.write(before ^ 1);
            }
        }
        return largest;
    }
}
