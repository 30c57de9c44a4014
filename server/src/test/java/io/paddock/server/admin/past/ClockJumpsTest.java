package io.paddock.server.admin.past;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.command.ClockHistory;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.past.PastQuery;
import io.paddock.server.admin.past.ClockedEnsemble.Server;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Draws jumps of one, some and all clocks, with quiet times, elections, restarts, suspensions and slow messages. The oracle is true time.
 *
 * <p>It leaves out what no server can know: a change of the clocks while all servers are down, and a jump that cancels a
 * suspension before any server has looked at its clock.
 * It asks for ages, which are times too while the server's clock is correct.
 */
final class ClockJumpsTest {
    private static final long SECOND_MS = 1_000;
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 3_600_000;
    private static final long SETTLE_MS = MINUTE_MS;

    /** Clocks that differ by up to a tick count as the same. */
    private static final long TOLERANCE_MS = ClockedEnsemble.TICK_MS + SECOND_MS;

    private final Map<String, Ttl> ttls = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private ClockedEnsemble ensemble;
    private Random random;
    private int answers;
    private int refusals;
    private int starts;
    private boolean isHurried;

    @TempDir
    private Path directory;

    private record Ttl(long ms, long writtenMs) {}

    private void start(int size, int format) {
        stop();
        ensemble = new ClockedEnsemble(directory.resolve("store" + starts++), size, format);
    }

