package io.paddock.server.admin.health;

import io.paddock.server.admin.health.Problem.Severity;
import io.paddock.server.client.Refusal;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.process.Inodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Finds the problems of one server. Used once. */
final class ServerCheck {
    private static final long LAG_ENTRIES_MAX = 1000;
    private static final long FSYNC_MS_MAX = 50;
    private static final long DISK_LOW_BYTES = 2L << 30;
    private static final long DISK_FULL_BYTES = 256L << 20;

    private static final long DISK_LOW_INODES = 10_000;
    /** A small disk is low only below this part of its size. */
    private static final int DISK_LOW_PARTS = 5;

    private static final long CLIENT_MEMORY_PERCENT_MAX = 70;
    private static final long CLOCK_MS_MAX = 1000;
    private static final long LOG_AHEAD_MS_MAX = 10_000;
    private static final Duration CERTIFICATE_SOON = Duration.ofDays(30);

    /** A certificate with a short life expires soon only in this last part of it, after automatic renewals were due. */
    private static final int CERTIFICATE_PARTS = 4;

    /** The refusals that are limits of the server, with what they limit. */
    private static final Map<Refusal, String> LIMITS = new EnumMap<>(Map.of(
            Refusal.CONNECTIONS_OF_ADDRESS, "connections from one address",
            Refusal.LEASES_OF_ADDRESS, "leases of one address",
            Refusal.CONNECTIONS, "connections",
            Refusal.SESSIONS, "memory for sessions",
            Refusal.CONNECTION_RATE, "new connections per second",
            Refusal.REQUEST_LENGTH, "the length of a request",
            Refusal.LARGE_REQUESTS, "memory for large requests",
            Refusal.STALE_REQUESTS, "waiting requests",
            Refusal.SLOW_READER, "replies that a client has not read"));

    private final ServerView server;
    private final ServerStats stats;
    private final List<Problem> problems = new ArrayList<>();

    private ServerCheck(ServerView server) {
        this.server = server;
        this.stats = server.stats();
    }

    /** @param othersServe whether the ensemble has a leader */
    static List<Problem> of(ServerView server, boolean othersServe, Instant now) {
        ServerCheck check = new ServerCheck(server);
        check.membership(othersServe);
        check.disk();
        check.inodes();
        check.files();
        check.logTime();
        check.past();
        check.backups();
        check.certificate(now);
        check.clients();
        return check.problems;
    }

    private void add(Severity severity, String kind, String text, String remedy) {
        problems.add(new Problem(severity, kind, OptionalInt.of(server.id()), text, remedy));
    }

    private void membership(boolean othersServe) {
        long lag = server.member().lag().orElse(0);
        if (!server.answers()) {
            String address = server.member().address();
            add(
                    Severity.WARNING,
                    "down",
                    "Server " + server.id() + (address.isEmpty() ? "" : " (" + address + ")") + " does not answer.",
                    "Start it, or check its log and the network between the servers.");
        } else if (server.hasLostData()) {
            add(
                    Severity.WARNING,
                    "repairing",
                    "Server " + server.id() + " has lost or damaged data, and replaces it with that of the others.",
                    "Keep the other servers running until it has caught up, and check its disk.");
        } else if (server.isStarting()) {
            add(
                    Severity.WARNING,
                    "starting",
                    "Server " + server.id() + " is starting, or is out of service.",
                    "If this lasts, read its log.");
        } else if (othersServe && !server.isServing()) {
            add(
                    Severity.WARNING,
                    "behind",
                    "Server " + server.id() + " serves no clients, because it has no leader or is catching up.",
                    "If this lasts, check its log and its connection to the leader.");
        } else if (lag > LAG_ENTRIES_MAX) {
            add(
                    Severity.WARNING,
                    "behind",
                    "Server " + server.id() + " is " + lag
                            + " log entries behind the leader, so its clients read old data.",
                    "If this lasts, check its disk, its processor and its connection to the leader.");
        }
        long aheadMs = stats.get(Stat.CLOCK_AHEAD_MS).orElse(0);
        if (Math.abs(aheadMs) > CLOCK_MS_MAX) {
            add(
                    Severity.WARNING,
                    "clock",
                    "The clock of server " + server.id() + " is " + Amounts.time(Duration.ofMillis(Math.abs(aheadMs)))
                            + (aheadMs > 0 ? " ahead of" : " behind") + " the others.",
                    "Synchronise the clocks with NTP.");
        }
    }

