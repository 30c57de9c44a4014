package io.paddock.server.admin.health;

import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import io.paddock.server.admin.health.Problem.Severity;
import io.paddock.server.admin.status.MemberFigures.Member;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.Stat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Computes the health of an ensemble from the answers of its members. A pure function. */
final class HealthCheck {
    private static final String IN_DOUBT = "Too few servers answer, so the ensemble may not serve clients.";
    /** Without a schedule, a backup of this age is old. */
    private static final Duration BACKUP_OLD = Duration.ofDays(7);

    private HealthCheck() {}

    /** @param format the format that the ensemble writes */
    static Health of(List<Member> members, AdmissionCheck admission, RaftCheck.Observer self, int format, Instant now) {
        List<ServerView> servers = members.stream().map(ServerView::new).toList();
        Quorum quorum = Quorum.of(new Voters(
                members.stream().filter(Member::isVoter).collect(Collectors.toMap(Member::id, Member::vote))));
        int voters = quorum.voters().size();
        Set<Integer> voting = ids(servers, server -> server.canVote() && admission.counts(server.id()));
        RaftCheck raft = new RaftCheck(servers, quorum, self);
        Set<Integer> reliable = ids(
                servers,
                server -> server.isServing()
                        && voting.contains(server.id())
                        && raft.problemOf(server).isEmpty());
        int spare = quorum.failuresTolerated(reliable);
        // Servers of earlier releases report only whether they serve.
        boolean isServing = raft.hasLeader() || quorum.isMetBy(ids(servers, ServerView::isServing));

        List<Problem> problems = new ArrayList<>();
        if (!isServing) {
            problems.add(admission.withCause(noLeader(quorum, voting)));
        }
        for (ServerView server : servers) {
            raft.problemOf(server).ifPresent(problems::add);
            if (!raft.runsUnreached(server)) {
                problems.addAll(ServerCheck.of(server, isServing, now));
            }
        }
        problems.removeIf(admission::explains);
        problems.addAll(admission.problems(now));
        problems.addAll(raft.replacedLeaders());
        upgrade(servers, format).ifPresent(problems::add);
        problems.addAll(AccessRulesCheck.of(servers));
        backups(servers).ifPresent(problems::add);
        staleFiles(servers).ifPresent(problems::add);
        problems.addAll(tenants(servers));
        String summary = isServing && quorum.hasGroups() && voters > 1 && spare >= 0
                ? summaryOfGroups(quorum.current(), reliable, spare)
                : summary(isServing, voters, spare);
        // Raft gives up a leader only after the election timeout. Until then, its last heartbeats prove nothing.
        boolean isInDoubt =
                isServing && !quorum.isMetBy(ids(servers, server -> server.answers() || raft.runsUnreached(server)));
        return new Health(isServing, Math.max(0, spare), isInDoubt ? IN_DOUBT : summary, problems);
    }

    private static Set<Integer> ids(List<ServerView> servers, Predicate<ServerView> property) {
        return servers.stream().filter(property).map(ServerView::id).collect(Collectors.toSet());
    }

    private static String summary(boolean isServing, int voters, int spare) {
        if (!isServing) {
            return "The ensemble does not serve clients.";
        }
        if (voters == 1) {
            return "The ensemble serves clients, and cannot lose its only voting server.";
        }
        return spare > 0
                ? "The ensemble serves clients, and can lose " + Amounts.count(spare, "more server") + "."
                : "The ensemble serves clients, but cannot lose another server.";
    }

    /** With groups, it matters which servers fail. */
    private static String summaryOfGroups(Voters voters, Set<Integer> running, int spare) {
        List<Integer> needed = voters.indispensable(running::contains);
        List<Integer> others = voters.ids().stream()
                .filter(id -> running.contains(id) && !needed.contains(id))
                .toList();
        SortedMap<Long, List<Integer>> groups = voters.byGroup();
        groups.values()
                .removeIf(group -> Collections.disjoint(group, running)
                        || !voters.isQuorumWhere(id -> running.contains(id) && !group.contains(id)));
        String servers = spare > 0 || others.isEmpty()
                ? summary(true, voters.ids().size(), spare)
                : "The ensemble serves clients, and can lose server " + anyOf(others) + ", but not server "
                        + anyOf(needed) + ".";
        return groups.isEmpty()
                ? servers
                : servers + " It can lose all of group " + anyOf(groups.keySet()) + " instead.";
    }