    @AfterEach
    void stop() {
        if (starts > 0) {
            ensemble.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void noTtlEndsEarlyAndThePastIsRightOrRejected(int format) {
        long first = Long.getLong("paddock.seed", 1);
        for (long seed = first; seed < first + Long.getLong("paddock.seeds", 30); seed++) {
            draw(format, seed);
        }

        assertThat(refusals).isPositive();
        assertThat(answers).isPositive();
    }

    @Test
    void noTtlEndsEarlyAndThePastIsRightOrRejectedRightAfterAnElection() {
        isHurried = true;

        draw(9, 8240);
        noTtlEndsEarlyAndThePastIsRightOrRejected(9);
    }

    @ParameterizedTest
    @CsvSource({
        "9, 104", "8, 291", "8, 308", "8, 894", "9, 1036", "9, 1660", "8, 2271", "8, 3099", "8, 3719", "8, 4051",
        "8, 5210", "9, 5334"
    })
    void theSeedsThatHaveFoundRareFaultsPass(int format, long seed) {
        draw(format, seed);
    }

    private void draw(int format, long seed) {
        random = new Random(seed * 7919);
        ttls.clear();
        story.clear();
        story.add("seed " + seed);
        start(List.of(1, 3, 3, 5).get(random.nextInt(4)), format);
        int delayMsMax = List.of(0, 20, 450).get(random.nextInt(3));
        ensemble.delayMs = () -> random.nextInt(1 + delayMsMax);
        for (int step = 0; step < 40; step++) {
            step();
            sweep();
            ask();
        }
        settle();
        sweep();
        for (int minute = 0; minute < 20; minute++) {
            ensemble.pass(MINUTE_MS);
            sweep();
        }
        ask();
        assertThat(ttls).as("%s", story).isEmpty();
        writeTtl("/last", HOUR_MS);
        assertThat(ensemble.resolve(anyServer(), PastQuery.Kind.ZNODE, ensemble.nowMs))
                .as("%s", story)
                .isEqualTo(ensemble.zxidAt(ensemble.nowMs));
    }

    private void step() {
        int choice = random.nextInt(100);
        story.add("at " + ensemble.nowMs % 100_000_000 + ": " + choice);
        if (choice < 30) {
            writeTtl("/t" + random.nextInt(12), 1 + random.nextLong(10 * MINUTE_MS));
            ensemble.pass(random.nextLong(10 * SECOND_MS));
        } else if (choice < 45) {
            ensemble.pass(random.nextLong(random.nextBoolean() ? MINUTE_MS : 10 * MINUTE_MS));
        } else if (choice < 55) {
            jump();
        } else if (choice < 60) {
            jumpTwiceAndElect();
        } else if (choice < 68) {
            setAll(0);
        } else if (choice < 84) {
            failOver();
        } else if (choice < 92) {
            restart(anyServer());
        } else if (choice < 95) {
            settle();
            restartAll();
        } else if (choice < 98) {
            ensemble.pass(2 * ClockedEnsemble.TICK_MS);
            suspend();
        } else {
            ensemble.raiseTo(9);
            ensemble.pass(2 * ClockedEnsemble.TICK_MS);
        }
    }

    private Server anyServer() {
        return ensemble.servers.get(random.nextInt(ensemble.servers.size()));
    }

    private void writeTtl(String path, long ttlMs) {
        Ttl before = ttls.get(path);
        Command command = before == null
                ? new Command.Create(Command.CreateForm.TTL, path, Bytes.EMPTY, Acl.OPEN.entries(), 5, ttlMs)
                : new Command.SetData(path, Bytes.EMPTY, -1);
        assertThat(ensemble.write(command)).isEqualTo(ErrorCode.OK);
        ttls.put(path, new Ttl(before == null ? ttlMs : before.ms(), ensemble.nowMs));
    }

    private void jump() {
        long errorMs = (random.nextBoolean() ? 1 : -1)
                * (10 * SECOND_MS + random.nextLong(random.nextBoolean() ? 2 * MINUTE_MS : 9 * HOUR_MS));
        int count = random.nextBoolean() ? ensemble.servers.size() : 1 + random.nextInt(ensemble.servers.size());
        int first = anyServer().id;
        story.add(count + " from " + first + " to " + errorMs);
        for (int i = 0; i < count; i++) {
            ensemble.servers.get((first + i) % ensemble.servers.size()).errorMs = errorMs;
        }
    }

    /** The other servers have no time to hear of the first jump, except through the log. */
    private void jumpTwiceAndElect() {
        jump();
        writeTtl("/t" + random.nextInt(12), 1 + random.nextLong(10 * MINUTE_MS));
        Server old = ensemble.leader();
        old.isUp = ensemble.servers.size() == 1;
        jump();
        ensemble.elect(ensemble.servers.get((old.id + 1) % ensemble.servers.size()));
        sweep();
        ask();
        old.isUp = true;
    }

    private void setAll(long errorMs) {
        ensemble.servers.forEach(server -> server.errorMs = errorMs);
    }

    private void settle() {
        setAll(0);
        ensemble.pass(SETTLE_MS);
    }

    /** The clocks can jump while nobody leads, and the old leader can be elected right after its restart. */
    private void failOver() {
        Server old = ensemble.leader();
        ensemble.pass(2 * ClockedEnsemble.TICK_MS);
        ensemble.depose();
        old.isUp = ensemble.servers.size() == 1;
        if (random.nextBoolean()) {
            jump();
        }
        ensemble.pass(random.nextLong(10 * SECOND_MS));
        if (!old.isUp) {
            old.start();
        }
        ensemble.elect(anyServer());
        awaitWitnesses();
    }

    private void restart(Server server) {
        if (ensemble.servers.size() == 1) {
            settle();
            restartAll();
        } else if (server.leads()) {
            failOver();
        } else {
            server.start();
            ensemble.pass(2 * ClockedEnsemble.TICK_MS);
        }
    }

    private void restartAll() {
        ensemble.depose();
        ensemble.nowMs += random.nextLong(10 * MINUTE_MS);
        ensemble.servers.forEach(Server::start);
        ensemble.elect(anyServer());
        awaitWitnesses();
    }

    /** A majority is suspended, so that nothing is written meanwhile. */
    private void suspend() {
        long ms = 10 * SECOND_MS + random.nextLong(10 * MINUTE_MS);
        int spared = ensemble.servers.size() > 1 && random.nextBoolean() ? anyServer().id : -1;
        story.add("suspended for " + ms + " except " + spared);
        ensemble.nowMs += ms;
        ensemble.servers.stream().filter(server -> server.id != spared).forEach(server -> server.suspend(ms));
        ensemble.elect(anyServer());
        sweep();
        ask();
        awaitWitnesses();
    }

    /** Before format 9, the servers need their periodic checks to report a jump. */
    private void awaitWitnesses() {
        ensemble.pass(isHurried ? 0 : 2 * ClockedEnsemble.TICK_MS);
    }

    private void sweep() {
        for (String path : ensemble.sweep()) {
            Ttl ttl = ttls.remove(path);
            assertThat(ensemble.nowMs - ttl.writtenMs())
                    .as("%s in %s", path, story)
                    .isGreaterThanOrEqualTo(ttl.ms());
        }
    }

    private void ask() {
        Server server = anyServer();
        for (int i = 0; i < 4; i++) {
            long trueMs =
                    ensemble.log.get(random.nextInt(ensemble.log.size())).trueMs() + random.nextLong(20 * SECOND_MS);
            trueMs = Math.min(ensemble.nowMs, trueMs);
            long earliest = ensemble.zxidAt(trueMs - TOLERANCE_MS);
            long latest = ensemble.zxidAt(trueMs + TOLERANCE_MS);
            for (PastQuery.Kind kind : List.of(PastQuery.Kind.LOG, PastQuery.Kind.ZNODE)) {
                try {
                    assertThat(ensemble.resolve(server, kind, trueMs))
                            .as("%s at %d at server %d in %s", kind, trueMs, server.id, story)
                            .isBetween(earliest, latest);
                    answers++;
                } catch (QueryRejectedException rejected) {
                    assertThat(firstZxidIn(rejected.getMessage()))
                            .as("range for %s at %d at server %d in %s", kind, trueMs, server.id, story)
                            .isLessThanOrEqualTo(latest);
                    refusals++;
                }
            }
        }
    }

    private static long firstZxidIn(String rejection) {
        return Long.decode(rejection.replaceFirst(".* a zxid from (\\S+) to .*", "$1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void aQuietTimeDoesNotHideAClockThatWasAhead(int format) {
        start(3, format);
        setAll(80 * SECOND_MS);
        ensemble.pass(SETTLE_MS);
        for (String path : List.of("/old", "/good", "/mistake")) {
            writeTtl(path, HOUR_MS);
            ensemble.pass(10 * SECOND_MS);
        }
        ensemble.pass(45 * SECOND_MS);
        settle();

        long goodMs = ttls.get("/good").writtenMs() + 5 * SECOND_MS;
        assertThatThrownBy(() -> ensemble.resolve(ensemble.leader(), PastQuery.Kind.ZNODE, goodMs))
                .hasMessageContaining("a server's clock was wrong");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void aTtlSurvivesTheLeaderAfterACorrection(int format) {
        start(3, format);
        setAll(-HOUR_MS);
        ensemble.pass(2 * HOUR_MS);
        writeTtl("/ttl", 10 * MINUTE_MS);
        settle();

        ensemble.elect(ensemble.servers.getLast());
        ensemble.pass(8 * MINUTE_MS);
        assertThat(ensemble.sweep()).isEmpty();
        ensemble.pass(2 * MINUTE_MS);
        assertThat(ensemble.sweep()).containsExactly("/ttl");
    }

    @ParameterizedTest
    @ValueSource(longs = {1_500, 30_000})
    void aPauseBetweenTheTwoClocksIsNoJump(long pauseMs) {
        start(1, 9);
        ClockHistory before = ensemble.leader().machine().metadata().clock();

        ensemble.leader().pauseMs = pauseMs;
        writeTtl("/paused", HOUR_MS);
        writeTtl("/next", HOUR_MS);

        assertThat(ensemble.leader().machine().metadata().clock()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"8, 0", "8, 1", "9, 0", "9, 1"})
    void aClockThatIsSomeSecondsOffHidesNoMoment(int format, int skewed) {
        start(3, format);
        ensemble.servers.get(skewed).errorMs = 7 * SECOND_MS;
        ensemble.pass(SETTLE_MS);

        long trueMs = writeEverySecond("/busy") - 30 * SECOND_MS;

        for (Server server : ensemble.servers) {
            assertThat(ensemble.resolve(server, PastQuery.Kind.ZNODE, trueMs)).isEqualTo(ensemble.zxidAt(trueMs));
        }
    }

    @Test
    void aSmallJumpHidesOnlyTheZnodesThatChangedAroundTheMoment() {
        start(3, 9);
        writeTtl("/quiet", HOUR_MS);
        long trueMs = writeEverySecond("/busy") - 30 * SECOND_MS;
        setAll(5 * SECOND_MS);
        ensemble.pass(SETTLE_MS);

        assertThat(ensemble.resolve(ensemble.leader(), PastQuery.Kind.ZNODE, "/quiet", trueMs))
                .isBetween(ensemble.zxidAt(trueMs - 10 * SECOND_MS), ensemble.zxidAt(trueMs));
        assertThatThrownBy(() -> ensemble.resolve(ensemble.leader(), PastQuery.Kind.ZNODE, "/busy", trueMs))
                .hasMessageContaining("a server's clock was wrong");
    }

    @ParameterizedTest
    @ValueSource(longs = {4 * MINUTE_MS, HOUR_MS})
    void clocksThatWentBackDoNotHideASuspension(long aheadMs) {
        start(3, 9);
        setAll(aheadMs);
        ensemble.pass(2 * HOUR_MS);
        long trueMs = writeEverySecond("/busy") - 30 * SECOND_MS;

        ensemble.servers.subList(1, 3).forEach(server -> server.errorMs = 0);
        ensemble.nowMs += 10 * MINUTE_MS;
        ensemble.servers.forEach(server -> server.suspend(10 * MINUTE_MS));
        ensemble.pass(SETTLE_MS);

        assertThatThrownBy(() -> ensemble.resolve(ensemble.servers.get(1), PastQuery.Kind.ZNODE, "/busy", trueMs))
                .hasMessageContaining("a server's clock was wrong");
    }

    @Test
    void aSuspendedLeaderThatWasReplacedHidesNoMoment() {
        start(3, 9);
        Server old = ensemble.leader();
        old.isUp = false;
        ensemble.elect(ensemble.servers.get(1));
        ensemble.pass(10 * MINUTE_MS);
        old.suspend(10 * MINUTE_MS);
        old.isUp = true;
        old.isDeposed = true;
        old.time.check();
        old.isDeposed = false;
        ensemble.pass(SETTLE_MS);

        long trueMs = writeEverySecond("/busy") - 30 * SECOND_MS;

        for (Server server : ensemble.servers) {
            assertThat(ensemble.resolve(server, PastQuery.Kind.ZNODE, trueMs)).isEqualTo(ensemble.zxidAt(trueMs));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 5_000})
    void aServerThatRebootsWithAWrongClockAndLeadsAtOnceEndsNoTtl(long delayMs) {
        start(3, 9);
        writeTtl("/ttl", 10 * MINUTE_MS);
        Server rebooted = ensemble.leader();
        ensemble.delayMs = () -> delayMs;

        rebooted.errorMs = HOUR_MS;
        rebooted.start();
        ensemble.elect(rebooted);

        assertThat(ensemble.sweep()).isEmpty();
        ensemble.pass(11 * MINUTE_MS);
        assertThat(ensemble.sweep()).containsExactly("/ttl");
    }

    /** Both clocks of a paused virtual machine stand, so it notices nothing until its wall clock is corrected. */
    @ParameterizedTest
    @ValueSource(longs = {0, 3 * SECOND_MS})
    void aServerThatHasRunWhileTheOthersStoodEndsNoTtlEarly(long followedMs) {
        start(3, 9);
        List<Server> paused = ensemble.servers.subList(0, 2);
        paused.forEach(server -> server.isUp = false);
        long pausedMs = ensemble.nowMs;
        ensemble.pass(10 * MINUTE_MS);
        for (Server server : paused) {
            server.suspend(ensemble.nowMs - pausedMs);
            server.errorMs = pausedMs - ensemble.nowMs;
            server.isUp = true;
        }
        ensemble.servers.getLast().time.leaderFound(ensemble.leader().id);
        writeTtl("/ttl", 5 * MINUTE_MS);
        ensemble.pass(followedMs);

        ensemble.leader().isUp = false;
        ensemble.elect(ensemble.servers.getLast());

        assertThat(ensemble.sweep()).isEmpty();
        ensemble.pass(6 * MINUTE_MS);
        assertThat(ensemble.sweep()).containsExactly("/ttl");
    }

    @ParameterizedTest
    @CsvSource({"1, 8", "1, 9", "3, 8", "3, 9"})
    void aJumpBeforeTheFirstWriteAfterAStopOfAllServersIsNoDowntime(int size, int format) {
        start(size, format);
        writeTtl("/ttl", 10 * MINUTE_MS);
        ensemble.depose();
        ensemble.servers.forEach(Server::start);
        ensemble.elect(ensemble.servers.getFirst());

        setAll(HOUR_MS);
        ensemble.pass(SETTLE_MS);

        assertThat(ensemble.sweep()).isEmpty();
    }

    @Test
    void aLeaderThatFailsBeforeAnyoneHasItsCountLetsNoJumpPassForDowntime() {
        start(3, 9);
        ensemble.depose();
        ensemble.servers.forEach(Server::start);
        ensemble.elect(ensemble.servers.getFirst());
        writeTtl("/ttl", 10 * MINUTE_MS);

        ensemble.leader().isUp = false;
        setAll(HOUR_MS);
        ensemble.elect(ensemble.servers.getLast());

        assertThat(ensemble.sweep()).isEmpty();
    }

    @Test
    void aServerThatHasJustStartedKnowsOfAJumpBeforeTheElection() {
        start(3, 9);
        long trueMs = writeEverySecond("/busy") - 30 * SECOND_MS;
        Server restarted = ensemble.leader();
        ensemble.depose();
        setAll(HOUR_MS);
        restarted.start();

        ensemble.elect(ensemble.servers.getLast());

        assertThatThrownBy(() -> ensemble.resolve(restarted, PastQuery.Kind.ZNODE, trueMs))
                .hasMessageContaining("a server's clock was wrong");
    }

    @Test
    void aServerThatStartsWithAWrongClockResolvesNoAgeBeforeItHasReadAnother() {
        start(3, 9);
        long trueMs = writeEverySecond("/busy") - 30 * SECOND_MS;
        Server rebooted = ensemble.servers.getLast();
        ensemble.delayMs = () -> 100;

        rebooted.errorMs = 20 * SECOND_MS;
        rebooted.start();

        assertThatThrownBy(() -> ensemble.resolve(rebooted, PastQuery.Kind.ZNODE, trueMs))
                .hasMessageContaining("a server's clock was wrong");
        ensemble.advance(200);
        assertThat(ensemble.resolve(rebooted, PastQuery.Kind.ZNODE, trueMs)).isEqualTo(ensemble.zxidAt(trueMs));
    }

    @Test
    void aStepTooSmallForTheStateEndsNoTtlEarly() {
        start(1, 9);
        writeTtl("/ttl", 10 * SECOND_MS + 100);
        setAll(-200);
        ensemble.pass(10 * SECOND_MS);
        writeTtl("/ttl", 0);
        setAll(0);
        ensemble.pass(10 * SECOND_MS);

        assertThat(ensemble.sweep()).isEmpty();
    }

    /** Returns the time at the end. */
    private long writeEverySecond(String path) {
        for (int i = 0; i < 60; i++) {
            writeTtl(path, HOUR_MS);
            ensemble.pass(SECOND_MS);
        }
        return ensemble.nowMs;
    }

    @Test
    void aTtlEndsOnTimeThoughTheClockJumpsMoreOftenThanTheStateRemembers() {
        start(1, 9);
        writeTtl("/ttl", 2_000 * SECOND_MS);

        for (int i = 0; i < 200; i++) {
            assertThat(ensemble.sweep()).isEmpty();
            setAll(i % 2 * 5L * SECOND_MS);
            ensemble.pass(10 * SECOND_MS);
        }
        ensemble.pass(10 * SECOND_MS);

        assertThat(ensemble.sweep()).containsExactly("/ttl");
        assertThat(ensemble.leader().machine().metadata().clock().periods()).hasSize(32);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void electionsAndRestartsWithCorrectClocksDelayNoTtlAndHideNoMoment(int format) {
        random = new Random(1);
        start(3, format);
        writeTtl("/ttl", HOUR_MS);
        long writtenMs = ensemble.nowMs;

        for (int i = 0; i < 4; i++) {
            restartAll();
            ensemble.elect(anyServer());
            writeTtl("/t" + i, 9 * HOUR_MS);
        }
        ensemble.pass(writtenMs + HOUR_MS + SECOND_MS - ensemble.nowMs);

        assertThat(ensemble.sweep()).containsExactly("/ttl");
        assertThat(ensemble.resolve(anyServer(), PastQuery.Kind.ZNODE, writtenMs))
                .isEqualTo(ensemble.zxidAt(writtenMs));
    }
}
