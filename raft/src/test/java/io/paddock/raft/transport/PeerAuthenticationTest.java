package io.paddock.raft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.PeerAuthentication;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.protocol.RaftPeerId;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server connects to another one, which accepts it only if it may. */
@Timeout(60)
class PeerAuthenticationTest {

    private static final int ANSWER_MS = 30_000;
    private static final int BODY_MAX = 1_000;
    /** The reply of a server that accepts the connection but has not started. */
    private static final String SERVED = "this server does not vote yet";

    private static final RequestVoteRequestProto VOTE_FOR_2 = RequestVoteRequestProto.newBuilder()
            .setServerRequest(RaftRpcRequestProto.newBuilder()
                    .setRequestorId(RaftPeerId.valueOf("2").toByteString())
                    .setReplyId(RaftPeerId.valueOf("1").toByteString()))
            .build();

    /** Sends a password, or expects the right one. */
    private record Password(String own, boolean isOffered, boolean isRequired, List<String> refusals)
            implements PeerAuthentication {

        private static Password of(String own, boolean isOffered, boolean isRequired) {
            return new Password(own, isOffered, isRequired, new CopyOnWriteArrayList<>());
        }

        @Override
        public Side connecting(String host) {
            if (own.equals("broken")) {
                throw new IllegalStateException("broken mechanism");
            }
            return side(own + "@" + host, "");
        }

        @Override
        public Side accepting() {
            return side("", "right@127.0.0.1");
        }

        private static Side side(String answer, String expected) {
            return new Side() {
                private boolean isComplete;

                @Override
                public byte[] next(byte[] token) throws IOException {
                    if (new String(token, UTF_8).startsWith("strange")) {
                        throw new IllegalStateException("invalid token");
                    }
                    if (!new String(token, UTF_8).equals(expected)) {
                        throw new IOException("wrong password");
                    }
                    isComplete = true;
                    return answer.getBytes(UTF_8);
                }

                @Override
                public boolean isComplete() {
                    return isComplete;
                }
            };
        }

        @Override
        public void refused(InetAddress peer, String reason) {
            refusals.add(reason);
        }
    }

    @ParameterizedTest
    @CsvSource({"right,true,true", "right,true,false", "right,false,false"})
    void aServerIsAcceptedWithTheRightPasswordOrWhereNoneIsRequired(String own, boolean isOffered, boolean isRequired)
            throws IOException {
        Password accepting = Password.of("", false, isRequired);

        assertThat(reply(accepting, Password.of(own, isOffered, false))).contains(SERVED);

        assertThat(accepting.refusals()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "wrong,true,true,wrong password",
        "wrong,true,false,wrong password",
        "strange,true,true,invalid token",
        "right,false,true,it does not authenticate"
    })
    void aServerIsRefusedWithAWrongPasswordOrWithoutTheRequiredOne(
            String own, boolean isOffered, boolean isRequired, String reason) throws IOException {
        Password accepting = Password.of("", false, isRequired);

        assertThat(reply(accepting, Password.of(own, isOffered, false))).doesNotContain(SERVED);

        assertThat(accepting.refusals()).singleElement().asString().startsWith(reason);
    }

    @Test
    void aServerWithoutAuthenticationReportsThat() throws IOException {
        assertThat(reply(PeerAuthentication.NONE, Password.of("right", true, false)))
                .contains("it refuses the credentials of this server");
    }

    private static String reply(PeerAuthentication accepting, PeerAuthentication connecting) throws IOException {
        PeerSockets sockets = sockets(accepting);
        ServerSocket socket = sockets.listen(0);
        try (PeerListener listener = listener(sockets, socket);
                PeerLink link = new PeerLink(
                        "peer", () -> "127.0.0.1:" + socket.getLocalPort(), sockets(connecting), ANSWER_MS, BODY_MAX)) {
            listener.start();
            try {
                link.call(Frame.Kind.VOTE, VOTE_FOR_2);
            } catch (IOException failed) {
                return String.valueOf(failed.getMessage());
            }
            throw new AssertionError("expected a failure, because the server has not started");
        }
    }

    private static PeerSockets sockets(PeerAuthentication proof) {
        return new PeerSockets("127.0.0.1", Optional.empty(), proof);
    }

    private static PeerListener listener(PeerSockets sockets, ServerSocket socket) {
        return new PeerListener(
                RaftPeerId.valueOf("1"), null, PeerHandlers.NONE, sockets, socket, BODY_MAX, () -> false);
    }

    @Test
    void anEndlessTokenEndsTheConnection() throws IOException {
        PeerSockets sockets = sockets(Password.of("", false, false));
        ServerSocket socket = sockets.listen(0);
        try (PeerListener listener = listener(sockets, socket);
                Socket stranger = new Socket(InetAddress.getLoopbackAddress(), socket.getLocalPort())) {
            listener.start();
            DataOutputStream out = new DataOutputStream(stranger.getOutputStream());
            out.writeInt(AuthenticationExchange.MAGIC);
            out.writeByte(0);
            out.writeInt(Integer.MAX_VALUE);

            assertThat(stranger.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void anUnexpectedExceptionOfTheMechanismIsAFailureOfTheConnection() {
        assertThatThrownBy(() -> AuthenticationExchange.connecting(Password.of("broken", true, false), "h"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("broken mechanism");
    }

    @Test
    void theConnectingServerBeginsWithTheMagicNumberAndAToken() throws IOException {
        AuthenticationExchange exchange = AuthenticationExchange.connecting(Password.of("me", true, false), "h");

        assertThat(exchange.opening())
                .containsExactly(0xFA, 'S', 'L', 1, /* kind */ 0, /* length */ 0, 0, 0, 4, 'm', 'e', '@', 'h');
    }

    @Test
    void theConnectingServerIsAuthenticatedOnlyAfterTheOtherHasAnswered() throws IOException {
        PeerAuthentication unproven = new PeerAuthentication() {
            @Override
            public boolean isOffered() {
                return true;
            }

            @Override
            public boolean isRequired() {
                return false;
            }

            @Override
            public Side connecting(String host) {
                return new Side() {
                    @Override
                    public byte[] next(byte[] token) {
                        return new byte[0];
                    }

                    @Override
                    public boolean isComplete() {
                        return false;
                    }
                };
            }

            @Override
            public Side accepting() throws IOException {
                throw new IOException("not accepting");
            }

            @Override
            public void refused(InetAddress peer, String reason) {}
        };
        AuthenticationExchange exchange = AuthenticationExchange.connecting(unproven, "h");
        byte[] accepted = {1, 0, 0, 0, 0};

        assertThatThrownBy(() -> exchange.next(accepted, new byte[0]))
                .hasMessage("it accepted this server without authenticating it");
    }
}
