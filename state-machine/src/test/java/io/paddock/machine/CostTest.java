package io.paddock.machine;

import static io.paddock.machine.MachineFixture.OPEN;
import static io.paddock.machine.MachineFixture.OWNER;
import static io.paddock.machine.MachineFixture.PASSWORD;
import static io.paddock.machine.MachineFixture.SESSION;
import static io.paddock.machine.MachineFixture.creating;
import static io.paddock.machine.MachineFixture.creatingWithAcl;
import static io.paddock.machine.MachineFixture.creatingWithData;
import static io.paddock.machine.MachineFixture.deleting;
import static io.paddock.machine.MachineFixture.multi;
import static io.paddock.machine.MachineFixture.setting;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.FormatFeature;
import io.paddock.command.Request;
import io.paddock.machine.Decision.DecidedBatch;
import io.paddock.machine.Decision.Verdict;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.quota.QuotaPaths;
import io.paddock.session.Owner;
import io.paddock.store.InMemoryStateStore.StoredOrigin;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits for the cost of requests, and how entries postpone the rest. */
@Tag("long")
final class CostTest {

    private static final String LONG = "x".repeat(100_000);
    private static final AclEntry ANYONE = OPEN.get(0);

    private MachineFixture fixture = MachineFixture.withSession();

    /** A batch of a second server. */
    private Entry entryOf(long sequence, Command... commands) {
        List<Request> requests = Stream.of(commands).map(this::request).toList();
        return new Entry(1_000, List.of(new Batch(2, 1, sequence, false, requests)));
    }

    private Request request(Command command) {
        return new Request(SESSION, OWNER, fixture.identities, command);
    }

    private DecidedBatch apply(Entry entry) {
        return fixture.apply(entry).batches().get(0);
    }

    private void moveTo(int format) {
        for (int next = 2; next <= format; next++) {
            fixture.apply(new Entry(1_000, List.of(ControlCodec.toBatch(new ControlRecord.SetFormat(next)))));
        }
    }

    /** Creates {@code parent} with children whose ACLs cost about 1 MB each. */
    private void createWithLongAcls(String parent, int count, int flags) {
        fixture.submit(creating(parent));
        List<AclEntry> acl = List.of(ANYONE, new AclEntry(1, "sasl", LONG.repeat(10)));
        for (int i = 0; i < count; i++) {
            fixture.submit(new Command.Create(CreateForm.CREATE, parent + "/" + i, Bytes.EMPTY, acl, flags, 0));
        }
    }

