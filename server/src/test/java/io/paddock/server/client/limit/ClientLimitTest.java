package io.paddock.server.client.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientLimitTest {
    private static final long MS = 1_000_000;

    private static ClientLimit limit(String request) {
        return ClientLimit.requested(request, 1000).orElseThrow();
    }

    @Test
    void aPaceIsFullOnlyInTheSecondsInWhichItsClientsUseMostOfIt() {
        List<Long> fullMs = new ArrayList<>();
        Pace pace = new Pace(limit("rate=10 sasl:a"), 0, nanos -> fullMs.add(TimeUnit.NANOSECONDS.toMillis(nanos)));

        for (long ms = 0; ms <= 6_000; ms += ms < 2_000 ? 100 : 200) {
            pace.reserve(0, TimeUnit.MILLISECONDS.toNanos(ms));
        }

        assertThat(fullMs).containsExactly(1_000L, 2_000L);
    }

    @Test
    void storedLimitsKeepTheirFormatAndUnknownLinesAreSkipped() {
        List<ClientLimit> limits = List.of(limit("rate=5 seconds=2 x509:CN=a b"), limit("rate=0 ip:10.0.0.0/8"));
        String stored = "version=1\nrate=5 until=3000 x509:CN=a b\nrate=0 until=0 ip:10.0.0.0/8\n";

        assertThat(ClientLimit.encode(limits)).isEqualTo(stored);
        assertThat(ClientLimit.decode(stored + "later\nrate=1 until=0 ip:x\n")).isEqualTo(limits);
        assertThat(ClientLimit.decode(stored.repeat(200))).hasSize(ClientLimit.COUNT_MAX);
        assertThat(ClientLimit.decode(stored.replace("version=1", "version=2"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "rate=1 ann",
                "rate=1 digest:ann:hash",
                "rate=1 sasl:",
                "rate=1 world:anyone",
                "rate=1 ip:1.2.3.4/33",
                "rate=1000001 sasl:a",
                "rate=1 seconds=0 sasl:a",
                "rate=1 seconds=99999999 sasl:a",
                "rate=1 sasl:a\tb",
                "rate=1 sasl:a\nrate=0 until=0 sasl:b"
            })
    void anInvalidRequestIsRejected(String request) {
        assertThat(ClientLimit.requested(request, 0)).isEmpty();
    }

    @Test
    void theStrictestMatchingLimitAppliesUnlessTheClientIsExempt() {
        Identity address = new Identity("ip", "fe80:0:0:0:0:0:0:1%eth0");
        Identity operator = new Identity("sasl", "ops");
        List<ClientLimit> limits = List.of(limit("rate=9 ip:fe80::/10"), limit("rate=0 digest:ann"));
        ActiveLimits active = new ActiveLimits(limits, identities -> identities.contains(operator), 0);

        assertThat(active.paceOf(List.of(address, new Identity("digest", "anna:h")))
                        .map(Pace::limit))
                .contains(limits.get(0));
        assertThat(active.paceOf(List.of(address, new Identity("digest", "ann:h")))
                        .map(Pace::limit))
                .contains(limits.get(1));
        assertThat(active.paceOf(List.of(address, operator))).isEmpty();
        assertThat(active.paceOf(List.of(new Identity("sasl", "ann")))).isEmpty();
    }

    @Test
    void requestsAreSpacedByTheirLengthAndWaitAtMostASecond() {
        Pace pace = new Pace(limit("rate=10 sasl:a"), 0);

        assertThat(IntStream.of(10, 8192, 1 << 20, 10, 10).mapToLong(bytes -> pace.reserve(bytes, 0) / MS))
                .containsExactly(0L, 100L, 400L, 1000L, 1000L);
        assertThat(pace.reserve(10, 60_000 * MS)).isZero();
        assertThat(pace.reserve(10, 60_000 * MS))
                .as("an idle minute earns no burst")
                .isEqualTo(90 * MS);
    }

    @Test
    void rejectedRequestsDoNotUseUpTheRate() {
        Pace pace = new Pace(limit("rate=10 sasl:a"), 0);

        assertThat(IntStream.range(0, 5000).filter(ms -> pace.admit(0, ms * MS)).count())
                .isEqualTo(60);
    }

    @Test
    void namesOfUsersAreShortAndHaveNeitherHashesNorControlCharacters() {
        List<String> users = ClientName.usersOf(List.of(
                new Identity("ip", "::1"),
                new Identity("digest", "a\nb:hash"),
                new Identity("sasl", "u".repeat(30_000)),
                new Identity("sasl", "c")));

        assertThat(users).hasSize(2);
        assertThat(String.join("", users))
                .hasSize(ClientName.CHARS_MAX)
                .startsWith("digest:a")
                .doesNotContain("\n", "hash");
    }

    @Test
    void theSessionOfAnOperatorAtABlockedAddressStaysExempt() {
        Identity address = new Identity("ip", "10.0.0.1");
        Identity operator = new Identity("sasl", "admin");
        ActiveLimits limits = new ActiveLimits(
                List.of(ClientLimit.requested("rate=0 ip:10.0.0.1", 0).orElseThrow()),
                identities -> identities.contains(operator),
                0);

        limits.disconnected(1, List.of(address, operator), () -> true);
        limits.disconnected(1, List.of(address), () -> true);
        limits.disconnected(2, List.of(address), () -> true);

        assertThat(limits.blockOf(1)).isEmpty();
        assertThat(limits.blockOf(2)).isPresent();
    }
}
