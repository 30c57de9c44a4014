package io.paddock.server.metrics;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/**
 * Counters and latencies of a running server. Any thread may call any method. No call waits, and counting takes a few nanoseconds, so that it is
 * cheap enough for every packet.
 *
 * <p>{@link #reset} does not stop other threads from counting: what they count at that moment may be lost in part.
 */
public final class ServerStatistics {
    private final LongAdder packetsReceived = new LongAdder();
    private final LongAdder packetsSent = new LongAdder();
    private final Summary latency = new Summary();
    private final Sizes responseSizes = new Sizes();
    private final Sizes proposalSizes = new Sizes();
    private final RequestSamples samples = new RequestSamples();
    private final Map<Counter, LongAdder> counters = new EnumMap<>(Counter.class);
    private final Map<Timing, Distribution> timings = new EnumMap<>(Timing.class);
    /** Grows with the ids of the servers that this one has led. */
    private final Map<Timing, SortedMap<Integer, Distribution>> timingsByServer = new EnumMap<>(Timing.class);

    private final LogStatistics log;

    private final Namespaces namespaces = new Namespaces();
    private final Floods floods = new Floods();
    private final LongAdder slowFsyncs = new LongAdder();
    private volatile long lastFsyncMs = -1;
    private volatile long lastElectionMs = -1;
    private volatile LastSnapshot lastSnapshot = new LastSnapshot(-1, -1);

    /** The last transaction in a snapshot, and when it was made, in seconds since 1970. Both are -1 without one. */
    public record LastSnapshot(long zxid, long timeSeconds) {}

    /** Begins with nothing counted. */
    public ServerStatistics() {
        this(new LongAdder());
    }

