package io.paddock.cluster.migration;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions that began on ZooKeeper, whose passwords are no secret, meet enforced access rules. */
final class InheritedSessionTest {
    private static final int SHORT_MS = 15_000;
    private static final int EPHEMERAL = 1;
    private static final String SHOP = "shop:password";
    private static final String PAY = "pay:password";

    @Test
    void onlyItsOwnerUsesASessionAndOneWithoutAGrantExpires(@TempDir Path directory) throws Exception {
        Path rules = Files.writeString(directory.resolve("rules"), ruleFor(SHOP, "/shop") + ruleFor(PAY, "/pay"));
        Site.run(Site.settings(1).withConfig("paddock.accessRules", rules.toString()), site -> {
            Machine machine = site.machines().getFirst();
            site.startZooKeepers(site.machines());
            site.prepare();
            HandshakeReply ofShop = holding(machine.zooKeeper(), "/shop", Site.SESSION_TIMEOUT_MS);
            HandshakeReply ungranted = holding(machine.zooKeeper(), "/gone", SHORT_MS);
            site.switchOver(site.machines());
            ServerProcess server = machine.paddock();

            Deadline.in(Machine.TIMEOUT).await("the expiry", () -> hasExpired(server, ungranted));

            assertThat(answerIn(server, ofShop, PAY, Requests.create(1, "/pay", "", EPHEMERAL)))
                    .isEqualTo(Code.NOAUTH);
            assertThat(answerIn(server, ofShop, PAY, Requests.closeSession(1))).isEqualTo(Code.NOAUTH);
            assertThat(answerIn(server, ofShop, SHOP, Requests.setData(1, "/shop", "held")))
                    .isEqualTo(Code.OK);
        });
    }

    private static String ruleFor(String login, String path) {
        return "digest:" + DigestIds.idOf(login, DigestIds.DEFAULT_ALGORITHM) + " " + path + " cdrwa\n";
    }

    private static HandshakeReply holding(ServerProcess server, String path, int timeoutMs) throws Exception {
        try (RawClient client = RawClient.openSession(server.address(), timeoutMs)) {
            assertThat(client.call(Requests.create(1, path, "", EPHEMERAL), soon())
                            .error())
                    .isZero();
            return client.session();
        }
    }

    private static Code answerIn(ServerProcess server, HandshakeReply session, String login, Request request)
            throws Exception {
        try (RawClient client = RawClient.connect(server.address())) {
            assertThat(client.handshake(Handshake.forSession(session, Site.SESSION_TIMEOUT_MS, 0), soon()))
                    .hasValueSatisfying(reply -> assertThat(reply.isAccepted()).isTrue());
            client.call(Requests.authenticate(login), soon());
            return Code.get(client.call(request, soon()).error());
        }
    }

    /** Resumes the session, as its client does after each lost connection. */
    private static boolean hasExpired(ServerProcess server, HandshakeReply session) throws InterruptedException {
        try (RawClient client = RawClient.connect(server.address())) {
            Optional<HandshakeReply> reply = client.handshake(Handshake.forSession(session, SHORT_MS, 0), soon());
            if (reply.filter(HandshakeReply::isAccepted).isPresent()) {
                client.call(Requests.authenticate("gone:password"), soon());
            }
            return reply.filter(answer -> !answer.isAccepted()).isPresent();
        } catch (IOException barred) {
            return false;
        }
    }
}
