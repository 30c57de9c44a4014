package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import io.paddock.raft.PlayedFrames;
import io.paddock.raft.Wait;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Connections with TLS to a peer that stops reading in the middle of a message. */
@Timeout(60)
final class BlockedTlsWriterTest {

    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "changeit";
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final int READ_MS = 30_000;
    private static final int NEVER_MS = 600_000;
    private static final int BODY_MAX = 1_000;

    /** More than the buffer of a {@link FrameChannel}, so the writer is in its last call of the socket. */
    private static final int READ_BYTES = 128 << 10;

    /** More than the buffers of the operating system take. */
    private static final int MESSAGE_BYTES = 32 << 20;

    private static PeerTls.Keys keys;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final RequestVoteReplyProto large = RequestVoteReplyProto.newBuilder()
            .setServerReply(RaftRpcReplyProto.newBuilder()
                    .setRequestorId(UnsafeByteOperations.unsafeWrap(new byte[MESSAGE_BYTES])))
            .build();

    @BeforeAll
    static void makeKeys(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("keys.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        ProcessBuilder command = new ProcessBuilder(keytool, "-genkeypair", "-keyalg", "EC", "-dname", "CN=peer");
        command.command().addAll(List.of("-ext", "san=ip:" + HOST));
        command.command().addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        assertThat(command.start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        keys = new PeerTls.Keys(
                (X509KeyManager) own.getKeyManagers()[0], (X509TrustManager) trusted.getTrustManagers()[0]);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void closingALinkDoesNotWaitForItsWriter() throws Exception {
        try (ServerSocket port = sockets(PeerTls.Mode.REQUIRED).listen(0)) {
            PeerLink link = link(port, NEVER_MS);
            Future<?> call = threads.submit(() -> link.call(Frame.Kind.APPEND, large));
            try (Socket peer = port.accept()) {
                acceptAndReadTheBeginning(peer);

                Future<?> closed = threads.submit(link::close);

                assertThat(closed).succeedsWithin(SOON);
                assertFails(call);
            }
        }
    }

    @Test
    void theTimeoutOfALinkReleasesItsWriter() throws Exception {
        try (ServerSocket port = sockets(PeerTls.Mode.REQUIRED).listen(0);
                PeerLink link = link(port, 500)) {
            Future<?> call = threads.submit(() -> link.call(Frame.Kind.APPEND, large));
            try (Socket peer = port.accept()) {

                acceptAndReadTheBeginning(peer);

                assertFails(call);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUIRED", "PREFERRED"})
    void closingAListenerDoesNotWaitForTheWriterOfAReply(PeerTls.Mode mode) throws Exception {
        PeerSockets sockets = sockets(mode);
        ServerSocket port = sockets.listen(0);
        PeerHandlers none = PeerHandlers.NONE;
        PeerHandlers handlers = new PeerHandlers(
                none.watch(), none.offers(), vote -> large, none.guard(), none.following(), none.readIndexes());
        try (PeerListener listener = new PeerListener(
                        RaftPeerId.valueOf("1"), null, handlers, sockets, port, BODY_MAX, () -> false);
                Socket peer = new Socket(InetAddress.getLoopbackAddress(), port.getLocalPort())) {
            listener.start();
            askAndReadTheBeginning(peer);

            Future<?> closed = closeInAnotherThread(listener);

            assertThat(closed).succeedsWithin(SOON);
        }
    }

    @Test
    void aChannelNoticesThatTheOtherServerDoesNotRead() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                FrameChannel channel = new FrameChannel(
                        new PeerSocket(new Socket(port.getInetAddress(), port.getLocalPort())), BODY_MAX)) {
            channel.send(Frame.Kind.APPEND, 1, Frame.NO_BODY);
            assertThat(channel.isBlocked()).isFalse();

            Future<?> reply = threads.submit(() -> {
                channel.send(Frame.Kind.APPEND, 2, large);
                return null;
            });

            Wait.until("the blocked channel", channel::isBlocked);
            assertThat(closeInAnotherThread(channel)).succeedsWithin(SOON);
            assertFails(reply);
        }
    }

    private static PeerTls tls(PeerTls.Mode mode) {
        return new PeerTls(() -> keys, List.of(), List.of(), mode, PeerTls.ClientAuth.NONE);
    }

    private static PeerSockets sockets(PeerTls.Mode mode) {
        return new PeerSockets(HOST, Optional.of(tls(mode)), PeerAuthentication.NONE);
    }

    private static PeerLink link(ServerSocket port, int answerMs) {
        return new PeerLink(
                "peer", () -> HOST + ":" + port.getLocalPort(), sockets(PeerTls.Mode.REQUIRED), answerMs, BODY_MAX);
    }

    private static void acceptAndReadTheBeginning(Socket peer) throws IOException {
        peer.setSoTimeout(READ_MS);
        tls(PeerTls.Mode.REQUIRED)
                .context()
                .getSocketFactory()
                .createSocket(peer, InputStream.nullInputStream(), true)
                .getInputStream()
                .readNBytes(READ_BYTES);
    }

    private static void askAndReadTheBeginning(Socket peer) throws IOException {
        Socket secure =
                tls(PeerTls.Mode.REQUIRED).context().getSocketFactory().createSocket(peer, HOST, peer.getPort(), true);
        secure.setSoTimeout(READ_MS);
        byte[] vote = RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8("2"))
                        .setReplyId(ByteString.copyFromUtf8("1")))
                .build()
                .toByteArray();
        PlayedFrames.write(secure.getOutputStream(), Frame.Kind.VOTE.code(), 1, vote);
        assertThat(secure.getInputStream().readNBytes(READ_BYTES)).hasSize(READ_BYTES);
    }

    private Future<?> closeInAnotherThread(Closeable closeable) {
        return threads.submit(() -> {
            closeable.close();
            return null;
        });
    }

    private static void assertFails(Future<?> call) {
        assertThat(call)
                .failsWithin(SOON)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IOException.class);
    }
}
