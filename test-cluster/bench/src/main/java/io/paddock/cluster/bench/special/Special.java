package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.steady.SteadyRun;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The special runs of the benchmark. */
public enum Special {
    /** Loads a very large number of znodes. */
    LOAD("very many znodes of 100 bytes into one server: rate, heap, disk, restart, all read back"),
    /** Opens idle sessions. */
    IDLE("very many idle sessions on one server: CPU and heap"),
    /** Kills the leader. */
    FAILOVER("kill -9 of the leader of three: the span without a write answered"),
    /** Kills the server of a client. */
    RECONNECT("kill -9 of a server: the time until another one serves its client"),
    /** Starts an empty server. */
    START("from the start of an empty server until it serves"),
    /** Compares writes with and without snapshots. */
    SNAPSHOT("writes to one server that holds many znodes, without snapshots, with them as they come, and with many"),
    /** Reads changes. */
    FEED("writes to three servers with and without 10,000 readers of changes, which must not miss any"),
    /** Limits a flooding client. */
    LIMIT("the p99 latency of other clients before a flood, during it, and once the flooding user is slowed"),
    /** Copies subtrees. */
    COPY("the shell copies 100,000 znodes and a tenth of them in every way: times and their ratio"),
    /** Saves and restores a backup. */
    BACKUP("clients create very many znodes on three servers, and the shell saves and restores them: times"),
    /** Migrates from ZooKeeper. */
    TAKEOVER("three ZooKeepers with many znodes migrate to Paddock: the time until their sessions write again"),
    /** Sends a modest load on a schedule. */
    STEADY("400 requests a second, from the start to a rolling restart: latency, CPU time, memory, disk"),

    /** Sends the same load to servers with slow disks. */
    DISKS("the load of steady with slower fsyncs: on all servers, now and then, on one; then with syncs"),
    /** Operates a tree that exceeds the memory. */
    LARGE("a tree beyond the servers' memory, from loading to a restore: times, pauses of the steady load"),
    /** Kills servers with very many sessions. */
    SESSIONS("very many sessions with ten watches each, through kill -9 of a follower and of the leader");

    private final String meaning;

    Special(String meaning) {
        this.meaning = meaning;
    }

    /** Returns the names of all special runs. */
    public static List<String> names() {
        return Arrays.stream(values()).map(Special::title).toList();
    }

    /** Returns the special run with this name. */
    public static Optional<Special> named(String name) {
        return Arrays.stream(values()).filter(each -> each.title().equals(name)).findFirst();
    }

    /** Returns the name, as users write it. */
    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a description for users. */
    public String meaning() {
        return meaning;
    }

    /**
     * Runs it. When it returns or throws, every server that it started is stopped.
     *
     * @throws io.paddock.cluster.bench.measure.BenchFailure when a server fails
     */
    public Facts run(SpecialPlan plan) throws InterruptedException {
        return switch (this) {
            case LOAD -> new LargeLoad(plan).run();
            case IDLE -> new IdleSessions(plan).run();
            case FAILOVER -> new Failover(plan).run();
            case RECONNECT -> new Reconnection(plan).run();
            case START -> new StartUp(plan).run();
            case SNAPSHOT -> new SnapshotStall(plan).run();
            case FEED -> new ChangeFeedBenchmark(plan).run();
            case LIMIT -> new LimitedFlood(plan).run();
            case COPY -> new SubtreeCopies(plan).run();
            case BACKUP -> new BackupTimes(plan).run();
            case TAKEOVER -> new Takeover(plan).run();
            case LARGE -> new LargeRun(plan).run();
            case SESSIONS -> new ManySessions(plan).run();
            case DISKS -> new SteadyRun(plan.steady(), plan.progress()).runOnSlowDisks(plan.sides(), plan.rounds());
            case STEADY -> new SteadyRun(plan.steady(), plan.progress()).run(plan.sides(), plan.rounds());
        };
    }
}
