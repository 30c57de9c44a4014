package io.paddock.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientsTest {
    @Test
    void contendersAreOrderedByNumberAndOtherChildrenAreSkipped() {
        List<String> names = List.of(
                "_c_a-lock-0000000012", "f0__lock__0000000003", "item-0000000001", "leases", "_c_b-latch-0000000007");

        assertThat(LockQueue.of(names))
                .containsExactly(
                        new LockQueue.Place(names.get(1), false, true),
                        new LockQueue.Place(names.get(4), false, false),
                        new LockQueue.Place(names.get(0), false, false));
    }

    @Test
    void kazoosSemaphoreMayHaveASlashAtItsEnd() {
        String lease = "a".repeat(32);
        Map<String, List<String>> children =
                Map.of("/pool", List.of(lease, "-__lock__"), "/pool/-__lock__", List.of("b__lock__0000000001"));

        assertThat(Lock.relatives("/pool")).contains("/pool/-__lock__");
        assertThat(Lock.relatives("/pool/-__lock__")).contains("/pool");
        for (String part : children.keySet()) {
            assertThat(Lock.at(part, children, path -> Optional.empty()).places())
                    .containsExactly(
                            new LockQueue.Place("/pool/" + lease, false, true),
                            new LockQueue.Place("/pool/-__lock__/b__lock__0000000001", false, false));
        }
    }

    @Test
    void aWordThatOnlyEndsLikeALockIsNoContender() {
        assertThat(LockQueue.of(List.of("block-0000000001", "clock-0000000002", "lock-0000000003")))
                .containsExactly(new LockQueue.Place("lock-0000000003", false, true));
    }

    @Test
    void readersShareALockUpToTheFirstWriter() {
        List<String> names = List.of(
                "_c_z-__READ__0000000001",
                "a__rlock__0000000002",
                "_c_a-__WRIT__0000000003",
                "_c_a-__READ__0000000004");

        assertThat(LockQueue.of(names)).extracting(LockQueue.Place::isHolder).containsExactly(true, true, false, false);
        assertThat(LockQueue.of(names.subList(2, 4)))
                .extracting(LockQueue.Place::isHolder)
                .containsExactly(true, false);
    }

    @Test
    void theLineOfAClientKeepsItsFormatAndMayGetMoreFields() {
        SessionClient client = new SessionClient(-7, 2, "::1", 4000, 15, List.of("x509:CN=a b,O=c", "sasl:d"));

        assertThat(client.line()).isEqualTo("-7 2 ::1 4000 15\tx509:CN=a b,O=c\tsasl:d");
        assertThat(SessionClient.parse(client.line().replace("15", "15 later"))).isEqualTo(client);
    }

    @Test
    void aSecretIsOnlyForTheAddressOfItsServer() throws UnknownHostException {
        InetSocketAddress own = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2181);
        String text = OperatorSecret.text("operator-secret:abc", List.of(own));

        assertThat(OperatorSecret.credentialFor(own, text)).contains("digest:operator-secret:abc");
        assertThat(OperatorSecret.credentialFor(new InetSocketAddress(InetAddress.getLoopbackAddress(), 2182), text))
                .isEmpty();
        assertThat(OperatorSecret.credentialFor(
                        new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), 2181), text))
                .isEmpty();
    }
}
