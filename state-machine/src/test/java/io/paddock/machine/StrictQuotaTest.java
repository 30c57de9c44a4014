package io.paddock.machine;

import static io.paddock.machine.MachineFixture.creating;
import static io.paddock.machine.MachineFixture.creatingContainer;
import static io.paddock.machine.MachineFixture.creatingWithAcl;
import static io.paddock.machine.MachineFixture.creatingWithData;
import static io.paddock.machine.MachineFixture.deleting;
import static io.paddock.machine.MachineFixture.multi;
import static io.paddock.machine.MachineFixture.setting;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.Entry;
import io.paddock.command.FormatFeature;
import io.paddock.outcome.ErrorCode;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaText;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The quota of a tenant, on a server without {@code enforceQuota}. */
final class StrictQuotaTest {
    private static final String USAGE = QuotaPaths.usageOf("/a");
    private static final AclEntry LONG_ENTRY = new AclEntry(Permission.ALL, "sasl", "x".repeat(2000));

    private final MachineFixture fixture = MachineFixture.withSession();

    private void setQuota(int format, long count, long bytes) {
        for (int next = EnsembleFormat.FIRST + 1; next <= format; next++) {
            fixture.apply(new Entry(fixture.timeMs, List.of(ControlCodec.toBatch(new ControlRecord.SetFormat(next)))));
        }
        fixture.submit(creating("/a"));
        fixture.submit(creating("/zookeeper/quota/a"));
        fixture.submit(creatingWithData(
                QuotaPaths.limitsOf("/a"), QuotaText.strictLimits(count, bytes).toString()));
        count();
    }

    private void count() {
        fixture.submit(deleting(USAGE));
        fixture.submit(creatingWithData(USAGE, QuotaText.strictUsage(0, 0).toString()));
    }

    private ErrorCode errorOf(Command command) {
        return fixture.submit(command).error();
    }

    @Test
    void namesAclsAndKindsCount() {
        setQuota(EnsembleFormat.CURRENT, -1, 1500);

        assertThat(List.of(
                        errorOf(creating("/a/" + "n".repeat(1500))),
                        errorOf(creatingWithAcl("/a/b", LONG_ENTRY)),
                        errorOf(new Command.SetAcl("/a", List.of(LONG_ENTRY), -1)),
                        errorOf(creatingContainer("/a/" + "n".repeat(100))),
                        errorOf(creating("/a/" + "n".repeat(100), 1))))
                .containsOnly(ErrorCode.QUOTA_EXCEEDED);
        assertThat(errorOf(creatingWithData("/a/" + "n".repeat(100), "12345"))).isEqualTo(ErrorCode.OK);
        assertThat(fixture.text(USAGE)).isEqualTo("count=2,bytes=310=;paddockStrict=1");
    }

    @Test
    void aSubtreeBeyondItsLimitCanShrink() {
        setQuota(EnsembleFormat.CURRENT, -1, -1);
        fixture.submit(setting("/a", "x".repeat(1000)));
        fixture.submit(setting(
                QuotaPaths.limitsOf("/a"), QuotaText.strictLimits(1, 200).toString()));

        assertThat(errorOf(setting("/a", "x".repeat(900)))).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(setting("/a", "x".repeat(901)))).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
    }

    @Test
    void anEarlierFormatGivesTheSameTextNoMeaning() {
        setQuota(FormatFeature.TENANTS.since() - 1, 1, 1);

        assertThat(errorOf(creatingWithData("/a/b", "12345"))).isEqualTo(ErrorCode.OK);
        assertThat(fixture.text(USAGE)).isEqualTo("count=2,bytes=5");
    }

    @Test
    void theUsageAfterRandomWritesEqualsANewCountAndKeepsTheLimits() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        setQuota(EnsembleFormat.CURRENT, 12, 6000);
        for (int round = 0; round < 300; round++) {
            fixture.apply(anyWrite(random), anyWrite(random), multi(anyPart(random), anyPart(random)));
            if (round % 50 == 49) {
                fixture.submit(new Command.CloseSession());
                fixture.openSession(MachineFixture.SESSION);
            }
            QuotaText counted = QuotaText.parse(fixture.store.data(USAGE));
            count();

            assertThat(QuotaText.parse(fixture.store.data(USAGE)))
                    .as("seed %d", seed)
                    .isEqualTo(counted);
            assertThat(counted.count()).isBetween(1L, 12L);
            assertThat(counted.bytes()).isBetween(1L, 6000L);
        }
    }

    private static Command anyPart(Random random) {
        Command write = anyWrite(random);
        return write instanceof Command.SetAcl set ? deleting(set.path()) : write;
    }

    private static Command anyWrite(Random random) {
        String path = "/a/é" + random.nextInt(5) + (random.nextBoolean() ? "" : "/" + random.nextInt(4));
        List<AclEntry> acl =
                List.of(Acl.OPEN.entries().getFirst(), new AclEntry(1, "sasl", "u".repeat(1 + random.nextInt(500))));
        return switch (random.nextInt(8)) {
            case 0 -> creatingWithData(path, "x".repeat(random.nextInt(900)));
            case 1 -> creating(path, 1);
            case 2 -> creatingContainer(path);
            case 3 -> creatingWithAcl(path, acl.toArray(AclEntry[]::new));
            case 4 -> new Command.SetAcl(path, acl.subList(0, 1 + random.nextInt(2)), -1);
            case 5 -> setting(path, "x".repeat(random.nextInt(900)));
            case 6 -> new Command.DeleteTreeIfPresent(path, 100);
            default -> deleting(path);
        };
    }
}
