package io.paddock.server.admin.status;

import io.paddock.command.EnsembleFormat;
import io.paddock.compact.Texts;
import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.PeerState;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftStatus;
import io.paddock.raft.RaftTimeouts;
import io.paddock.server.admin.monitor.ConnectionStatus;
import io.paddock.server.admin.monitor.ServerMode;
import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.client.ClientConnection;
import io.paddock.server.client.ServerGate;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.leader.EnsembleTime;
import io.paddock.server.ensemble.leader.SessionDuties;
import io.paddock.server.ensemble.protocol.RaftReport;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.ServerStatsCodec;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.ensemble.reconfig.ConfigNode;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.FileRules;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.RuleMode;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.backup.Backups;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import io.paddock.store.Position;
import io.paddock.watch.WatchTable;
import io.paddock.watch.WatchedPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.net.InetSocketAddress;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the current state of this server for operators. Any thread but the apply thread. */
public final class LiveStatus implements ServerStatus {

    private static final int SYNCED_MS_MAX = 10_000;
    private static final int INTEREST_READ = 1;

    private final OptionalWork counting = new OptionalWork("count the file descriptors");
    private final ServerConfig config;
    private final PublishedState published;
    private final Admission admission;
    private final Leadership leadership;
    private final ServerGate gate;
    private final RaftNode raft;
    private final PastKeeper past;
    private final ConfigNode ensemble;
    private final DataDirectory data;
    private final Backups backups;
    private final KeyFiles keys;
    private final BooleanSupplier isPurging;
    private final Optional<ChangeFeed> changes;
    private final SessionDuties sessions;
    private final EnsembleTime time;
    private final QuotaSums quotas;
    private final StuckLogs stuckLogs = new StuckLogs();

    /** Creates a view of these parts, which reads them on each call. */
    public LiveStatus(
            ServerConfig config,
            PublishedState published,
            Replication replication,
            ServerGate gate,
            ConfigNode ensemble,
            DataDirectory data,
            Backups backups,
            KeyFiles keys,
            BooleanSupplier isPurging,
            Optional<ChangeFeed> changes) {
        this.sessions = replication.sessions();
        this.time = replication.time();
        this.ensemble = ensemble;
        this.config = config;
        this.published = published;
        this.quotas = new QuotaSums(published);
        this.admission = replication.admission();
        this.leadership = replication.leadership();
        this.gate = gate;
        this.raft = replication.raft();
        this.past = replication.past();
        this.data = data;
        this.backups = backups;
        this.keys = keys;
        this.isPurging = isPurging;
        this.changes = changes;
    }

    @Override
    public boolean isServing() {
        return gate.isServing() || gate.isReadOnly();
    }

    @Override
    public ServerMode mode() {
        if (config.ensemble().isStandalone()) {
            return ServerMode.STANDALONE;
        }
        if (gate.isReadOnly()) {
            return ServerMode.READ_ONLY;
        }
        if (leadership.role() == Leadership.ServingRole.LEADING) {
            return ServerMode.LEADER;
        }
        return raft.isObserver() ? ServerMode.OBSERVER : ServerMode.FOLLOWER;
    }

    @Override
    public String version() {
        return ProductVersion.text();
    }

    @Override
    public ServerConfig config() {
        return config;
    }

    @Override
    public long lastZxid() {
        return published.zxid();
    }

    @Override
    public long outstandingRequests() {
        return gate.path().outstandingWrites();
    }

