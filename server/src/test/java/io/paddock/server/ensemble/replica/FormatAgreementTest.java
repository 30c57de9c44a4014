package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.EntryCodec;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.outcome.ErrorCode;
import io.paddock.raft.Wait;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import io.paddock.session.Owner;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader with two followers whose answers the test gives; what it proposes is applied at once. */
class FormatAgreementTest {

    private static final List<Integer> MEMBERS = List.of(1, 2, 3);
    private static final int ROUNDS = EnsembleFormat.CURRENT;
    private static final String THIS_RELEASE = "release=test format=" + EnsembleFormat.CURRENT;
    private static final String FIRST_RELEASE =
            "RaftStatus[role=FOLLOWER, leader=OptionalInt[1], term=1, lastIndex=1, committedIndex=1]";

    @TempDir
    private Path folder;

    private final Map<Integer, String> statuses = new TreeMap<>();
    private final List<byte[]> proposed = new ArrayList<>();
    private WriteBehindStore store;
    private CoordinationMachine machine;
    private long index;

    @BeforeEach
    void open() {
        store = WriteBehindStore.open(folder.resolve("store"), StoreSettings.DEFAULT, cause -> {
            throw new AssertionError(cause);
        });
        machine = CoordinationMachine.open(store);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private boolean apply(byte[] batch) {
        proposed.add(batch);
        byte[] entry = EntryCodec.encodeEntry(1_000, List.of(batch));
        Decision decision = machine.decide(EntryCodec.decodeEntry(ByteBuffer.wrap(entry)), 1, index++);
        decision.batches().forEach(decided -> decided.steps().forEach(machine::publish));
        machine.finish(decision);
        return true;
    }

    /** As in an ensemble that the first release founded. */
    private void applyTransaction() {
        Request refusal = new Request(0, new Owner(1, 0), List.of(), new Command.Refused(ErrorCode.UNIMPLEMENTED));
        apply(CommandCodec.encodeBatch(new Batch(1, 1, 1, false, List.of(refusal))));
    }

    private CompletionStage<PeerStatus> statusOf(int server) {
        String status = statuses.get(server);
        return status == null
                ? CompletableFuture.failedFuture(new IllegalStateException("down"))
                : CompletableFuture.completedFuture(PeerStatusCodec.decode(status.getBytes(StandardCharsets.UTF_8)));
    }

    private FormatAgreement agreement(boolean isAutomatic) {
        return new FormatAgreement(
                1, "test", isAutomatic, () -> machine, new PeerStatuses(this::statusOf, System::nanoTime), this::apply);
    }

    private void runFor(FormatAgreement agreement) {
        runFor(agreement, false);
    }

    private void runFor(FormatAgreement agreement, boolean isNewEnsemble) {
        for (int i = 0; i < ROUNDS; i++) {
            agreement.run(MEMBERS, isNewEnsemble);
        }
    }

    @Test
    void aNewEnsembleGetsTheNewestFormatThoughAClientWritesFirst() {
        applyTransaction();
        statuses.putAll(Map.of(2, THIS_RELEASE, 3, THIS_RELEASE));

        runFor(agreement(false), true);

        assertThat(machine.format()).isEqualTo(EnsembleFormat.CURRENT);
    }

    @Test
    void anEnsembleWithoutTransactionsIsNewOnlyUntilItHasTheFormatOfItsRelease() {
        int previous = EnsembleFormat.CURRENT - 1;
        for (int format = EnsembleFormat.FIRST + 1; format <= previous; format++) {
            apply(ControlCodec.encode(new ControlRecord.RequestFormat(format)));
        }
        for (int format = EnsembleFormat.FIRST + 1; format <= previous; format++) {
            assertThat(FormatAgreement.isNew(machine)).isTrue();
            apply(ControlCodec.encode(new ControlRecord.SetFormat(format)));
        }

        assertThat(machine.format()).isEqualTo(previous);
        assertThat(FormatAgreement.isNew(machine)).isFalse();
    }

    @Test
    void aLeaderWithoutItsFirstEntryStillRaisesAnOldFormat() {
        applyTransaction();
        statuses.putAll(Map.of(2, THIS_RELEASE, 3, THIS_RELEASE));
        FormatAgreement agreement = agreement(false);

        agreement.askForOldestWritten();
        runFor(agreement);

        assertThat(machine.format()).isEqualTo(EnsembleFormat.OLDEST_WRITTEN);
    }

    @Test
    void anUpgradedEnsembleWaitsForItsOperator() {
        applyTransaction();
        assertThat(FormatAgreement.isNew(machine)).isFalse();
        statuses.putAll(Map.of(2, THIS_RELEASE, 3, THIS_RELEASE));
        FormatAgreement agreement = agreement(false);

        runFor(agreement);
        assertThat(machine.format()).isEqualTo(EnsembleFormat.FIRST);

        agreement.finalizeUpgrade();
        runFor(agreement);
        assertThat(machine.format()).isEqualTo(EnsembleFormat.CURRENT);
    }

    @Test
    void anOperatorMayAskForAnEarlierFormatThanTheNewest() throws InterruptedException {
        applyTransaction();
        statuses.putAll(Map.of(2, THIS_RELEASE, 3, THIS_RELEASE));
        FormatAgreement agreement = agreement(false);

        assertThat(agreement.finalizeUpgrade("99")).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(agreement.finalizeUpgrade("3")).isEqualTo(ErrorCode.OK);
        runFor(agreement);

        assertThat(machine.format()).isEqualTo(3);
    }

    @Test
    void noFormatIsUsedThatAMemberDoesNotKnow() {
        applyTransaction();
        statuses.putAll(Map.of(2, THIS_RELEASE, 3, FIRST_RELEASE));

        runFor(agreement(true));

        assertThat(machine.metadata().requestedFormat()).isEqualTo(EnsembleFormat.CURRENT);
        assertThat(machine.format()).isEqualTo(EnsembleFormat.FIRST);
    }

    /** Each question opens a connection, which is expensive with TLS. */
    @Test
    void aMemberIsNotAskedAgainBeforeItHasAnswered() {
        applyTransaction();
        statuses.put(2, FIRST_RELEASE);
        List<Integer> asked = new ArrayList<>();
        IntFunction<CompletionStage<PeerStatus>> thirdIsSlow = server -> {
            asked.add(server);
            return server == 3 ? new CompletableFuture<>() : statusOf(server);
        };
        FormatAgreement agreement = new FormatAgreement(
                1, "test", true, () -> machine, new PeerStatuses(thirdIsSlow, System::nanoTime), this::apply);

        Wait.until("three questions to the quick member", () -> {
            agreement.run(MEMBERS, false);
            return Collections.frequency(asked, 2) >= 3;
        });

        assertThat(asked).containsOnlyOnce(3);
    }

    @Test
    void aMemberThatIsDownMayReturnWithThePreviousRelease() {
        applyTransaction();
        statuses.put(2, THIS_RELEASE);

        runFor(agreement(true));

        assertThat(machine.format()).isEqualTo(EnsembleFormat.FIRST);
    }

    /** An idle leader runs less often than the servers exchange their statuses. */
    @Test
    void aMemberThatHasMissedTheLastExchangeHoldsUpTheSwitch() {
        applyTransaction();
        statuses.putAll(Map.of(2, THIS_RELEASE, 3, THIS_RELEASE));
        AtomicLong nanos = new AtomicLong();
        AtomicBoolean isSlow = new AtomicBoolean();
        PeerStatuses shared =
                new PeerStatuses(server -> isSlow.get() ? new CompletableFuture<>() : statusOf(server), nanos::get);
        FormatAgreement agreement = new FormatAgreement(1, "test", false, () -> machine, shared, this::apply);
        runFor(agreement);
        statuses.remove(3);
        assertThat(shared.ask(3)).isCompletedExceptionally();
        nanos.set(TimeUnit.SECONDS.toNanos(20));
        isSlow.set(true);

        agreement.finalizeUpgrade();
        runFor(agreement);

        assertThat(machine.format()).isEqualTo(EnsembleFormat.FIRST);
    }

    @Test
    void aReleaseThatIsTooOldForItsDataReportsThatToTheOtherServers() {
        List<String> reported = new ArrayList<>();
        FormatCheck check = new FormatCheck("0.7.0", reported::add);
        String reason = "the ensemble writes format 99, but release 0.7.0 supports only formats 1 to "
                + EnsembleFormat.CURRENT + ": install a newer release";

        check.require(EnsembleFormat.CURRENT);
        assertThatThrownBy(() -> check.require(99)).hasMessage(reason);

        assertThat(reported).containsExactly(reason);
    }
}