    private void disk() {
        long free = stats.get(Stat.DISK_FREE_BYTES)
                .orElse(stats.get(Stat.DATA_DIR_FREE_BYTES).orElse(Long.MAX_VALUE));
        long size = stats.get(Stat.DISK_BYTES).orElse(Long.MAX_VALUE);
        boolean isFull =
                free < DISK_FULL_BYTES || stats.get(Stat.DISK_SPARE_BYTES).orElse(0) < 0;
        if (isFull || free < Math.min(DISK_LOW_BYTES, size / DISK_LOW_PARTS)) {
            add(
                    isFull ? Severity.CRITICAL : Severity.WARNING,
                    "disk-full",
                    "The disk of server " + server.id() + " has only " + (free >> 20) + " MiB left.",
                    "Free space or enlarge the disk. A server stops when it cannot write.");
        }
        long fsyncMs = stats.get(Stat.FSYNC_MS).orElse(0);
        if (fsyncMs > FSYNC_MS_MAX) {
            add(
                    Severity.WARNING,
                    "disk-slow",
                    "The disk of server " + server.id() + " needs " + fsyncMs
                            + " ms for a flush of the log, and writes wait for it.",
                    "Move other programs off that disk, or set `dataLogDir` to a faster one.");
        }
    }

    private void files() {
        if (stats.get(Stat.CHECK_FAILED).orElse(0) != 0) {
            add(
                    Severity.WARNING,
                    "check-failed",
                    "Server " + server.id()
                            + " cannot complete the check of its files, so corruption would stay hidden.",
                    "Its log has the reason. Check its volume, and its limits on open files and memory.");
        }
    }

    private void logTime() {
        long aheadMs = stats.get(Stat.LOG_AHEAD_MS).orElse(0);
        if (aheadMs > LOG_AHEAD_MS_MAX) {
            add(
                    Severity.WARNING,
                    "clock",
                    "The time in the log of server " + server.id() + " is " + Amounts.time(Duration.ofMillis(aheadMs))
                            + " ahead of the clock, so new znodes can get future times.",
                    "Correct the clocks of all servers.");
        }
        long setbackMs = stats.get(Stat.LOG_SETBACK_MS).orElse(0);
        if (setbackMs > LOG_AHEAD_MS_MAX) {
            add(
                    Severity.NOTICE,
                    "clock-setback",
                    "The time in the log of server " + server.id() + " went back by "
                            + Amounts.time(Duration.ofMillis(setbackMs))
                            + ", so some znodes have the times of a wrong clock.",
                    "Check the clocks of all servers. Use zxids for the past of that period.");
        }
    }

    private void past() {
        if (stats.get(Stat.PURGE_PENDING).orElse(0) != 0) {
            add(
                    Severity.NOTICE,
                    "purge-pending",
                    "Server " + server.id() + " has not finished a purge, and may still have deleted data.",
                    "The shell's `purge --status` shows what it waits for.");
        }
        if (stats.get(Stat.PAST_CUT).orElse(0) != 0) {
            add(
                    Severity.NOTICE,
                    "past-short",
                    "The past of server " + server.id() + " is shorter than `paddock.pastHours`.",
                    "Its log has the reason. Free disk space, or raise `paddock.pastBytesMax`.");
        }
    }