    @Override
    public long uptimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - leadership.sinceNanos());
    }

    @Override
    public TreeFigures tree() {
        return read(machine -> {
            Position position = machine.position();
            // ZooKeeper 3.9.5 counts the root twice: as "/" and as "".
            return new TreeFigures(position.znodes() + 1, machine.sessions().ephemeralCount(), position.dataBytes());
        });
    }

    private <T> T read(Function<CoordinationMachine, T> reader) {
        published.lock().lockShared();
        try {
            return reader.apply(published.machine());
        } finally {
            published.lock().unlockShared();
        }
    }

    @Override
    public List<ConnectionStatus> connections() {
        return gate.connections().all().stream().map(this::status).toList();
    }

    private ConnectionStatus status(ClientConnection connection) {
        RequestPipeline pipeline = connection.pipeline();
        long silentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - pipeline.lastHeardNanos());
        return new ConnectionStatus(
                connection.remoteAddress() instanceof InetSocketAddress inet
                        ? inet
                        : InetSocketAddress.createUnresolved("local", 0),
                connection.isSecure(),
                connection.isFourLetterCommand() ? 0 : INTEREST_READ,
                pipeline.queued(),
                pipeline.sessionId(),
                pipeline.timeoutMs(),
                connection.establishedMs(),
                expiry(System.currentTimeMillis() - silentMs, pipeline.timeoutMs()),
                pipeline.statistics().figures());
    }

    /** As in ZooKeeper 3.9.5, which checks silent connections as often as the handshake time-out. */
    private long expiry(long heardMs, int timeoutMs) {
        long freshMs = config.sessions().handshakeTimeoutMs();
        return roundedUp(heardMs + (timeoutMs == 0 ? freshMs : timeoutMs), freshMs);
    }

    @Override
    public int sessionCount() {
        return read(machine -> machine.sessions().size());
    }

    @Override
    public List<SessionStatus> sessions() {
        boolean isLeader = leadership.role() == Leadership.ServingRole.LEADING;
        long nowMs = System.currentTimeMillis();
        return read(machine -> {
            List<SessionStatus> all = new ArrayList<>();
            machine.sessions()
                    .forEach(session -> all.add(new SessionStatus(
                            session.id(),
                            session.timeoutMs(),
                            isLeader
                                    ? roundedUp(
                                            nowMs + sessions.remainingMs(session),
                                            config.ensemble().tickTimeMs())
                                    : -1)));
            return all;
        });
    }

    /** ZooKeeper checks expiries only once in each step, so they fall on its end. */
    private static long roundedUp(long timeMs, long stepMs) {
        return (timeMs / stepMs + 1) * stepMs;
    }

    @Override
    public SortedMap<Long, Texts> ephemerals() {
        return read(machine -> {
            SortedMap<Long, Texts> ephemerals = new TreeMap<>();
            for (long session : machine.sessions().ephemeralOwners()) {
                ephemerals.put(session, machine.sessions().ephemeralPaths(session));
            }
            return ephemerals;
        });
    }

    @Override
    public List<WatcherStatus> watchers() {
        return published.watches().listing().stream()
                .map(LiveStatus::watcher)
                .sorted(Comparator.comparingLong(WatcherStatus::sessionId))
                .toList();
    }

    private static WatcherStatus watcher(WatchedPaths<ConnectedClient> paths) {
        return new WatcherStatus(
                paths.watcher().sessionId(),
                paths.own(),
                paths.shared().stream().sorted().toList());
    }

    @Override
    public WatchFigures watchFigures() {
        WatchTable.Summary summary = published.watches().summary();
        return new WatchFigures(summary.watchers(), summary.paths(), summary.watches());
    }

    @Override
    public long watchCount() {
        return published.watches().size();
    }

    @Override
    public StorageFigures storage() {
        return new StorageFigures(
                data.root().toAbsolutePath().toString(),
                bytesBelow(data.root()),
                data.logRoot().toAbsolutePath().toString(),
                bytesBelow(data.log()));
    }

    private long bytesBelow(Path directory) {
        SizeCount count = new SizeCount();
        try {
            count.add(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return count.bytes;
    }

    /** Adds up the lengths of files, and ignores those that are deleted meanwhile. */
    private final class SizeCount extends SimpleFileVisitor<Path> {
        private final Set<Object> counted = new HashSet<>();
        private final Path backupDir = backups.folder().toAbsolutePath().normalize();
        private long bytes;

        /**
         * A walk reads the attributes of each entry, and would wait for a share. That may be mounted on any directory on
         * the way to the backups, so only their last listing counts for the entry that leads to them.
         */
        private void add(Path directory) throws IOException {
            Path place = directory.toAbsolutePath().normalize();
            if (!backupDir.startsWith(place) || backupDir.equals(place)) {
                Files.walkFileTree(directory, this);
            } else if (Files.isDirectory(directory)) {
                try (Stream<Path> entries = Files.list(directory)) {
                    for (Path entry : entries.toList()) {
                        if (backupDir.startsWith(entry.toAbsolutePath().normalize())) {
                            bytes += backups.bytes();
                        } else {
                            Files.walkFileTree(entry, this);
                        }
                    }
                }
            }
        }

        /** The past has its own figure, and too many files for each check of the health. */
        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return directory.equals(data.past()) || directory.equals(data.pastLog())
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            // Checkpoints consist of hard links.
            bytes += attributes.fileKey() == null || counted.add(attributes.fileKey()) ? attributes.size() : 0;
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, IOException gone) {
            return FileVisitResult.CONTINUE;
        }
    }

    @Override
    public List<EnsembleMember> members() {
        List<EnsembleMember> applied = ensemble.read().ensemble().members();
        // A new ensemble serves before its leader has written the members.
        return applied.isEmpty() && !config.ensemble().isStandalone()
                ? config.ensemble().members()
                : applied;
    }

    @Override
    public long membersVersion() {
        return ensemble.read().ensemble().version();
    }

    @Override
    public LeaderFigures leader() {
        if (leadership.role() != Leadership.ServingRole.LEADING) {
            return new LeaderFigures(0, 0, 0, 0);
        }
        List<PeerState> peers = raft.status().peers();
        return new LeaderFigures(
                uptimeMs(),
                (int) peers.stream()
                        .filter(peer -> !peer.observer() && isSynced(peer))
                        .count(),
                (int) peers.stream()
                        .filter(peer -> peer.observer() && isSynced(peer))
                        .count(),
                0);
    }

    @Override
    public Map<Integer, Long> observerIndexes() {
        return raft.status().peers().stream()
                .filter(peer -> peer.observer() && isSynced(peer))
                .collect(Collectors.toMap(PeerState::id, PeerState::matchIndex));
    }

    @Override
    public Map<String, Map<String, Long>> quotas() {
        return quotas.read();
    }

    private static boolean isSynced(PeerState peer) {
        return peer.silentMs() < SYNCED_MS_MAX;
    }

    @Override
    public DigestStatus digest() {
        return read(machine -> {
            Position position = machine.position();
            return new DigestStatus(
                    position.index(),
                    position.term(),
                    position.zxid(),
                    position.digest(),
                    published.digests().byIndex());
        });
    }

    @Override
    public RaftStatus raft() {
        io.paddock.raft.RaftStatus status = raft.status();
        SortedMap<Integer, String> peers = new TreeMap<>();
        status.peers()
                .forEach(peer ->
                        peers.put(peer.id(), "match " + peer.matchIndex() + ", silent for " + peer.silentMs() + " ms"));
        return new RaftStatus(
                status.role().name().toLowerCase(java.util.Locale.ROOT),
                status.leader().orElse(-1),
                status.term(),
                status.committedIndex(),
                status.appliedIndex(),
                status.snapshotIndex(),
                status.firstIndex(),
                status.lastIndex(),
                peers);
    }

    @Override
    public FileDescriptors fileDescriptors() {
        return counting.get(LiveStatus::countFileDescriptors).orElse(new FileDescriptors(-1, -1));
    }

    private static FileDescriptors countFileDescriptors() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return system instanceof com.sun.management.UnixOperatingSystemMXBean unix
                ? new FileDescriptors(unix.getOpenFileDescriptorCount(), unix.getMaxFileDescriptorCount())
                : new FileDescriptors(-1, -1);
    }

    @Override
    public double connectionDropProbability() {
        return gate.traffic().tokens().dropChance();
    }

    @Override
    public SortedMap<String, Number> paddockMetrics() {
        return ServerStatsCodec.metrics(gauges().with(Stat.LOG_BYTES, bytesBelow(data.log())));
    }

    /** Returns the time within which a running server answers its leader, and hears from it. */
    long heardMs() {
        return RaftTimeouts.ofTicks(
                        config.ensemble().tickTimeMs(), config.ensemble().syncLimitTicks())
                .electionMaxMs();
    }

    /** Returns what Raft knows now. Does not wait for the disk. */
    RaftReport raftReport() {
        if (!raft.isRunning()) {
            return RaftReport.NONE;
        }
        io.paddock.raft.RaftStatus status = raft.status();
        return new RaftReport(
                status.leaderSilentMs() < heardMs() ? status.leader() : OptionalInt.empty(),
                raft.stall(),
                raft.replacedLeader(),
                stuckLogs.followersIn(status, TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
    }

    /** Returns the statistics that are also metrics. May wait for the disk. */
    ServerStats gauges() {
        io.paddock.raft.RaftStatus status = raft.status();
        Map<Stat, Long> numbers = new EnumMap<>(certificateGauges(keys, Instant.now()));
        ObjLongConsumer<Stat> gauge = numbers::put;
        measureRules(gate.access().rules(), gauge);
        gauge.accept(Stat.DATA_DIR_BYTES, bytesBelow(data.root()));
        gauge.accept(Stat.DATA_DIR_FREE_BYTES, data.root().toFile().getUsableSpace());
        gauge.accept(Stat.DISK_SPARE_BYTES, gate.growth().spareBytes());
        gauge.accept(Stat.DISK_REJECTS_GROWTH, gate.growth().reason().isPresent() ? 1 : 0);
        gauge.accept(Stat.BACKUP_SCHEDULE_AGE_SECONDS, backups.ageSeconds());
        gauge.accept(Stat.BACKUP_INTERVAL_SECONDS, backups.intervalSeconds());
        gauge.accept(Stat.STALE_FILES, new StaleFiles(ZooKeeperFolders.of(data)).exist() ? 1 : 0);
        gauge.accept(Stat.PAST_BYTES, past.bytes());
        gauge.accept(Stat.PAST_CUT, past.isCut() ? 1L : 0L);
        gauge.accept(Stat.PURGE_PENDING, isPurging.getAsBoolean() ? 1L : 0L);
        gauge.accept(
                Stat.PAST_BEGIN_TIME_SECONDS,
                past.sinceMs().map(TimeUnit.MILLISECONDS::toSeconds).orElse(-1L));
        gauge.accept(Stat.CHANGE_FEED_BYTES, changes.map(ChangeFeed::bytes).orElse(0L));
        gauge.accept(
                Stat.CHANGE_FEED_OLDEST_ZXID,
                changes.map(feed -> feed.oldest().zxid()).orElse(0L));
        gauge.accept(Stat.CHANGE_FEED_READERS, changes.map(ChangeFeed::readers).orElse(0));
        gauge.accept(Stat.SLOW_FSYNC_MS, raft.slowFsyncMs());
        gauge.accept(Stat.CLOCK_AHEAD_MS, time.aheadMs());
        gauge.accept(
                Stat.LOG_AHEAD_MS,
                time.aheadOfClockMs(published.machine().position().timeMs()));
        gauge.accept(Stat.LOG_SETBACK_MS, time.recentSetbackMs());
        gauge.accept(Stat.FORMAT, published.machine().format());
        gauge.accept(Stat.FORMAT_SUPPORTED, EnsembleFormat.CURRENT);
        gauge.accept(Stat.CLIENT_MEMORY_BYTES, gate.budget().bytes());
        gauge.accept(Stat.CLIENT_MEMORY_BYTES_MAX, gate.budget().bytesMax());
        gauge.accept(
                Stat.ADMISSION_PHASE,
                switch (admission.state().phase()) {
                    case ASKING -> 0;
                    case WAITING -> 1;
                    case LEARNING -> 2;
                    case MEMBER -> 3;
                    case OUTSIDE -> 4;
                    case FENCED -> 5;
                });
        gauge.accept(Stat.TERM, status.term());
        gauge.accept(Stat.LEADER_ID, status.leader().orElse(-1));
        gauge.accept(Stat.COMMITTED_INDEX, status.committedIndex());
        gauge.accept(Stat.APPLIED_INDEX, status.appliedIndex());
        gauge.accept(Stat.SNAPSHOT_INDEX, status.snapshotIndex());
        gauge.accept(Stat.FIRST_INDEX, status.firstIndex());
        gauge.accept(Stat.LAST_INDEX, status.lastIndex());
        gauge.accept(Stat.LOG_BYTES_SINCE_SNAPSHOT, status.bytesSinceSnapshot());
        Map<Integer, Long> lags = new HashMap<>();
        status.peers().forEach(peer -> lags.put(peer.id(), status.lastIndex() - peer.matchIndex()));
        return ServerStats.of(numbers, lags);
    }

    private static void measureRules(AccessControl control, ObjLongConsumer<Stat> gauge) {
        control.own().ifPresent(file -> gauge.accept(Stat.ACCESS_RULES_CHECKSUM, file.checksum()));
        if (!control.stored().equals(RuleBook.EMPTY)) {
            Optional<FileRules> inForce = control.current().rules().book().file();
            gauge.accept(
                    Stat.ACCESS_RULES_STORED, inForce.map(FileRules::checksum).orElse(FileRules.NO_CHECKSUM));
        }
        RuleMode mode = control.current().rules().mode();
        if (mode != RuleMode.OFF) {
            gauge.accept(Stat.ACCESS_RULES_ENFORCED, mode == RuleMode.ENFORCE ? 1 : 0);
        }
        if (mode == RuleMode.ENFORCE && !control.mayEnforce()) {
            gauge.accept(Stat.ACCESS_RULES_OPEN_PEERS, 1);
        }
        OptionalInt faultyLine = control.faultyLine();
        if (mode != RuleMode.OFF || control.own().isPresent()) {
            gauge.accept(Stat.ACCESS_RULES_FAULTY, faultyLine.isPresent() ? 1 : 0);
        }
        faultyLine.ifPresent(line -> gauge.accept(Stat.ACCESS_RULES_FAULTY_LINE, line));
    }

    static Map<Stat, Long> certificateGauges(KeyFiles keys, Instant now) {
        Optional<X509Certificate> first = keys.firstToExpire();
        if (first.isEmpty()) {
            return Map.of(Stat.CERTIFICATE_LEFT_SECONDS, 0L, Stat.CERTIFICATE_LIFETIME_SECONDS, 0L);
        }
        Instant begin = first.get().getNotBefore().toInstant();
        Instant end = first.get().getNotAfter().toInstant();
        return Map.of(
                Stat.CERTIFICATE_BEGIN_MS, begin.toEpochMilli(),
                Stat.CERTIFICATE_END_MS, end.toEpochMilli(),
                Stat.CERTIFICATE_LEFT_SECONDS, Duration.between(now, end).toSeconds(),
                Stat.CERTIFICATE_LIFETIME_SECONDS, Duration.between(begin, end).toSeconds());
    }

    @Override
    public void resetConnectionStatistics() {
        gate.connections()
                .all()
                .forEach(connection -> connection.pipeline().statistics().reset());
    }
}
