package io.paddock.server.storage.backup;

import java.time.Instant;

/** A file with a backup. */
public record SavedBackup(String name, Instant time, long bytes) {

    /** Returns a line for {@link #parse}. */
    public String line() {
        return time.toEpochMilli() + " " + bytes + " " + name;
    }

    /** Reads what {@link #line} has returned. */
    public static SavedBackup parse(String line) {
        String[] parts = line.split(" ", 3);
        return new SavedBackup(parts[2], Instant.ofEpochMilli(Long.parseLong(parts[0])), Long.parseLong(parts[1]));
    }
}
