package io.paddock.server.ensemble.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records on disk which servers have taken part in the ensemble, with the newest incarnation of each. If a server
 * returns with an older one, it learns that it has lost its data.
 *
 * <p>Thread-safe; may block.
 */
final class SeenServers {

    private static final String FILE = "seen-servers";
    private static final String FIRST_LINE = "paddock seen servers 1";

    private final Path file;

    @GuardedBy("this")
    private final Map<Integer, Long> incarnations = new TreeMap<>();

    /**
     * Removed servers, with the newest incarnation that connected since, or 0. It counts again when the server is added
     * again.
     */
    @GuardedBy("this")
    private final Map<Integer, Long> removed = new TreeMap<>();

    /** The newest {@link Marks mark} of each server. */
    @GuardedBy("this")
    private final Map<Integer, Long> marks = new TreeMap<>();

    @GuardedBy("this")
    private Set<Integer> members = new TreeSet<>();

    @GuardedBy("this")
    private boolean isDamaged;

    private SeenServers(Path file) {
        this.file = file;
    }

    static SeenServers open(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        SeenServers seen = new SeenServers(file);
        if (Files.exists(file)) {
            seen.read(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
        }
        return seen;
    }

    private synchronized void read(List<String> lines) {
        isDamaged = lines.isEmpty() || !lines.get(0).equals(FIRST_LINE);
        for (String line : lines.subList(Math.min(1, lines.size()), lines.size())) {
            isDamaged |= !read(line);
        }
    }

    /** Returns whether the line is valid. */
    @GuardedBy("this")
    private boolean read(String line) {
        String[] words = line.split(" ", -1);
        try {
            if (words.length == 3 && words[0].equals("server")) {
                incarnations.put(Integer.valueOf(words[1]), Long.valueOf(words[2]));
                return true;
            }
            if (words.length == 3 && words[0].equals("removed")) {
                removed.put(Integer.valueOf(words[1]), Long.valueOf(words[2]));
                return true;
            }
            if (words.length == 3 && words[0].equals("mark")) {
                marks.put(Integer.valueOf(words[1]), Long.valueOf(words[2]));
                return true;
            }
            if (words.length == 2 && words[0].equals("member")) {
                members.add(Integer.valueOf(words[1]));
                return true;
            }
        } catch (NumberFormatException malformed) {
            return false;
        }
        return false;
    }

    /** Returns whether the file was damaged, so that records may be missing. */
    synchronized boolean isDamaged() {
        return isDamaged;
    }

    /** Replaces a damaged file by the records that could be read. */
    synchronized void rewrite() throws IOException {
        write();
        isDamaged = false;
    }

    /** Returns the last incarnation of {@code server} that took part, or 0. */
    synchronized long last(int server) {
        return incarnations.getOrDefault(server, 0L);
    }

    /** Returns the last incarnation or mark of {@code server}, or 0. A disk with less has lost data. */
    synchronized long evidence(int server) {
        return Math.max(last(server), marks.getOrDefault(server, 0L));
    }

    /** Records a mark on disk, unless the server was removed. */
    synchronized void recordMark(int server, long mark) throws IOException {
        if (mark > evidence(server) && !removed.containsKey(server)) {
            marks.put(server, mark);
            write();
        }
    }

    /**
     * Records an incarnation on disk, and returns the previous result of {@link #last}. For a server that was removed
     * but still connects, it is recorded separately.
     */
    synchronized long record(int server, long incarnation) throws IOException {
        long before = last(server);
        Map<Integer, Long> place = removed.containsKey(server) ? removed : incarnations;
        if (incarnation > place.getOrDefault(server, 0L)) {
            place.put(server, incarnation);
            write();
        }
        return before;
    }

    /** Returns whether the last known members include another server. */
    synchronized boolean hasMembersExcept(int self) {
        return members.stream().anyMatch(member -> member != self);
    }

    /** Sets the current members. A server that was removed may return without data. */
    synchronized void membersAre(Set<Integer> now) throws IOException {
        if (members.equals(now)) {
            return;
        }
        Set<Integer> gone = new TreeSet<>(members);
        gone.removeAll(now);
        incarnations.keySet().removeAll(gone);
        marks.keySet().removeAll(gone);
        gone.forEach(server -> removed.put(server, 0L));
        for (Integer server : now) {
            Long since = removed.remove(server);
            if (since != null && since > 0) {
                incarnations.merge(server, since, Math::max);
            }
        }
        members = new TreeSet<>(now);
        write();
    }

    @GuardedBy("this")
    private void write() throws IOException {
        StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
        incarnations.forEach((server, incarnation) -> text.append("server ")
                .append(server)
                .append(' ')
                .append(incarnation)
                .append('\n'));
        removed.forEach((server, incarnation) -> text.append("removed ")
                .append(server)
                .append(' ')
                .append(incarnation)
                .append('\n'));
        marks.forEach((server, mark) -> text.append("mark " + server + " " + mark + "\n"));
        members.forEach(member -> text.append("member ").append(member).append('\n'));
        DurableFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
