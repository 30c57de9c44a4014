package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import io.paddock.raft.Wait;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import io.paddock.server.ensemble.protocol.Question;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the link with a dialler that only records its calls, on an event loop with a manual clock. */
class LeaderLinkTest {

    private static final int LEADER = 2;
    private static final long LONGER_THAN_ANY_PAUSE_S = 10;

    private final EmbeddedChannel time = new EmbeddedChannel();
    private final List<Conversation> dialled = new ArrayList<>();
    private final List<Integer> servers = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private LeaderLink link;

    /** Writes down the ups and downs. */
    private final class Heard implements PeerHandler {
        @Override
        public boolean onBatch(int server, byte[] batch) {
            return false;
        }

        @Override
        public Optional<LeaseGrant> onLeaseRequest(int server, LeaseRequest request) {
            return Optional.empty();
        }

        @Override
        public void onLease(LeaseGrant grant) {}

        @Override
        public void onChannelUp(int leader) {
            heard.add("up " + leader);
        }

        @Override
        public void onChannelDown(int leader) {
            heard.add("down " + leader);
        }

        @Override
        public void onNotLeader(int server) {}

        @Override
        public MembershipStatus standing(int server) {
            return MembershipStatus.MEMBER;
        }

        @Override
        public ChangeAnswer onChangeRequest(int server, ChangeRequest request) {
            return ChangeAnswer.AGAIN;
        }

        @Override
        public void onWaiting() {}

        @Override
        public PeerStatus status() {
            return PeerStatusCodec.decode(new byte[0]);
        }

        @Override
        public <R> Optional<R> answer(Question<R> question) {
            return Optional.empty();
        }
    }

    @BeforeEach
    void makeLink() {
        time.freezeTime();
        link = new LeaderLink(
                time.eventLoop(),
                (server, conversation) -> {
                    servers.add(server);
                    dialled.add(conversation);
                },
                new Heard(),
                TimeUnit.HOURS.toMillis(1));
    }

    private void pass() {
        time.advanceTimeBy(LONGER_THAN_ANY_PAUSE_S, TimeUnit.SECONDS);
        time.runScheduledPendingTasks();
    }

    private static void fail(Conversation conversation) {
        conversation.ended(new IOException("refused"));
    }

    private static PeerMessage.Welcome welcome() {
        return new PeerMessage.Welcome(LEADER, 1, 0, MembershipStatus.MEMBER, "");
    }

    @Test
    void aFailedConnectionIsRetriedAfterAPause() {
        link.follow(OptionalInt.of(LEADER));
        fail(dialled.get(0));
        assertThat(dialled).hasSize(1);
        pass();
        assertThat(servers).containsExactly(LEADER, LEADER);
    }

    @Test
    void aTlsHandshakeShowsThatANewLeaderWorksButNotThatItReadsMessages() throws Exception {
        link.follow(OptionalInt.of(LEADER));
        long beforeMs = link.inactiveMs(LEADER);
        PeerMessage.Hello hello = new PeerMessage.Hello("test", 1, 1, 0, PeerMessage.Purpose.JOIN);
        Acceptance acceptance =
                new Acceptance(() -> Quorum.of(Voters.of(Set.of(1, 2))), () -> true, (why, cause) -> {});
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);

        EmbeddedChannel channel = new EmbeddedChannel(
                new SslHandler(engine),
                PeerFraming.connecting(Integer.MAX_VALUE),
                new Initiator(hello, LEADER, dialled.get(0), acceptance));
        long meanwhileMs = link.inactiveMs(LEADER);
        assertThat(channel.isActive()).as("the handshake goes on").isTrue();
        channel.pipeline().fireUserEventTriggered(SslHandshakeCompletionEvent.SUCCESS);

        assertThat(beforeMs).isEqualTo(Long.MAX_VALUE);
        assertThat(meanwhileMs).isZero();
        Wait.until("silence counts from the handshake's end", () -> link.inactiveMs(LEADER) > 0);
        assertThat(link.silentMs(LEADER)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void furtherHandshakesDoNotHideALeaderThatNeverWelcomes() throws Exception {
        link.follow(OptionalInt.of(LEADER));
        dialled.get(0).securing();
        fail(dialled.get(0));
        pass();
        Wait.until("the first handshake ages", () -> link.inactiveMs(LEADER) >= 50);

        dialled.get(1).securing();
        dialled.get(1).secured();

        assertThat(link.inactiveMs(LEADER)).isGreaterThanOrEqualTo(50);
    }

    @Test
    void aConnectionThatEndsTwiceIsTriedAgainOnce() {
        link.follow(OptionalInt.of(LEADER));
        fail(dialled.get(0));
        fail(dialled.get(0));
        pass();
        assertThat(dialled).hasSize(2);
    }

    @Test
    void theLinkStopsConnectingWhenNoServerLeads() {
        link.follow(OptionalInt.of(LEADER));
        fail(dialled.get(0));
        fail(dialled.get(0));
        link.follow(OptionalInt.empty());
        pass();
        assertThat(servers).containsExactly(LEADER);
    }

    @Test
    void anOpenConnectionIsNotReplacedByTheRetryOfAnEarlierOne() {
        Channel channel = new EmbeddedChannel();
        link.follow(OptionalInt.of(LEADER));
        fail(dialled.get(0));
        fail(dialled.get(0));
        pass();
        dialled.get(1).welcomed(channel, welcome());
        pass();
        assertThat(dialled).hasSize(2);
        assertThat(heard).containsExactly("up 2");
        assertThat(channel.isOpen()).isTrue();
    }
}
