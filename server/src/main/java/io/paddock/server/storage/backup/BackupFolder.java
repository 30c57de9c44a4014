package io.paddock.server.storage.backup;

import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder with the backups of one server. Their names contain the server's id, the time and the zxid, so several servers can share a folder, and
 * other files in it are never touched.
 */
final class BackupFolder {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path folder;
    private final String prefix;
    private final Pattern name;

    BackupFolder(Path folder, int server) {
        this.folder = folder;
        this.prefix = "server-" + server + "-";
        this.name = Pattern.compile(prefix + "(\\d{8}T\\d{6}Z)-0x([0-9a-f]{1,16})(?:-unlisted)?\\.snapshot");
    }

    Path path() {
        return folder;
    }

    /** Returns the path of a new backup. */
    Path file(Instant time, long zxid, Series series) {
        return folder.resolve(prefix + TIME.format(time) + "-0x" + Long.toHexString(zxid) + series.ending());
    }

    /** Returns the time of the newest backup of the main series, without those that a wrong clock has dated after {@code now}. */
    Optional<Instant> newest(Instant now) throws IOException {
        return saved().stream()
                .filter(backup -> Series.of(backup.name()) == Series.MAIN)
                .map(SavedBackup::time)
                .filter(time -> !time.isAfter(now))
                .findFirst();
    }

    /** Returns the complete backups, the newest first. */
    List<SavedBackup> saved() throws IOException {
        List<SavedBackup> saved = new ArrayList<>();
        for (Path file : files("")) {
            Matcher matcher = name.matcher(file.getFileName().toString());
            if (matcher.matches()) {
                saved.add(
                        0,
                        new SavedBackup(
                                matcher.group(), TIME.parse(matcher.group(1), Instant::from), Files.size(file)));
            }
        }
        return saved;
    }

    /** Returns the backups with this suffix after their names, the oldest first. */
    private List<Path> files(String suffix) throws IOException {
        if (!DurableFiles.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> {
                        String text = file.getFileName().toString();
                        return text.endsWith(suffix) && isOwn(text.substring(0, text.length() - suffix.length()));
                    })
                    .sorted()
                    .toList();
        }
    }

    private boolean isOwn(String fileName) {
        Matcher matcher = name.matcher(fileName);
        try {
            return matcher.matches() && TIME.parse(matcher.group(1)).isSupported(ChronoField.INSTANT_SECONDS);
        } catch (DateTimeParseException noSuchTime) {
            return false;
        }
    }

    /** Deletes what a crash has left of unfinished backups. */
    void deleteUnfinished() throws IOException {
        for (Path file : files(BackupFile.UNFINISHED)) {
            Files.deleteIfExists(file);
        }
    }

    /**
     * Deletes the oldest backups of the series of {@code saved}, so that {@code kept} remain. Those that are dated after {@code saved}, the newest, come from a wrong clock and go
     * first. Backups with a higher zxid stay: this server has lost what they contain.
     */
    void deleteOldest(int kept, Path saved) throws IOException {
        List<Path> all = new ArrayList<>(files(""));
        all.removeIf(file -> Series.of(file.toString()) != Series.of(saved.toString()));
        all.removeIf(file -> Long.compareUnsigned(zxid(file), zxid(saved)) > 0);
        Collections.rotate(all, all.size() - 1 - all.indexOf(saved));
        for (Path file : all.subList(0, Math.max(0, all.size() - kept))) {
            Files.deleteIfExists(file);
        }
    }

    private long zxid(Path backup) {
        return Long.parseUnsignedLong(
                name.matcher(backup.getFileName().toString()).replaceFirst("$2"), 16);
    }
}
