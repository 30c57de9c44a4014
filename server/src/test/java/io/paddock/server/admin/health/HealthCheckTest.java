package io.paddock.server.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.EnsembleFormat;
import io.paddock.quorum.Vote;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.server.admin.status.MemberFigures.Member;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.Rollback;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.ServerStatsCodec;
import io.paddock.server.process.ProductVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_000_000_000_000L);
    private static final Release CURRENT = new Release(ProductVersion.release(), EnsembleFormat.CURRENT);

    /** Returns a voter that has saved a backup, as another server sees it. */
    private static Member server(int id, String role, Map<String, String> more) {
        Map<String, String> figures = new HashMap<>(
                Map.of("role", role, "condition.backup_interval_seconds", "0", "condition.backup_age_seconds", "60"));
        figures.putAll(more);
        PeerReport report = new PeerReport(PeerReport.Phase.RUNNING, false, false, true, 1, Set.of(), 0);
        return answering(
                id,
                new PeerStatus(
                        Optional.of(CURRENT),
                        Optional.of(report),
                        List.of(),
                        ServerStatsCodec.decode(figures),
                        Map.of(),
                        OptionalLong.empty()));
    }

    private static Member answering(int id, PeerStatus status) {
        PeerStatus received = PeerStatusCodec.decode(PeerStatusCodec.encode(status));
        return new Member(
                id,
                "zk" + id + ":2181",
                true,
                Vote.PLAIN,
                Optional.of(received.stats()),
                received.stats().lagOf(id),
                Optional.of(received));
    }

    private static Member silent(int id, boolean isVoter) {
        return new Member(
                id, "zk" + id + ":2181", isVoter, Vote.PLAIN, Optional.empty(), OptionalLong.empty(), Optional.empty());
    }

    private static Health check(List<Member> members, int format, Instant now) {
        return HealthCheck.of(members, new AdmissionCheck(Map.of(), Map.of(), Map.of()), observer(0), format, now);
    }

    /** Returns server 1, which the silent ones among the others have not answered for this time. */
    private static RaftCheck.Observer observer(long unansweredMs) {
        return new RaftCheck.Observer(1, 1600, Map.of(2, unansweredMs, 3, unansweredMs));
    }

    private static Health unansweredFor(long ms, Member... members) {
        return HealthCheck.of(
                List.of(members),
                new AdmissionCheck(Map.of(), Map.of(), Map.of()),
                observer(ms),
                EnsembleFormat.CURRENT,
                NOW);
    }

    /** Returns server 1 as the leader. Each follower is given as the times for which it is silent and stuck. */
    private static Member leaderOf(String second, String third) {
        return server(
                1,
                "leader",
                Map.of(
                        "condition.raft_leader",
                        "1",
                        "condition.raft_follower_2",
                        second,
                        "condition.raft_follower_3",
                        third));
    }

    private static List<String> kindsAndServers(Health health) {
        return health.problems().stream()
                .map(problem -> problem.kind() + problem.server().orElse(0))
                .toList();
    }

    @Test
    void zooKeepersOldFilesAreReportedWithoutFailingAProbe() {
        Map<String, String> stale = Map.of("condition.stale_files", "1");

        Health health = check(
                List.of(server(1, "leader", stale), server(2, "follower", Map.of()), server(3, "follower", stale)),
                EnsembleFormat.CURRENT,
                NOW);

        assertThat(health.status()).isEqualTo("healthy");
        assertThat(kindsAndServers(health)).containsExactly("backup-stale0");
        assertThat(health.problems().get(0).text()).contains("version-2", "[1, 3]");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "86400, false"})
    void oldFilesAskForAScheduleOnlyIfThereIsNone(String intervalSeconds, boolean isAsked) {
        Map<String, String> stale =
                Map.of("condition.stale_files", "1", "condition.backup_interval_seconds", intervalSeconds);
        List<Member> members = List.of(server(1, "leader", stale), server(2, "follower", stale), silent(3, true));

        String remedy = check(members, EnsembleFormat.CURRENT, NOW).problems().stream()
                .filter(problem -> problem.kind().equals("backup-stale"))
                .findFirst()
                .orElseThrow()
                .remedy();

        assertThat(remedy).contains("migrate finalize");
        assertThat(remedy.contains("backupIntervalHours")).isEqualTo(isAsked);
    }

    @Test
    void aLeaderThatNoFollowerCanConnectToIsStillTheLeader() {
        Map<String, String> stalled =
                Map.of("condition.raft_leader", "1", "condition.raft_stall", "LEADER_LINK,9000,1");

        Health health =
                unansweredFor(0, leaderOf("90,0", "90,0"), server(2, "none", stalled), server(3, "none", stalled));

        assertThat(health.isServing()).isTrue();
        assertThat(health.spareServers()).isZero();
        assertThat(kindsAndServers(health)).containsExactly("link2", "behind2", "link3", "behind3");
        assertThat(health.problems().get(0).text()).endsWith("does not reach the peer port of the leader, server 1.");
    }

    @ParameterizedTest
    @CsvSource({"90, 5000, true, link2 link3", "90, 0, true, down2 down3", "1700, 5000, false, no-majority0 down2 down3"
    })
    void aLeaderJudgesUnreachedFollowersByTheirReplies(long silentMs, long unansweredMs, boolean serves, String kinds) {
        Health health = unansweredFor(
                unansweredMs, leaderOf(silentMs + ",0", silentMs + ",0"), silent(2, true), silent(3, true));

        assertThat(health.isServing()).isEqualTo(serves);
        assertThat(String.join(" ", kindsAndServers(health))).isEqualTo(kinds);
    }

    @Test
    void theSummaryDoesNotClaimServiceWhileOnlyOldHeartbeatsSuggestIt() {
        Member follower = server(1, "none", Map.of("condition.raft_leader", "2"));

        List<Health> justLost = List.of(
                unansweredFor(0, leaderOf("90,0", "90,0"), silent(2, true), silent(3, true)),
                unansweredFor(0, follower, silent(2, true), silent(3, true)));
        Health unreached = unansweredFor(5000, follower, silent(2, true), silent(3, true));

        assertThat(justLost).allMatch(health -> health.summary().startsWith("Too few servers answer"));
        assertThat(unreached.summary()).startsWith("The ensemble serves clients");
    }

    @Test
    void aFollowerKnowsAnUnreachedLeaderByItsHeartbeats() {
        Member follower = server(1, "none", Map.of("condition.raft_leader", "2"));

        Health health = unansweredFor(5000, follower, silent(2, true), silent(3, true));

        assertThat(health.isServing()).isTrue();
        assertThat(kindsAndServers(health)).containsExactly("behind1", "link2", "down3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9000,9000 | 60000 |                 | link    | its Raft port does not answer the leader, server 1
            90,9000   | 60000 |                 | behind  | its log has not advanced for 9 seconds
            90,9000   | 60000 | DISK,7000,1     | stalled | the disk of its Raft log has stalled
            90,0      | 60000 | APPLY,7000,1    | stalled | does not apply
            90,0      | 60000 | OWN_THREADS,7   | stalled | its threads
            9000,9000 | 60000 | NO_ENTRIES,7000 | link    | its Raft port gets no entries from the leader.
            9000,9000 | 1000  |                 |         |
            90,2000   | 60000 | LATER,7000      |         |
            """)
    void aHalfAliveFollowerIsNamedWithItsFault(String seen, String uptimeMs, String stall, String kind, String text) {
        Member third =
                server(3, "follower", Map.of("uptimeMs", uptimeMs, "condition.raft_stall", String.valueOf(stall)));

        Health health = unansweredFor(0, leaderOf("90,0", seen), server(2, "follower", Map.of()), third);

        assertThat(kindsAndServers(health)).isEqualTo(kind == null ? List.of() : List.of(kind + 3));
        assertThat(health.problems()).allMatch(problem -> problem.text().contains(text));
        assertThat(health.spareServers()).isEqualTo(kind == null ? 1 : 0);
    }

    @Test
    void aReplacedLeaderIsNamedOnce() {
        Health health = unansweredFor(
                0,
                server(1, "leader", Map.of("condition.raft_replaced", "NO_COMMITS,20000,3")),
                server(2, "follower", Map.of("condition.raft_replaced", "NO_COMMITS,21000,3")),
                server(3, "follower", Map.of()));

        assertThat(health.status()).isEqualTo("healthy");
        assertThat(health.problems())
                .extracting(Problem::text)
                .containsExactly(
                        "The others replaced server 3 as their leader 20 seconds ago, because it committed no writes.");
    }

    private static Health with(Member third) {
        return check(
                List.of(server(1, "leader", Map.of()), server(2, "follower", Map.of()), third),
                EnsembleFormat.CURRENT,
                NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, true, 0, healthy, cannot lose its only voting server",
        "3, 3, true, 1, healthy, can lose 1 more server.",
        "3, 2, true, 0, warning, cannot lose another server",
        "3, 1, false, 0, critical, does not serve",
        "4, 2, false, 0, critical, does not serve",
        "5, 5, true, 2, healthy, can lose 2 more servers."
    })
    void theSummaryCountsTheVotersThatMayStillFail(
            int voters, int running, boolean serves, int spare, String status, String summary) {
        List<Member> members = IntStream.rangeClosed(1, voters)
                .mapToObj(
                        id -> id <= running ? server(id, id == 1 ? "leader" : "follower", Map.of()) : silent(id, true))
                .toList();

        Health health = check(members, EnsembleFormat.CURRENT, NOW);

        assertThat(health.isServing()).isEqualTo(serves);
        assertThat(health.spareServers()).isEqualTo(spare);
        assertThat(health.status()).isEqualTo(status);
        assertThat(health.summary()).contains(summary);
    }

    @Test
    void aSilentObserverIsAProblemButCostsNoVote() {
        Health health = check(List.of(server(1, "leader", Map.of()), silent(2, false)), EnsembleFormat.CURRENT, NOW);

        assertThat(health.isServing()).isTrue();
        assertThat(health.problems()).extracting(Problem::text).containsExactly("Server 2 (zk2:2181) does not answer.");
    }

    @Test
    void aServerThatHasLostItsDataIsNoReserve() {
        PeerReport lost = new PeerReport(PeerReport.Phase.RUNNING, true, false, true, 1, Set.of(), 0);

        Health health = with(answering(
                3,
                new PeerStatus(
                        Optional.of(CURRENT),
                        Optional.of(lost),
                        List.of(),
                        ServerStats.NONE,
                        Map.of(),
                        OptionalLong.empty())));

        assertThat(health.spareServers()).isZero();
        assertThat(health.problems()).extracting(Problem::kind).containsExactly("repairing");
    }

    @ParameterizedTest
    @CsvSource({
        "lagOf3=1000, healthy, ''",
        "lagOf3=1001, warning, 1001 log entries behind",
        "role=none, warning, serves no clients",
        "freeBytes=1073741824, warning, only 1024 MiB left",
        "condition.disk_free_bytes=1073741824 condition.disk_bytes=2147483648, healthy, ''",
        "condition.disk_free_bytes=1048576 condition.disk_bytes=2147483648, critical, only 1 MiB left",
        "condition.disk_free_inodes=900 condition.disk_inodes=1000, healthy, ''",
        "condition.disk_free_inodes=900 condition.disk_inodes=65536, warning, only 900 inodes left",
        "condition.disk_free_inodes=0 condition.disk_inodes=65536, critical, only 0 inodes left",
        "condition.fsync_ms=80, warning, needs 80 ms",
        "condition.backup_failed=1, warning, last backup of server 3 has failed",
        "condition.backup_interval_seconds=3600 condition.backup_overdue_seconds=7200, warning, no backup for 3 hours",
        "condition.certificate_begin_ms=0 condition.certificate_end_ms=1000864000000, warning, expires in 10 days",
        "condition.certificate_begin_ms=999990000000 condition.certificate_end_ms=1000076400000, healthy, ''",
        "condition.certificate_begin_ms=0 condition.certificate_end_ms=999999400000, critical, expired 10 minutes ago",
        "condition.client_memory_percent=91, warning, 91 % of their memory limit",
        "condition.clock_ahead_ms=-5000, warning, 5 seconds behind",
        "condition.log_ahead_ms=3000, healthy, ''",
        "condition.log_ahead_ms=28800000, warning, 8 hours ahead of the clock",
        "condition.log_setback_ms=3000, healthy, ''",
        "'condition.refusals=AUTHENTICATION,OF_A_LATER_RELEASE', healthy, ''",
        "condition.refusals=CONNECTIONS, warning, limit on connections.",
        "condition.refusals=SESSIONS, warning, limit on memory for sessions",
        "condition.refusals=CONNECTION_RATE, warning, limit on new connections",
        "condition.refusals=REQUEST_LENGTH, warning, limit on the length",
        "condition.refusals=LARGE_REQUESTS, warning, limit on memory for large",
        "condition.refusals=STALE_REQUESTS, warning, limit on waiting requests",
        "condition.refusals=SLOW_READER, warning, limit on replies",
        "condition.refusals=CONNECTIONS_OF_ADDRESS, warning, limit on connections from one address"
    })
    void aFigureBeyondItsLimitIsAProblemOfThatServer(String figures, String status, String text) {
        Map<String, String> given = Stream.of(figures.split(" ", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        Health health = with(server(3, "follower", given));

        assertThat(health.status()).isEqualTo(status);
        assertThat(health.problems())
                .hasSize(text.isEmpty() ? 0 : 1)
                .allMatch(problem ->
                        problem.text().contains(text) && problem.server().getAsInt() == 3);
    }

    @Test
    void anUpgradeIsUnfinishedUntilTheEnsembleWritesTheNewFormat() {
        assertThat(check(List.of(server(1, "standalone", Map.of())), 3, NOW).problems())
                .singleElement()
                .extracting(Problem::remedy)
                .asString()
                .contains("upgrade finalize");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void mixedReleasesAskToFinalizeOnlyIfOneHasANewerFormat(int formatsBehind, boolean isAsked) {
        int format = EnsembleFormat.CURRENT - formatsBehind;
        PeerStatus now = server(3, "follower", Map.of()).status().orElseThrow();
        PeerStatus earlier = new PeerStatus(
                Optional.of(new Release("0.0.1", format)),
                now.report(),
                List.of(),
                now.stats(),
                Map.of(),
                OptionalLong.empty());

        Health health = check(
                List.of(server(1, "leader", Map.of()), server(2, "follower", Map.of()), answering(3, earlier)),
                format,
                NOW);

        assertThat(kindsAndServers(health)).containsExactly("upgrade0");
        assertThat(health.problems().get(0).remedy().contains("upgrade finalize"))
                .isEqualTo(isAsked);
    }

    @Test
    void anOldBackupWithoutAScheduleIsOnlyANotice() {
        Member server = server(
                1,
                "standalone",
                Map.of(
                        "condition.backup_age_seconds",
                        String.valueOf(Duration.ofDays(9).toSeconds())));

        Health health = check(List.of(server), EnsembleFormat.CURRENT, NOW);

        assertThat(health.status()).isEqualTo("healthy");
        assertThat(health.problems())
                .extracting(Problem::text)
                .containsExactly("The newest backup on the servers is 9 days old.");
    }

    @Test
    void aVoterThatDoesNotServeIsNoReserve() {
        assertThat(with(server(3, "none", Map.of())).spareServers()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"FENCED, fenced, is fenced", "WAITING, repairing, is waiting", "LEARNING, repairing, is learning"})
    void thePhaseOfAServerIsItsOnlyProblem(Phase phase, String kind, String text) {
        Health health = admitted(server(3, "none", Map.of()), inPhase(phase, Optional.empty()));

        assertThat(health.problems()).extracting(Problem::kind).containsExactly(kind);
        assertThat(health.problems().get(0).text()).contains("Server 3", text);
    }

    @Test
    void membersAndListedServersOfAnotherEnsembleAreCritical() {
        Health health = admitted(silent(3, true), new AdmissionCheck(Map.of(), Map.of(3, 0xabL, 4, 0xabL), Map.of()));

        assertThat(health.status()).isEqualTo("critical");
        assertThat(health.problems())
                .extracting(Problem::text)
                .hasSize(2)
                .allMatch(text -> text.contains("cluster ID (ab)"));
    }

    @ParameterizedTest
    @CsvSource({"23, warning", "25, healthy"})
    void aRollbackIsAWarningForADay(int hours, String status) {
        Rollback rollback = new Rollback(
                new LogPosition(2, 9), NOW.minus(Duration.ofHours(hours)).toEpochMilli());

        Health health = admitted(server(3, "follower", Map.of()), inPhase(Phase.MEMBER, Optional.of(rollback)));

        assertThat(health.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"0, healthy, rules-missing rules-trial", "1, warning, rules-missing"})
    void aServerWithoutAccessRulesIsAWarningOnceOthersEnforceThem(String isEnforced, String status, String kinds) {
        Map<String, String> rules =
                Map.of("condition.access_rules_checksum", "7", "condition.access_rules_enforced", isEnforced);

        Health health = check(
                List.of(server(1, "leader", rules), server(2, "follower", rules), server(3, "follower", Map.of())),
                EnsembleFormat.CURRENT,
                NOW);

        assertThat(health.status()).isEqualTo(status);
        assertThat(health.problems()).extracting(Problem::kind).containsExactly(kinds.split(" "));
    }

    @Test
    void floodsAreOneNoticeThatNamesTheirTenantsOnlyToTrustedOperators() {
        Health health = check(
                List.of(server(1, "leader", Map.of("condition.floods", "RATE:shop,WRITES:,RATE:crm,LATER:other"))),
                EnsembleFormat.CURRENT,
                NOW);

        assertThat(health.status()).isEqualTo("healthy");
        assertThat(health.problems())
                .filteredOn(problem -> problem.kind().equals("flooding"))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.text() + problem.remedy()).doesNotContain("shop", "crm");
                    assertThat(problem.trustedText())
                            .isEqualTo("In the last five minutes, clients have written faster than the disks could"
                                    + " follow; the clients of the tenants crm, shop have kept using up their"
                                    + " tenant's rate.");
                });
    }

    @ParameterizedTest
    @CsvSource({"backup_hangs, warning, backup-hangs", "quota_reached, healthy, quota-reached"})
    void aShareThatHangsIsAWarningButATenantCausesOnlyNotices(String flag, String status, String kind) {
        Health health =
                check(List.of(server(1, "leader", Map.of("condition." + flag, "1"))), EnsembleFormat.CURRENT, NOW);

        assertThat(health.status()).isEqualTo(status);
        assertThat(health.problems()).extracting(Problem::kind).containsExactly(kind);
    }

    private static Health admitted(Member third, AdmissionCheck admission) {
        return HealthCheck.of(
                List.of(server(1, "leader", Map.of()), server(2, "follower", Map.of()), third),
                admission,
                observer(0),
                EnsembleFormat.CURRENT,
                NOW);
    }

    private static AdmissionCheck inPhase(Phase phase, Optional<Rollback> rollback) {
        ServerReport report = new ServerReport(
                2,
                phase,
                ServerReport.Service.NOT_YET,
                ServerReport.Copy.LOG,
                LogPosition.START,
                1,
                false,
                LogMembership.NONE,
                rollback,
                Optional.empty(),
                false,
                false);
        return new AdmissionCheck(Map.of(3, report), Map.of(), Map.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            123456789 | can lose 3 more servers. It can lose all of group 1, 2 or 3 instead.
            123456    | can lose 1 more server.
            12345     | can lose server 1, 2 or 3, but not server 4 or 5.
            1245      | cannot lose another server.
            12347     | does not serve clients.
            """)
    void withThreeGroupsTheSummaryNamesWhatMayStillFail(String running, String end) {
        List<Member> members = IntStream.rangeClosed(1, 9)
                .mapToObj(id -> running.contains(String.valueOf(id))
                        ? server(id, id == 1 ? "leader" : "follower", Map.of())
                        : silent(id, true))
                .map(plain -> new Member(
                        plain.id(),
                        plain.address(),
                        true,
                        new Vote((plain.id() + 2) / 3, 1),
                        plain.stats(),
                        plain.lag(),
                        plain.status()))
                .toList();

        assertThat(check(members, EnsembleFormat.CURRENT, NOW).summary()).endsWith(end);
    }
}
