package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.metrics.SegmentedRaftLogMetrics;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.LogEntryHeader;
import io.paddock.ratis.server.raftlog.RaftLogIOException;
import io.paddock.ratis.server.storage.RaftStorage;
import io.paddock.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import io.paddock.ratis.util.FileUtils;
import io.paddock.ratis.util.SizeInBytes;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * One file of the log, and the entries of it that are on the heap. It replaces Ratis' class, which has a dozen objects for each entry.
 *
 * <p>The log changes it with its lock held. Everything is read without a lock.
 */
public final class LogSegment {

    private static final int SUM_BYTES = Integer.BYTES;

    /** Finds the segment of an index among segments in order: one of the two is the index. */
    static final Comparator<Object> SEGMENT_TO_INDEX_COMPARATOR = (left, right) -> left instanceof LogSegment segment
            ? segment.compareTo((Long) right)
            : -((LogSegment) right).compareTo((Long) left);

    /**
     * The purpose for which Ratis needs the size of an entry. The size is always the same, because Paddock's state
     * machine keeps no data outside the log.
     */
    enum Op {
        CHECK_SEGMENT_FILE_FULL,
        WRITE_CACHE_WITH_STATE_MACHINE_CACHE,
        WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE
    }

    /** The term and index of the entry. */
    record LogRecord(LogEntryHeader header) {

        LogEntryHeader getLogEntryHeader() {
            return header;
        }

        TermIndex getTermIndex() {
            return header.getTermIndex();
        }
    }

    private final RaftStorage storage;
    private final long startIndex;
    private final SizeInBytes entryBytesMax;
    private final SegmentedRaftLogMetrics metrics;
    private volatile boolean isOpen;
    private volatile boolean isFull;
    private volatile SegmentEntries entries;

    /** The names before each truncation, because the log's worker renames the file only later. Guarded by this. */
    private final List<File> earlierFiles = new ArrayList<>();

    private LogSegment(
            RaftStorage storage,
            long startIndex,
            boolean isOpen,
            SizeInBytes entryBytesMax,
            SegmentedRaftLogMetrics metrics) {
        this.storage = storage;
        this.startIndex = startIndex;
        this.isOpen = isOpen;
        this.entryBytesMax = entryBytesMax;
        this.metrics = metrics;
        this.entries = newEntries(true);
    }

    static LogSegment newOpenSegment(
            RaftStorage storage, long startIndex, SizeInBytes entryBytesMax, SegmentedRaftLogMetrics metrics) {
        return new LogSegment(storage, startIndex, true, entryBytesMax, metrics);
    }

    /**
     * Reads a segment's file and cuts off what follows its last entry. Refuses a damaged file, as Ratis does with the
     * policy that Paddock sets.
     *
     * @param holdsEntries whether a closed segment's entries stay on the heap; an open one's do
     * @param consumer is given each entry, if it is not null
     * @return null if it has no entry; the file is deleted then
     */
    static LogSegment loadSegment(
            RaftStorage storage,
            File file,
            LogSegmentStartEnd startEnd,
            SizeInBytes entryBytesMax,
            boolean holdsEntries,
            Consumer<LogEntryProto> consumer,
            SegmentedRaftLogMetrics metrics)
            throws IOException {
        LogSegment segment =
                new LogSegment(storage, startEnd.getStartIndex(), startEnd.isOpen(), entryBytesMax, metrics);
        boolean isHeld = startEnd.isOpen() || holdsEntries;
        SegmentEntries entries = newEntries(isHeld);
        segment.entries = entries;
        segment.read(file, startEnd, entry -> {
            segment.verifyEntryIndex(entry.getIndex());
            entries.add(entry);
            if (consumer != null) {
                consumer.accept(entry);
            }
        });
        if (!startEnd.isOpen() && segment.getEndIndex() != startEnd.getEndIndex()) {
            throw new IOException(file + " is damaged: it ends with the entry " + segment.getEndIndex());
        }
        if (!segment.hasEntries()) {
            FileUtils.deleteFile(file);
            return null;
        }
        if (file.length() > segment.getTotalFileSize()) {
            FileUtils.truncateFile(file, segment.getTotalFileSize());
        }
        if (!isHeld) {
            segment.evictCache();
        }
        return segment;
    }

    /** The bytes that an entry takes in the file. */
    static long getEntrySize(LogEntryProto entry, Op op) {
        return fileBytes(entry.getSerializedSize());
    }

    /** Returns the size of an entry's record in the file: its length, its bytes and a checksum. */
    static long fileBytes(int length) {
        return (long) CodedOutputStream.computeUInt32SizeNoTag(length) + length + SUM_BYTES;
    }

    private static SegmentEntries newEntries(boolean isHeld) {
        return new SegmentEntries(SegmentedRaftLogFormat.getHeaderLength(), isHeld);
    }

    private void read(File file, LogSegmentStartEnd startEnd, Consumer<LogEntryProto> consumer) throws IOException {
        // Only its checksum distinguishes a long entry from a damaged length.
        SizeInBytes readable = SizeInBytes.valueOf(Math.max(entryBytesMax.getSize(), file.length()));
        try (SegmentedRaftLogInputStream in = new SegmentedRaftLogInputStream(file, startEnd, readable, metrics)) {
            for (LogEntryProto entry = in.nextEntry(); entry != null; entry = in.nextEntry()) {
                if (entry.getSerializedSize() > entryBytesMax.getSize()) {
                    // A leader could not send it.
                    throw new IOException(file + " has an entry of " + entry.getSerializedSize()
                            + " bytes: raise jute.maxbuffer to its earlier value");
                }
                consumer.accept(entry);
            }
        }
    }

