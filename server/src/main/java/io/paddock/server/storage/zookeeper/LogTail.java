package io.paddock.server.storage.zookeeper;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the transactions after a zxid, across the files of a ZooKeeper that may be running. Not thread-safe. */
final class LogTail implements Closeable {

    private final ZooKeeperFolders folders;
    private final Snapshots snapshots;
    private Optional<LogFile> file = Optional.empty();
    private long fileZxid;
    private long lastZxid;
    private Optional<LoggedTransaction> start = Optional.empty();

    /** The previous file, until the current one has a record. */
    private Optional<LogFile> previous = Optional.empty();

    LogTail(ZooKeeperFolders folders, Snapshots snapshots, long afterZxid) throws IOException {
        this.folders = folders;
        this.snapshots = snapshots;
        this.lastZxid = afterZxid;
        this.fileZxid = Objects.requireNonNullElse(folders.logFiles().floorKey(afterZxid), 0L) - 1;
    }

    /** Returns the zxid of the last transaction that was read, or the one at the start. */
    long lastZxid() {
        return lastZxid;
    }

    /** Returns the transaction after which this reader began, if the log has it. Valid after {@link #next}. */
    Optional<LoggedTransaction> start() {
        return start;
    }

    /**
     * Returns the next transaction, if ZooKeeper has written one.
     *
     * @throws HistoryChangedException if ZooKeeper has truncated or purged the log, or replaced a part of it by a snapshot
     * @throws IOException if the log is damaged or has a gap
     */
    Optional<LoggedTransaction> next() throws IOException {
        while (true) {
            boolean isFirstInFile = file.filter(LogFile::hasRecords).isEmpty();
            Optional<LoggedTransaction> record = nextInFile();
            if (record.isEmpty()) {
                Map.Entry<Long, Path> newer = folders.logFiles().higherEntry(fileZxid);
                if (newer == null) {
                    requireUnchanged();
                    if (file.isPresent()) {
                        file.get().requireEnd();
                    }
                    return record;
                }
                // ZooKeeper completes a file before it begins the next, possibly after the read above.
                record = nextInFile();
                if (record.isEmpty()) {
                    moveTo(newer.getKey(), newer.getValue());
                    continue;
                }
            }
            if (isFirstInFile) {
                requireUnchanged();
                closePrevious();
            }
            long zxid = record.get().zxid();
            if (zxid == lastZxid) {
                start = record;
            }
            if (zxid > lastZxid) {
                checkGapBefore(zxid, isFirstInFile);
                lastZxid = zxid;
                return record;
            }
        }
    }

    private Optional<LoggedTransaction> nextInFile() throws IOException {
        return file.isPresent() ? file.get().next() : Optional.empty();
    }

    private void moveTo(long zxid, Path path) throws IOException {
        LogFile next;
        try {
            next = new LogFile(path);
        } catch (NoSuchFileException purged) {
            throw new HistoryChangedException("ZooKeeper has deleted " + path);
        }
        if (file.filter(LogFile::hasRecords).isPresent()) {
            previous = file;
        } else if (file.isPresent()) {
            file.get().close();
        }
        file = Optional.of(next);
        fileZxid = zxid;
    }

    private void requireUnchanged() throws IOException {
        for (LogFile read : Stream.concat(previous.stream(), file.stream()).toList()) {
            if (!read.isUnchanged()) {
                throw new HistoryChangedException("ZooKeeper has truncated or purged its log");
            }
        }
    }

    /** Within a file, a malformed request may have used up a zxid. */
    private void checkGapBefore(long zxid, boolean isFirstInFile) throws IOException {
        if (zxid == lastZxid + 1) {
            return;
        }
        if (snapshots.hasNewBetween(lastZxid, zxid)) {
            throw new HistoryChangedException("ZooKeeper has received a snapshot from its leader");
        }
        boolean beginsEpoch = (int) zxid == 1;
        if (isFirstInFile && !beginsEpoch) {
            throw new IOException("the logs in " + folders.logs() + " lack the transactions between "
                    + ZooKeeperFolders.text(lastZxid) + " and " + ZooKeeperFolders.text(zxid));
        }
    }

    private void closePrevious() throws IOException {
        if (previous.isPresent()) {
            previous.get().close();
            previous = Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        closePrevious();
        if (file.isPresent()) {
            file.get().close();
        }
    }
}
