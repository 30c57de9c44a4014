package io.paddock.server.storage.past;

import io.paddock.past.Moment;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.ratis.KeptLog;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.store.Position;
import io.paddock.store.StoreException;
import io.paddock.store.WriteBehindStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The past on disk. Invariant: the kept segments have every entry from the oldest kept base to the newest. So the past has
 * no gap if Raft's log continues the newest base.
 */
public record PastFiles(DataDirectory data, KeptLog log) {
    private static final Logger LOG = LoggerFactory.getLogger(PastFiles.class);

    /** A running server gives up its past with far more free space than this. */
    private static final long START_BYTES = 64L << 20;

    /** Returns the past of a server whose Raft segments are in {@code logDirectory}. */
    public static PastFiles in(DataDirectory data, Path logDirectory) {
        return new PastFiles(data, new KeptLog(logDirectory, data.pastLog()));
    }

    /** Returns the states that the log continues, the oldest first: the kept ones, or else Raft's own. Changes no file. */
    public List<Base> bases() throws IOException {
        NavigableMap<Long, Path> checkpoints = new TreeMap<>();
        for (Path directory : list(data.checkpoints())) {
            String name = directory.getFileName().toString();
            if (name.matches("\\d+_\\d{1,18}")) {
                checkpoints.put(Long.parseLong(name.substring(name.indexOf('_') + 1)), directory);
            }
        }
        long needed = log.firstLive().orElse(checkpoints.isEmpty() ? 0 : checkpoints.lastKey() + 1) - 1;
        List<Base> kept = kept(data);
        if (kept.stream().anyMatch(base -> base.index() >= needed)) {
            return kept;
        }
        List<Base> own = new ArrayList<>(needed < 0 ? List.of(Base.of(data.checkpoints(), Position.START)) : List.of());
        for (Path directory : checkpoints.tailMap(needed).values()) {
            try {
                own.add(Base.of(directory, WriteBehindStore.readPosition(directory)));
            } catch (StoreException unreadable) {
                LOG.info("the past cannot begin at {}: {}", directory, unreadable.getMessage());
            }
        }
        return own;
    }

    /** Links the last state before a moment, or else the oldest one, to {@code target}. */
    public Base linkBase(Moment moment, Path target) throws IOException {
        Base base = bases().stream()
                .reduce((older, newer) -> newer.reaches(moment) ? newer : older)
                .orElseThrow(() -> new IOException("no checkpoint in " + data.root() + " precedes the log"));
        base.linkTo(target);
        return base;
    }

    static List<Base> kept(DataDirectory data) throws IOException {
        return list(data.past()).stream()
                .flatMap(directory -> Base.named(directory).stream())
                .sorted(Comparator.comparingLong(Base::index))
                .toList();
    }

    static List<Path> list(Path directory) throws IOException {
        if (!DurableFiles.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** Keeps a state, and the log up to it. */
    void add(Base base) throws IOException {
        if (kept(data).stream().allMatch(other -> other.index() < base.index())) {
            PrivateFiles.claimFolder(data.past());
            PrivateFiles.claimFolder(data.pastLog());
            log.keepUpTo(base.index());
            base.linkTo(data.past().resolve(base.name()));
        }
    }

    /** Deletes all that a replay from this base does not need, including the remains of a crash. */
    void deleteBefore(Base oldest) throws IOException {
        deleteBases(data, base -> base.index() < oldest.index());
        NavigableMap<Long, Path> segments = log.keptSegments();
        for (Path segment : segments.headMap(Objects.requireNonNullElse(segments.floorKey(oldest.index() + 1), 0L))
                .values()) {
            Files.delete(segment);
        }
    }

    /** Deletes a base between two others. */
    void deleteBase(Base base) throws IOException {
        deleteBases(data, base::equals);
    }

    /** Deletes the past if a disk has filled before the server could free it, because a start must write. */
    public static void makeRoomToStart(DataDirectory data, ToLongFunction<File> freeBytes) throws IOException {
        // The total is 0 for a missing directory, and for a file system that reports no sizes.
        if (Stream.of(data.past().toFile(), data.pastLog().toFile())
                .anyMatch(
                        directory -> directory.getTotalSpace() > 0 && freeBytes.applyAsLong(directory) < START_BYTES)) {
            LOG.warn("deleting the past, because a disk is nearly full; free some space");
            delete(data);
        }
    }

    /** Deletes the whole past. */
    public static void delete(DataDirectory data) throws IOException {
        deleteBases(data, base -> true);
        DurableFiles.deleteTree(data.past());
        DurableFiles.deleteTree(data.pastLog());
    }

    /** A base first loses its name, so that a crash leaves no incomplete one, and none without its log. */
    private static void deleteBases(DataDirectory data, Predicate<Base> isDoomed) throws IOException {
        for (Base base : kept(data)) {
            if (isDoomed.test(base)) {
                Path doomed = data.past().resolve(base.name() + ".deleted");
                DurableFiles.deleteTree(doomed);
                DurableFiles.move(base.directory(), doomed);
            }
        }
        for (Path file : list(data.past())) {
            if (file.getFileName().toString().matches("state_.*\\.(deleted|unfinished)")) {
                DurableFiles.deleteTree(file);
            }
        }
    }
}
