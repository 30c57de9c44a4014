package io.paddock.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** ACLs that are each within {@code jute.maxbuffer} but together need several times the heap. */
final class LongAclsTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final int ZNODES = 200;
    private static final int ENTRIES = 10_000;
    private static final int ALL_PERMISSIONS = 31;

    @Test
    void aServerStoresManyLongAclsAndRestarts() throws Exception {
        EnsembleSettings settings =
                EnsembleSettings.of(KindsUnderTest.first(), 1).withJvmArgument("-Xmx128m");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ServerProcess server = ensemble.server(1);
            try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
                for (int i = 1; i <= ZNODES; i++) {
                    assertThat(client.call(create(i, "/long" + i), soon()).error())
                            .isZero();
                }
            }

            server.kill9();
            server.start();

            server.awaitServing(soon());
            try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
                for (int i = 1; i <= ZNODES; i++) {
                    assertThat(client.call(Requests.exists(i, "/long" + i), soon())
                                    .error())
                            .isZero();
                }
            }
        }
    }

    private static Request create(int xid, String path) {
        WireWriter body =
                new WireWriter().text(path).buffer(Optional.of(Bytes.EMPTY)).int32(ENTRIES + 1);
        for (int i = 0; i < ENTRIES; i++) {
            body.int32(ALL_PERMISSIONS).text("digest").text("user" + i + ":0123456789abcdefghijklmnop=");
        }
        body.int32(ALL_PERMISSIONS).text("world").text("anyone");
        return new Request(xid, OpCode.CREATE, body.int32(0).toBytes());
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofSeconds(90));
    }
}