    File getFile() {
        return LogSegmentStartEnd.valueOf(startIndex, getEndIndex(), isOpen).getFile(storage);
    }

    long getStartIndex() {
        return startIndex;
    }

    /** The index of the last entry; the one before the first if there is none. */
    long getEndIndex() {
        return startIndex + entries.count() - 1;
    }

    boolean isOpen() {
        return isOpen;
    }

    int numOfEntries() {
        return entries.count();
    }

    boolean hasEntries() {
        return entries.count() > 0;
    }

    boolean containsIndex(long index) {
        return index >= startIndex && index <= getEndIndex();
    }

    private int compareTo(long index) {
        if (containsIndex(index)) {
            return 0;
        }
        return getEndIndex() < index ? -1 : 1;
    }

    /** @throws IllegalStateException if an entry of that index does not follow the last one */
    void verifyEntryIndex(long index) {
        if (index != getEndIndex() + 1) {
            throw new IllegalStateException(
                    "expected the entry " + (getEndIndex() + 1) + " in " + this + " but got " + index);
        }
    }

    void appendToOpenSegment(LogEntryProto entry, Op op, boolean verifiesIndex) {
        if (!isOpen) {
            throw new IllegalStateException("expected " + this + " to be open");
        }
        if (verifiesIndex) {
            verifyEntryIndex(entry.getIndex());
        }
        entries.add(entry);
    }

    /** Null if there is none of that index. */
    LogRecord getLogRecord(long index) {
        LogEntryHeader header = containsIndex(index) ? entries.header((int) (index - startIndex)) : null;
        return header == null ? null : new LogRecord(header);
    }

    /** Null if there is no entry. */
    TermIndex getLastTermIndex() {
        LogRecord last = getLogRecord(getEndIndex());
        return last == null ? null : last.getTermIndex();
    }

    /** Null if the heap does not have it. */
    LogEntryProto getEntryFromCache(TermIndex wanted) {
        return entryIn(entries, wanted);
    }

    private LogEntryProto entryIn(SegmentEntries held, TermIndex wanted) {
        long position = wanted.getIndex() - startIndex;
        if (position < 0 || position >= held.count()) {
            return null;
        }
        LogEntryProto entry = held.entry((int) position);
        return entry != null && entry.getTerm() == wanted.getTerm() ? entry : null;
    }

    /** Returns an entry of this segment, and reads the whole file if the entry is not on the heap. One caller at a time reads. */
    synchronized LogEntryProto loadCache(LogRecord record) throws RaftLogIOException {
        TermIndex wanted = record.getTermIndex();
        LogEntryProto held = getEntryFromCache(wanted);
        if (held != null) {
            return held;
        }
        SegmentEntries loaded;
        try {
            loaded = readEntries();
        } catch (IOException e) {
            throw new RaftLogIOException("cannot read " + wanted + " from " + getFile(), e);
        }
        if (loaded.count() < entries.count()) {
            throw new RaftLogIOException(
                    getFile() + " ends after " + loaded.count() + " of " + entries.count() + " entries");
        }
        loaded.truncate(entries.count());
        // Taken before other threads see the entries: the log may evict them at any time.
        LogEntryProto entry = entryIn(loaded, wanted);
        entries = loaded;
        if (entry == null) {
            throw new RaftLogIOException(wanted + " was removed from " + this);
        }
        return entry;
    }

    /** For each truncation, the worker shortens the file and renames it. Either step can break one attempt. */
    private SegmentEntries readEntries() throws IOException {
        for (int retries = 2 * earlierFiles.size(); ; retries--) {
            File file = getFile();
            for (File earlier : earlierFiles) {
                if (!file.exists() && earlier.exists()) {
                    file = earlier;
                }
            }
            SegmentEntries loaded = newEntries(true);
            try {
                read(file, LogSegmentStartEnd.valueOf(startIndex, getEndIndex(), isOpen), loaded::add);
                return loaded;
            } catch (IOException failed) {
                if (retries == 0) {
                    throw failed;
                }
            }
        }
    }

    /** The length of the file up to the end of the last entry. Ratis uses that of an open segment only to close it. */
    long getTotalFileSize() {
        return isFull && isOpen ? Integer.MAX_VALUE : entries.endOffset();
    }

    /** Lets the next entry begin another segment. Any thread. */
    void markFull() {
        isFull = hasEntries();
    }

    /** The bytes of the entries that the heap has. */
    long getTotalCacheSize() {
        return entries.heldBytes();
    }

    /** Open segments have all their entries on the heap. */
    boolean hasCache() {
        return isOpen || entries.heldBytes() > 0;
    }

    /** Evicts the entries from the heap. The segment must be closed, and its file too. */
    void evictCache() {
        entries.release();
    }

    /** Removes the entry of that index and all behind it, and closes the segment. */
    synchronized void truncate(long fromIndex) {
        if (!containsIndex(fromIndex)) {
            throw new IllegalArgumentException("there is no entry " + fromIndex + " in " + this);
        }
        earlierFiles.add(getFile());
        entries.truncate((int) (fromIndex - startIndex));
        isOpen = false;
    }

    void close() {
        if (!isOpen) {
            throw new IllegalStateException("expected " + this + " to be open");
        }
        isOpen = false;
    }

    /** Removes all entries. */
    synchronized void clear() {
        entries = newEntries(true);
    }

    @Override
    public String toString() {
        return isOpen ? "log_inprogress_" + startIndex : "log_" + startIndex + "-" + getEndIndex();
    }
}