    /** @param droppedLogMessages counted by the log, which outlives a server that restarts */
    public ServerStatistics(LongAdder droppedLogMessages) {
        for (Counter counter : Counter.values()) {
            counters.put(counter, counter == Counter.LOG_MESSAGES_DROPPED ? droppedLogMessages : new LongAdder());
        }
        for (Timing timing : Timing.values()) {
            if (timing.isByServer()) {
                timingsByServer.put(timing, new ConcurrentSkipListMap<>());
            } else {
                timings.put(timing, new Distribution(timing));
            }
        }
        log = new LogStatistics(this, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** Packets came from a client; {@code bytes} is their total size without length fields. */
    public void packetsReceived(int count, int bytes) {
        packetsReceived.add(count);
        counters.get(Counter.BYTES_RECEIVED_COUNT).add(bytes);
    }

    /** A packet was sent to a client. */
    public void packetSent() {
        packetsSent.increment();
    }

    /** Bytes were sent to a client. */
    public void bytesSent(int bytes) {
        counters.get(Counter.RESPONSE_BYTES).add(bytes);
    }

    /** A reply of this size was made. */
    public void responseMade(int bytes) {
        responseSizes.add(bytes);
    }

    /** As leader, a Raft entry of this size was proposed. */
    public void proposalMade(int bytes) {
        proposalSizes.add(bytes);
        count(Counter.PROPOSAL_COUNT);
    }

    /** The log has an entry that was proposed as leader, and it is applied: after so long. */
    public void proposalApplied(long tookMs) {
        measured(Timing.PROPOSAL_LATENCY, tookMs);
    }

    /** An entry was applied here, so long after the leader made it; less than nothing where clocks differ, which is not counted. */
    public void entryApplied(long ageMs) {
        count(Counter.COMMIT_COUNT);
        if (ageMs >= 0) {
            measured(Timing.PROPAGATION_LATENCY, ageMs);
        }
    }

    /** A watch event of this size was queued. */
    public void eventMade(int bytes) {
        counters.get(Counter.WATCH_BYTES).add(bytes);
    }

    /**
     * A read, a ping or the like was answered.
     *
     * @param startMs when the request came, on a clock that only goes forward
     * @param endMs when it was answered, on the same clock
     */
    public void readAnswered(long startMs, long endMs) {
        answered(Timing.READ_LATENCY, endMs - startMs);
    }

    /** A request that went through the log was answered; see {@link #readAnswered}. */
    public void updateAnswered(long startMs, long endMs) {
        answered(Timing.UPDATE_LATENCY, endMs - startMs);
    }

    private void answered(Timing timing, long latencyMs) {
        if (latencyMs >= 0) {
            latency.add(latencyMs);
            measured(timing, latencyMs);
        }
    }

    /** An fsync of the log has taken this long. It is slow above {@code warningMs}. */
    public void fsynced(long tookMs, long warningMs) {
        measured(Timing.FSYNC_TIME, tookMs);
        measured(Timing.SYNC_PROCESSOR_QUEUE_FLUSH_TIME_MS, tookMs);
        lastFsyncMs = tookMs;
        if (tookMs > warningMs) {
            slowFsyncs.increment();
        }
    }

    /** The time of the last fsync of the log; -1 before the first. */
    public long lastFsyncMs() {
        return lastFsyncMs;
    }

    /** The number of slow fsyncs. */
    public long slowFsyncs() {
        return slowFsyncs.sum();
    }

    /** This server has found a leader after so long. */
    public void elected(long tookMs) {
        measured(Timing.ELECTION_TIME, tookMs);
        lastElectionMs = tookMs;
    }

    /** The time of the last election; -1 before the first. */
    public long lastElectionMs() {
        return lastElectionMs;
    }

    /** A snapshot was made, for Raft or for the AdminServer. */
    public void snapshotMade(long zxid, long timeMs) {
        lastSnapshot = new LastSnapshot(zxid, TimeUnit.MILLISECONDS.toSeconds(timeMs));
    }

    /** The last of those since the start. */
    public LastSnapshot lastSnapshot() {
        return lastSnapshot;
    }

    /** Reads and writes by the first element of their paths. */
    public Namespaces namespaces() {
        return namespaces;
    }

    /** Returns the floods, which no reset of the statistics hides. */
    public Floods floods() {
        return floods;
    }

    /** Counts one. */
    public void count(Counter counter) {
        counters.get(counter).increment();
    }

    /** Counts several. */
    public void count(Counter counter, long times) {
        counters.get(counter).add(times);
    }

    /** Sums up one value. */
    public void measured(Timing timing, long value) {
        measured(timing, value, 1);
    }

    /** Sums up the same value one or more times. */
    public void measured(Timing timing, long value, int times) {
        timings.get(timing).add(value, times);
    }

    /** The stages of the entries in the log. */
    public LogStatistics log() {
        return log;
    }

    /** How often this was counted since the start or the last reset. */
    public long counted(Counter counter) {
        return counters.get(counter).sum();
    }

    /** The sum of these values since the start or the last reset. */
    public Summary summary(Timing timing) {
        return timings.get(timing).summary();
    }

    /** Some requests, for finding the cause of load. */
    public RequestSamples samples() {
        return samples;
    }

    /** Latencies of all requests. */
    public Summary latency() {
        return latency;
    }

    /** Packets from clients, four-letter words included. */
    public long packetsReceived() {
        return packetsReceived.sum();
    }

    /** Packets to clients. */
    public long packetsSent() {
        return packetsSent.sum();
    }

    /** Sizes of replies. */
    public Sizes responseSizes() {
        return responseSizes;
    }

    /** Sizes of Raft entries that this server proposed as the leader. */
    public Sizes proposalSizes() {
        return proposalSizes;
    }

    /** Forgets everything but the sizes of proposals, which {@link #resetProposals} forgets. */
    public void reset() {
        packetsReceived.reset();
        packetsSent.reset();
        latency.reset();
        slowFsyncs.reset();
        namespaces.reset();
        responseSizes.reset();
        counters.values().forEach(LongAdder::reset);
        timings.values().forEach(Distribution::reset);
        timingsByServer.values().forEach(servers -> servers.values().forEach(Distribution::reset));
    }

    /** Forgets the sizes of proposals. */
    public void resetProposals() {
        proposalSizes.reset();
    }

    /** The values of a timing that is not {@link Timing#isByServer by server}. */
    public Distribution distribution(Timing timing) {
        return timings.get(timing);
    }

    /** The values of a timing for one server, which is reported from now on. */
    Distribution distribution(Timing timing, int server) {
        return timingsByServer.get(timing).computeIfAbsent(server, first -> new Distribution(timing));
    }

    /** The values of a timing that is {@link Timing#isByServer by server}. */
    public SortedMap<Integer, Distribution> distributions(Timing timing) {
        return Collections.unmodifiableSortedMap(timingsByServer.get(timing));
    }

    /** All counters and sums, by their keys in {@code mntr} without {@code zk_}, always in the same order. */
    public void forEachMetric(BiConsumer<String, Number> visitor) {
        counters.forEach((counter, value) -> visitor.accept(counter.key(), value.sum()));
        timings.forEach((timing, values) -> values.forEachField(timing.key(), visitor));
        timingsByServer.forEach((timing, servers) ->
                servers.forEach((server, values) -> values.forEachField(server + "_" + timing.key(), visitor)));
    }
}