    private void inodes() {
        Inodes inodes = new Inodes(
                stats.get(Stat.DISK_FREE_INODES).orElse(Long.MAX_VALUE),
                stats.get(Stat.DISK_INODES).orElse(Long.MAX_VALUE));
        if (inodes.areUsedUp() || inodes.free() < Math.min(DISK_LOW_INODES, inodes.total() / DISK_LOW_PARTS)) {
            add(
                    inodes.areUsedUp() ? Severity.CRITICAL : Severity.WARNING,
                    "disk-full",
                    "The disk of server " + server.id() + " has only " + inodes.free() + " inodes left.",
                    "Delete files of other programs, or enlarge the disk. A server stops when it cannot create a file.");
        }
    }

    private void backups() {
        long interval = stats.get(Stat.BACKUP_INTERVAL_SECONDS).orElse(0);
        long overdue = stats.get(Stat.BACKUP_OVERDUE_SECONDS).orElse(0);
        if (stats.get(Stat.BACKUP_HANGS).orElse(0) != 0) {
            add(
                    Severity.WARNING,
                    "backup-hangs",
                    "The backup directory of server " + server.id()
                            + " does not answer, so the server saves no backups.",
                    "Repair the share or the disk of `paddock.backupDir`. Backups then resume by themselves.");
        } else if (stats.get(Stat.BACKUP_FAILED).orElse(0) != 0) {
            add(
                    Severity.WARNING,
                    "backup-failed",
                    "The last backup of server " + server.id() + " has failed.",
                    "Its log has the reason. Check the free space and the permissions of `paddock.backupDir`.");
        } else if (interval > 0 && overdue > interval) {
            add(
                    Severity.WARNING,
                    "backup-old",
                    "Server " + server.id() + " has saved no backup for "
                            + Amounts.time(Duration.ofSeconds(interval + overdue)) + ", in spite of its schedule.",
                    "Read its log. A server saves backups only while it serves clients.");
        }
    }

    private void certificate(Instant now) {
        OptionalLong endMs = stats.get(Stat.CERTIFICATE_END_MS);
        if (endMs.isEmpty()) {
            return;
        }
        long lifeMs = endMs.getAsLong() - stats.get(Stat.CERTIFICATE_BEGIN_MS).orElse(0);
        Duration left = Duration.between(now, Instant.ofEpochMilli(endMs.getAsLong()));
        String remedy =
                "Renew it or the certificate of its issuer, whichever ends first. Restart the server unless `client.certReload` or `sslQuorumReloadCertFiles` loads it.";
        if (left.isNegative()) {
            add(
                    Severity.CRITICAL,
                    "certificate",
                    "A certificate of server " + server.id() + " expired " + Amounts.time(left.abs()) + " ago.",
                    remedy);
        } else if (left.toMillis() < Math.min(CERTIFICATE_SOON.toMillis(), lifeMs / CERTIFICATE_PARTS)) {
            add(
                    Severity.WARNING,
                    "certificate",
                    "A certificate of server " + server.id() + " expires in " + Amounts.time(left) + ".",
                    remedy);
        }
    }

    private void clients() {
        long percent = stats.get(Stat.CLIENT_MEMORY_PERCENT).orElse(0);
        if (percent > CLIENT_MEMORY_PERCENT_MAX) {
            add(
                    Severity.WARNING,
                    "client-memory",
                    "Clients use " + percent + " % of their memory limit on server " + server.id()
                            + ", at which it refuses new watches and ephemerals.",
                    "Find them with the shell's `top` or under Load in the console, or raise `PADDOCK_HEAP`.");
        }
        List<String> recent = stats.refusals().orElse(List.of());
        LIMITS.forEach((refusal, limited) -> {
            if (recent.contains(refusal.name())) {
                add(
                        Severity.WARNING,
                        "client-limit",
                        "In the last five minutes, server " + server.id() + " has refused clients at its limit on "
                                + limited + ".",
                        refusal.remedy() + ". The server's log names the clients.");
            }
        });
    }
}
