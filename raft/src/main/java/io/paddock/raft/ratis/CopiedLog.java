package io.paddock.raft.ratis;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.ratis.LogFiles.Segment;
import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import io.paddock.ratis.server.storage.VoteFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A log whose files were copied one by one while Raft wrote them. The marks may be ahead of it. An open segment may end
 * anywhere, and a segment that Raft has renamed or purged meanwhile may be missing or present twice.
 *
 * <p>The repair forgets acknowledged entries, so it is only for a server without peers. Raft must not run.
 */
public final class CopiedLog {
    /** Begins the name of a segment that follows a gap. */
    private static final String UNUSED = "unused-";

    private final Path directory;
    private final LogPosition base;
    private final List<Piece> kept = new ArrayList<>();
    private final List<Piece> superseded = new ArrayList<>();
    private final List<Piece> afterGap = new ArrayList<>();

    /** The readable part of a segment. */
    private record Piece(Segment segment, long last, long term, long bytes) {
        long first() {
            return segment.first();
        }
    }

    private CopiedLog(Path directory, LogPosition base) {
        this.directory = directory;
        this.base = base;
    }

    /**
     * Finds the entries that continue a state, without changing a file. Returns nothing if the copying does not explain
     * the files, or if there is neither a state nor the first entry.
     */
    public static Optional<CopiedLog> after(LogPosition base, KeptLog log) throws IOException {
        List<Piece> pieces = new ArrayList<>();
        for (Segment segment : LogFiles.segments(log.live())) {
            try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
                while (reader.next()) {
                    // Only its end matters.
                }
                if (!isExplained(segment, reader, log)) {
                    return Optional.empty();
                }
                pieces.add(new Piece(segment, reader.lastIndex(), reader.lastTerm(), reader.bytes()));
            }
        }
        pieces.sort(Comparator.comparingLong(Piece::first).thenComparingLong(piece -> -piece.last()));
        CopiedLog copy = new CopiedLog(log.live(), base);
        pieces.forEach(copy::place);
        if (copy.keptLast() < base.index()) {
            copy.dropKept();
        }
        return copy.last() < 0 ? Optional.empty() : Optional.of(copy);
    }

    /**
     * The past has hard links to segments. {@code tar} and {@code cp -a} read such a file once, perhaps while it is open,
     * and then link it to the name that it has after it was closed.
     */
    private static boolean isExplained(Segment segment, SegmentReader reader, KeptLog log) throws IOException {
        if (segment.last().equals(Optional.of(reader.lastIndex()))) {
            return true;
        }
        boolean mayHaveBeenOpen = segment.last().isEmpty()
                || (reader.lastIndex() < segment.last().get()
                        && log.keptSegments().containsKey(segment.first()));
        return mayHaveBeenOpen && (!reader.isDamaged() || TornEnd.isAt(segment.file(), reader.bytes()));
    }

    private void place(Piece piece) {
        if (piece.last() < piece.first() || piece.first() <= keptLast()) {
            superseded.add(piece);
        } else if (piece.first() == keptLast() + 1) {
            kept.add(piece);
        } else if (piece.first() <= base.index() + 1) {
            dropKept();
            kept.add(piece);
        } else {
            afterGap.add(piece);
        }
    }

    private long keptLast() {
        return kept.isEmpty() ? -1 : kept.get(kept.size() - 1).last();
    }

    private void dropKept() {
        superseded.addAll(kept);
        kept.clear();
    }

    /** Returns the last entry that the server will have. */
    public long last() {
        return Math.max(base.index(), keptLast());
    }

    /** Returns the position of {@link #last}. */
    public LogPosition end() {
        return new LogPosition(kept.stream().mapToLong(Piece::term).reduce(base.term(), Math::max), last());
    }

    /** Returns the last entry of which the files show a trace. */
    public long lastKnown() throws IOException {
        return afterGap.stream()
                .mapToLong(Piece::last)
                .reduce(Math.max(last(), FlushMark.ENTRY.in(directory)), Math::max);
    }

    /** Makes the files those of a log that ends at {@link #last}. After a crash, begin again with {@link #after}. */
    public void repair() throws IOException {
        for (FlushMark mark : FlushMark.values()) {
            mark.store(directory, FlushMark.NONE);
        }
        MetadataFiles metadata = new MetadataFiles(directory);
        long term = end().term();
        if (metadata.term() < term) {
            DurableFiles.replace(metadata.voteFile(), VoteFile.encode(term, ""));
        }
        for (Piece piece : superseded) {
            Files.delete(piece.segment().file());
        }
        for (Piece piece : afterGap) {
            Path file = piece.segment().file();
            DurableFiles.move(file, file.resolveSibling(UNUSED + file.getFileName()));
        }
        for (Piece piece : kept) {
            try (FileChannel channel = FileChannel.open(piece.segment().file(), StandardOpenOption.WRITE)) {
                channel.truncate(piece.bytes());
                channel.force(true);
            }
        }
        DurableFiles.forceDirectory(directory);
    }
}
