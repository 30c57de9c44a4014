package io.paddock.server.ensemble.replica;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.Entry;
import io.paddock.command.Request;
import io.paddock.machine.Cost;
import io.paddock.outcome.ErrorCode;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a log entry at which this server dies at every start, and skips those that the operator has named.
 *
 * <p>An entry is named by its index and its checksum, so that a forgotten setting does not harm another history. Owned
 * by the apply thread.
 */
public final class FatalEntries {

    private static final Logger LOG = LoggerFactory.getLogger(FatalEntries.class);

    private static final String MARKER = "applying";

    /** Has a name in each line. An entry that this server has skipped once must be skipped in every replay. */
    private static final String SKIPPED = "skipped-entries";

    /** No other server can supply the list, so it is stored twice. A corrupt name fits the checksum of no entry. */
    private static final List<String> COPIES = List.of(SKIPPED, SKIPPED + ".copy");

    private final ApplyMarker marker;
    private final Set<String> skipped;
    private final Set<String> skippedIndexes;
    private final ToLongFunction<Request> costs;

    private FatalEntries(ApplyMarker marker, Set<String> skipped, ToLongFunction<Request> costs) {
        this.marker = marker;
        this.skipped = skipped;
        this.skippedIndexes = skipped.stream().map(FatalEntries::indexIn).collect(Collectors.toSet());
        this.costs = costs;
    }

    /**
     * Opens the files in the data directory.
     *
     * @param wanted the names in {@code paddock.skipEntries}
     * @param applied the index of the last entry in this server's store
     * @param costs estimates the cost of a request
     * @throws IOException also if the store contains the effects of an entry that shall be skipped
     */
    public static FatalEntries open(Path directory, List<String> wanted, long applied, ToLongFunction<Request> costs)
            throws IOException {
        Set<String> skipped = addSkipped(directory, wanted, applied);
        return new FatalEntries(ApplyMarker.open(directory.resolve(MARKER)), skipped, costs);
    }

    /** Stores the names as {@link #open} does, and returns all stored ones. */
    static Set<String> addSkipped(Path directory, List<String> wanted, long applied) throws IOException {
        Set<String> skipped = skippedIn(directory);
        List<String> added =
                wanted.stream().filter(name -> !skipped.contains(name)).toList();
        for (String name : added) {
            if (Long.parseLong(indexIn(name)) <= applied) {
                throw new IOException(
                        "paddock.skipEntries names entry " + name + ", but this server has applied it."
                                + " Skipping it on other servers would make them differ; see docs/recover/servers.md#an-entry-stops-every-server");
            }
        }
        skipped.addAll(added);
        for (String copy : COPIES) {
            Path file = directory.resolve(copy);
            if (!Set.copyOf(linesIn(file)).equals(skipped)) {
                DurableFiles.replace(file, (String.join("\n", skipped) + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        return skipped;
    }

    /** Returns the entries that this server has skipped, by {@link #nameOf}. */
    static Set<String> skippedIn(Path directory) throws IOException {
        Set<String> skipped = new LinkedHashSet<>();
        boolean isDamaged = false;
        for (String copy : COPIES) {
            List<String> names = linesIn(directory.resolve(copy));
            if (names.stream().allMatch(name -> name.matches("[0-9]{1,18}:[0-9a-f]{8}"))) {
                skipped.addAll(names);
            } else {
                isDamaged = true;
            }
        }
        // Without one of the names, a replay could make this server differ from the others.
        if (isDamaged && skipped.isEmpty()) {
            throw new IOException(
                    directory.resolve(SKIPPED) + " is damaged: copy it from another server, or write each entry of"
                            + " paddock.skipEntries into it, on a line of its own");
        }
        return skipped;
    }

    private static List<String> linesIn(Path file) throws IOException {
        return new String(
                        DurableFiles.exists(file) ? DeviceReader.readOrZeros(file) : new byte[0],
                        StandardCharsets.US_ASCII)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String indexIn(String name) {
        return name.substring(0, Math.max(0, name.indexOf(':')));
    }

    static String nameOf(byte[] bytes, long index) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return String.format(Locale.ROOT, "%d:%08x", index, checksum.getValue());
    }

    /** Limits the search for a fatal entry to the log as it was at the start. Any thread. */
    public void logEndsAt(long index) {
        marker.markUpTo(index);
    }

    /**
     * Called before an entry is applied.
     *
     * @return whether to apply it {@link #withoutEffects}
     */
    boolean begin(Entry entry, byte[] bytes, long index) {
        long failures = marker.begin(index);
        if (!skipped.isEmpty()
                && skippedIndexes.contains(Long.toString(index))
                && skipped.contains(nameOf(bytes, index))) {
            LOG.warn(
                    "skipping entry {} because paddock.skipEntries lists it; these requests have no effect: {}"
                            + "; check that every server logs this",
                    index,
                    summary(entry));
            return true;
        }
        if (failures == 1) {
            LOG.info(
                    "the previous process ended while applying entry {}; applying it again: {}", index, summary(entry));
        } else if (failures > 1) {
            LOG.error(
                    "this server has failed {} times at entry {}, which holds: {}. If all servers fail there, set"
                            + " paddock.skipEntries={} on all of them; see docs/recover/servers.md#an-entry-stops-every-server",
                    failures,
                    index,
                    summary(entry),
                    nameOf(bytes, index));
        }
        return false;
    }

    private String summary(Entry entry) {
        return EntrySummary.of(entry, request -> Math.max(costs.applyAsLong(request), Cost.estimate(request)));
    }

    /** Called when the entry is applied, and the store has room for the next one. */
    void end() {
        marker.end();
    }

    /** Closes the file, after the last entry. */
    public void close() {
        marker.close();
    }

    /** Returns the entry with all requests refused. Its batches still count as applied, so that later ones follow. */
    static Entry withoutEffects(Entry entry) {
        return new Entry(
                entry.timeMs(),
                entry.steady(),
                entry.batches().stream()
                        .map(batch -> new Batch(
                                batch.server(),
                                batch.incarnation(),
                                batch.sequence(),
                                batch.enforcesQuotas(),
                                batch.requests().stream()
                                        .map(FatalEntries::withoutEffects)
                                        .toList()))
                        .toList());
    }

    /** Takes a zxid if the request would, so that later transactions keep the zxids that clients may have seen. */
    private static Request withoutEffects(Request request) {
        Command.Kind kind = request.command().kind();
        boolean takesZxid = kind != Command.Kind.SYNC && kind != Command.Kind.ATTACH_SESSION;
        Command command = takesZxid ? new Command.Refused(ErrorCode.SYSTEM_ERROR) : new Command.Sync();
        return new Request(request.sessionId(), request.owner(), List.of(), command);
    }
}