    private static String anyOf(Collection<? extends Number> ids) {
        return ids.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", "))
                .replaceFirst(", (\\d+)$", " or $1");
    }

    private static Problem noLeader(Quorum quorum, Set<Integer> voting) {
        int spare = quorum.failuresTolerated(voting);
        String needed = quorum.hasGroups()
                ? "more than half of the weight in more than half of the groups: at least "
                        + Amounts.count(-spare, "more server")
                : String.valueOf(voting.size() - spare);
        return spare < 0
                ? ofEnsemble(
                        Severity.CRITICAL,
                        "no-majority",
                        "This server reaches " + voting.size() + " of "
                                + quorum.voters().size() + " voting servers, itself included, and writes need " + needed
                                + ".",
                        "Start the missing servers, or repair the network. If they are lost for good, see docs/recover/servers.md#a-majority-is-gone.")
                : ofEnsemble(
                        Severity.CRITICAL,
                        "no-leader",
                        (quorum.hasGroups() ? "A quorum" : "A majority") + " of the servers runs, but has no leader.",
                        "An election takes seconds. If this lasts, read the logs, and check both ports between the servers.");
    }

    private static Optional<Problem> upgrade(List<ServerView> servers, int format) {
        SortedMap<String, List<String>> byRelease = new TreeMap<>();
        servers.forEach(server -> server.release()
                .ifPresent(release -> byRelease
                        .computeIfAbsent(
                                release.version() + " with format " + release.format(), first -> new ArrayList<>())
                        .add(String.valueOf(server.id()))));
        if (byRelease.size() > 1) {
            String list = byRelease.entrySet().stream()
                    .map(same -> same.getKey() + " on server " + String.join(", ", same.getValue()))
                    .collect(Collectors.joining("; "));
            boolean hasNewerFormat = servers.stream()
                    .flatMap(server -> server.release().stream())
                    .anyMatch(its -> its.format() > format);
            return Optional.of(ofEnsemble(
                    Severity.WARNING,
                    "upgrade",
                    "The servers run different releases: " + list + ".",
                    "Upgrade the remaining servers one at a time"
                            + (hasNewerFormat ? ", then run the shell's `upgrade finalize`." : ".")));
        }
        int common = servers.stream()
                .mapToInt(server -> server.release().map(Release::format).orElse(format))
                .min()
                .orElse(format);
        return common > format
                ? Optional.of(ofEnsemble(
                        Severity.WARNING,
                        "upgrade",
                        "All servers support format " + common + ", but the ensemble still writes format " + format
                                + ", which lacks the record of moved addresses and of jumps of the clock.",
                        "When you will not return to the previous release, run the shell's `upgrade finalize`."))
                : Optional.empty();
    }

    /** A server that is silent or runs an earlier release may have a schedule. */
    private static Optional<Problem> backups(List<ServerView> servers) {
        if (!servers.stream()
                .allMatch(server ->
                        server.stats().get(Stat.BACKUP_INTERVAL_SECONDS).orElse(1) == 0)) {
            return Optional.empty();
        }
        String remedy = "Set `paddock.backupIntervalHours`, unless you save backups with the shell's `snapshot save`.";
        OptionalLong newest = servers.stream()
                .flatMapToLong(server -> server.stats().get(Stat.BACKUP_AGE_SECONDS).stream())
                .min();
        if (newest.isEmpty()) {
            return Optional.of(ofEnsemble(
                    Severity.NOTICE, "backup-missing", "No server has a backup, or a schedule for backups.", remedy));
        }
        Duration age = Duration.ofSeconds(newest.getAsLong());
        return age.compareTo(BACKUP_OLD) > 0
                ? Optional.of(ofEnsemble(
                        Severity.NOTICE,
                        "backup-old",
                        "The newest backup on the servers is " + Amounts.time(age) + " old.",
                        remedy))
                : Optional.empty();
    }

    /** A notice, because probes and runbooks wait for the status {@code healthy}, and this may last for weeks. */
    private static Optional<Problem> staleFiles(List<ServerView> servers) {
        List<Integer> ids = servers.stream()
                .filter(server -> server.stats().get(Stat.STALE_FILES).orElse(0) != 0)
                .map(ServerView::id)
                .toList();
        boolean hasSchedule = servers.stream()
                .anyMatch(server ->
                        server.stats().get(Stat.BACKUP_INTERVAL_SECONDS).orElse(0) > 0);
        String schedule = hasSchedule
                ? "Let the job copy Paddock's backups instead."
                : "Set `paddock.backupIntervalHours`, or use the shell's `snapshot save`.";
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of(ofEnsemble(
                        Severity.NOTICE,
                        "backup-stale",
                        "A backup job that copies version-2 saves old data: servers " + ids
                                + " still have ZooKeeper's files, which Paddock does not update.",
                        schedule + " Then run `paddock migrate finalize` on each of these machines: it moves the files"
                                + " aside, or names the obstacle."));
    }

    /** Notices, because the ensemble protects itself, and no tenant must be able to fail its probes. */
    private static List<Problem> tenants(List<ServerView> servers) {
        List<Problem> problems = new ArrayList<>();
        if (isReported(servers, Stat.QUOTA_REACHED)) {
            problems.add(ofEnsemble(
                    Severity.NOTICE,
                    "quota-reached",
                    "In the last five minutes, a hard quota has rejected writes.",
                    "The log and the metric `quota_exceeded_error_per_namespace` name the subtree. Delete znodes there,"
                            + " or raise its quota."));
        }
        FloodCheck.of(servers).ifPresent(problems::add);
        return problems;
    }

    private static boolean isReported(List<ServerView> servers, Stat flag) {
        return servers.stream().anyMatch(server -> server.stats().get(flag).orElse(0) != 0);
    }

    private static Problem ofEnsemble(Severity severity, String kind, String text, String remedy) {
        return new Problem(severity, kind, OptionalInt.empty(), text, remedy);
    }
}