    private static Command[] settingAll(String parent, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> setting(parent + "/" + i, "new"))
                .toArray(Command[]::new);
    }

    @Test
    void aCostlyBatchIsAppliedOnceAndInOrderOverSeveralEntriesAndRestarts() {
        createWithLongAcls("/a", 20, 0);
        moveTo(FormatFeature.COST_LIMITS.since());
        Entry entry = entryOf(1, settingAll("/a", 20));
        List<Verdict> verdicts = new ArrayList<>();
        List<Command> applied = new ArrayList<>();

        for (int i = 0; i < 4; i++) {
            DecidedBatch decided = apply(entry);
            verdicts.add(decided.verdict());
            decided.steps().forEach(step -> applied.add(step.request().command()));
            fixture = fixture.restarted();
            StateChecker.check(fixture.machine, fixture.store);
        }

        assertThat(verdicts).containsExactly(Verdict.POSTPONED, Verdict.POSTPONED, Verdict.APPLIED, Verdict.DUPLICATE);
        assertThat(applied).containsExactly(settingAll("/a", 20));
    }

    @Test
    void aBatchAfterAPostponedOneIsSkipped() {
        createWithLongAcls("/a", 10, 0);
        moveTo(FormatFeature.COST_LIMITS.since());

        apply(entryOf(1, settingAll("/a", 10)));

        assertThat(apply(entryOf(2, creating("/b"))).verdict()).isEqualTo(Verdict.GAP);
    }

    @Test
    void aFullEntryPostponesTheDeletionOfFurtherSubtrees() {
        createWithLongAcls("/a", 10, 0);
        createWithLongAcls("/b", 1, 0);
        moveTo(FormatFeature.COST_LIMITS.since());

        DecidedBatch decided = apply(entryOf(1, new Command.DeleteTree("/a", 100), new Command.DeleteTree("/b", 100)));

        assertThat(decided.verdict()).isEqualTo(Verdict.POSTPONED);
        assertThat(decided.steps()).extracting(step -> step.outcome().error()).containsExactly(ErrorCode.OK);
        assertThat(fixture.stat("/b").numChildren()).isOne();
    }

    @Test
    void earlierFormatsPostponeAndRefuseNothing() {
        createWithLongAcls("/a", 20, 0);
        createWithLongAcls("/e", 20, 1);
        moveTo(FormatFeature.COST_LIMITS.since() - 1);

        DecidedBatch decided = apply(
                entryOf(1, multi(settingAll("/a", 20)), new Command.DeleteTree("/a", 100), new Command.CloseSession()));

        assertThat(decided.verdict()).isEqualTo(Verdict.APPLIED);
        assertThat(decided.steps()).extracting(step -> step.outcome().error()).containsOnly(ErrorCode.OK);
        assertThat(fixture.stat("/e").numChildren()).isZero();
    }

    @Test
    void aMultiThatReachesTooMuchIsRefusedWithoutAChange() {
        createWithLongAcls("/a", 20, 0);
        moveTo(FormatFeature.COST_LIMITS.since());

        assertThat(fixture.submit(multi(settingAll("/a", 20))))
                .matches(
                        costly -> costly.error() == ErrorCode.BAD_ARGUMENTS && Cost.hasReachedTooMuch(costly.result()));
        assertThat(fixture.submit(multi(settingAll("no-slash", 1))))
                .matches(malformed ->
                        malformed.error() == ErrorCode.BAD_ARGUMENTS && !Cost.hasReachedTooMuch(malformed.result()));
        assertThat(fixture.text("/a/0")).isEmpty();
        assertThat(fixture.submit(multi(settingAll("/a", 10))).error()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void aSubtreeWithTooLongAclsOrNamesOrQuotaTextsIsNotDeleted() {
        createWithLongAcls("/acls", 20, 0);
        fixture.apply(creating("/names"), creating("/quota"), creating("/zookeeper/quota/quota"));
        for (int i = 0; i < 200; i++) {
            fixture.apply(creating("/names/" + i + LONG), creating("/quota/" + i));
        }
        fixture.apply(creating(QuotaPaths.limitsOf("/quota")), creating(QuotaPaths.usageOf("/quota")));
        fixture.submit(setting(QuotaPaths.usageOf("/quota"), LONG + "=1"));
        moveTo(FormatFeature.COST_LIMITS.since());
        long znodes = fixture.machine.position().znodes();

        for (String root : List.of("/acls", "/names", "/quota")) {
            Outcome outcome = fixture.submit(new Command.DeleteTree(root, 10_000));

            assertThat(outcome.error()).as(root).isEqualTo(ErrorCode.NOT_EMPTY);
            assertThat(outcome.changes()).isEmpty();
        }
        assertThat(fixture.machine.position().znodes()).isEqualTo(znodes);
        StateChecker.check(fixture.machine, fixture.store);
    }

    @Test
    void aMultiCannotRecountAQuotaWithoutEnd() {
        fixture.apply(creating("/a"), creating("/zookeeper/quota/a"));
        moveTo(FormatFeature.COST_LIMITS.since());
        String usage = QuotaPaths.usageOf("/a");
        Command[] parts = IntStream.range(0, 10_000)
                .mapToObj(i -> i % 2 == 0 ? creating(usage) : deleting(usage))
                .toArray(Command[]::new);

        assertThat(fixture.submit(multi(parts)).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aSessionWithTooCostlyEphemeralsEndsInStepsAndCannotBeUsedInBetween() {
        createWithLongAcls("/e", 40, 1);
        moveTo(FormatFeature.COST_LIMITS.since());
        Entry close = entryOf(1, new Command.CloseSession());

        DecidedBatch first = apply(close);

        assertThat(first.verdict()).isEqualTo(Verdict.POSTPONED);
        assertThat(first.steps().get(0).outcome().closed()).isEqualTo(SESSION);
        assertThat(fixture.stat("/e").numChildren()).isEqualTo(23);
        fixture = fixture.restarted();
        StateChecker.check(fixture.machine, fixture.store);
        assertThat(fixture.submit(creating("/b")).error()).isEqualTo(ErrorCode.SESSION_EXPIRED);
        assertThat(fixture.submit(new Command.AttachSession(PASSWORD, 1_000)).error())
                .isEqualTo(ErrorCode.SESSION_EXPIRED);
        assertThat(apply(close).verdict()).isEqualTo(Verdict.POSTPONED);
        assertThat(apply(close).verdict()).isEqualTo(Verdict.APPLIED);
        assertThat(fixture.stat("/e").numChildren()).isZero();
        assertThat(fixture.machine.sessions().size()).isZero();
        StateChecker.check(fixture.machine, fixture.store);
    }

    @Test
    void theLeaderExpiresASessionWhoseEndWasInterrupted() {
        createWithLongAcls("/e", 20, 1);
        moveTo(FormatFeature.COST_LIMITS.since());
        apply(entryOf(1, new Command.CloseSession()));

        Owner last = fixture.machine.sessions().find(SESSION).owner();
        Outcome expiry = fixture.submit(0, new Command.ExpireSession(SESSION, last));

        assertThat(expiry.error()).isEqualTo(ErrorCode.OK);
        assertThat(fixture.stat("/e").numChildren()).isZero();
        assertThat(fixture.machine.sessions().size()).isZero();
    }

    /** A server holds the ephemerals in the order of their creation, or after a restart in that of their paths. */
    @Test
    void theFirstStepOfASessionsEndIsTheSameAfterARestart() {
        Random random = new Random(Long.getLong("paddock.seed", 1));
        for (int i = 0; i < 300; i++) {
            fixture.submit(creating("/" + random.nextInt() + LONG.substring(random.nextInt(LONG.length())), 1));
        }
        moveTo(FormatFeature.COST_LIMITS.since());
        MachineFixture restarted = fixture.restarted();
        Entry close = entryOf(1, new Command.CloseSession());

        assertThat(apply(close).verdict()).isEqualTo(Verdict.POSTPONED);
        restarted.apply(close);

        assertThat(restarted.machine.position()).isEqualTo(fixture.machine.position());
    }

    @Test
    void anAclThatEqualsTheOpenOneCostsTheSame() {
        assertThat(Cost.ofAcl(new Acl(List.of(ANYONE)))).isEqualTo(Cost.ofAcl(Acl.OPEN));
    }

    /** Servers that add up other costs would postpone other requests. If this fails, the change needs a new format. */
    @Test
    void theCostsOfFormatFourStayTheSame() {
        moveTo(FormatFeature.COST_LIMITS.since());
        AclEntry user = new AclEntry(1, "digest", "user:hash");
        List<Command> commands = List.of(
                creatingWithAcl("/a", ANYONE, user),
                creating("/zookeeper/quota/a"),
                multi(creatingWithData(QuotaPaths.limitsOf("/a"), "count=9"), creating("/a/b"), creating("/a/e", 1)),
                creating(QuotaPaths.usageOf("/a")),
                creatingWithAcl("/a/b/c", ANYONE, user),
                setting("/a/b/c", "data"),
                new Command.SetAcl("/a/b", List.of(user, ANYONE), -1),
                new Command.DeleteTree("/a/b", 10),
                new Command.CloseSession());

        List<Long> costs = commands.stream()
                .map(command -> fixture.decided(command).cost())
                .toList();

        assertThat(costs).containsExactly(1381L, 1284L, 4217L, 5548L, 1990L, 1481L, 871L, 2861L, 2496L);
    }

    @Test
    void theProgressOfABatchIsStoredAsAnOrigin() {
        createWithLongAcls("/a", 10, 0);
        moveTo(FormatFeature.COST_LIMITS.since());

        apply(entryOf(1, settingAll("/a", 10)));

        assertThat(fixture.store.origins()).containsEntry(0x4000_0002, new StoredOrigin(1, 0x10_0008));
    }

    @Test
    void anAclWhoseAuthEntriesExpandToTooMuchIsRefusedBeforeTheLog() {
        fixture.identities = List.of(new Identity("digest", "u".repeat(30_000) + ":hash"));
        AclEntry[] distinct = IntStream.range(0, 40_000)
                .mapToObj(i -> new AclEntry(i, "auth", ""))
                .toArray(AclEntry[]::new);
        Command refusal = new Command.Refused(ErrorCode.INVALID_ACL);
        Command repeated =
                creatingWithAcl("/a", Collections.nCopies(40_000, distinct[1]).toArray(AclEntry[]::new));

        assertThat(bounded(creatingWithAcl("/a", distinct))).isEqualTo(refusal);
        assertThat(bounded(new Command.SetAcl("/a", List.of(distinct), -1))).isEqualTo(refusal);
        assertThat(bounded(repeated)).isEqualTo(repeated);
    }

    @Test
    void theAuthEntriesOfAMultiHaveOneLimit() {
        fixture.identities = List.of(new Identity("digest", "u".repeat(30_000) + ":hash"));
        Command[] parts = IntStream.range(0, 1_000)
                .mapToObj(i -> creatingWithAcl("/" + i, new AclEntry(31, "auth", "")))
                .toArray(Command[]::new);

        Outcome outcome = fixture.submit(bounded(multi(parts)));

        assertThat(outcome.error()).isEqualTo(ErrorCode.INVALID_ACL);
        assertThat(((Result.Parts) outcome.result()).parts()).hasSize(parts.length);
        assertThat(fixture.exists("/0")).isFalse();
    }

    private Command bounded(Command command) {
        return Cost.bounded(request(command)).command();
    }
}
