package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.quorum.Voters;
import io.paddock.raft.HostAddresses;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import io.paddock.raft.Wait;
import io.paddock.server.process.EventLoops;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class PeerTransportTest {
    private static final int STRANGERS = 30;
    private static final int HANDSHAKES_AT_ONCE = 8;

    /** Has no key, and reports that late. */
    private static final class SlowKeys extends X509ExtendedKeyManager {
        private final Set<String> threads = ConcurrentHashMap.newKeySet();
        private final CountDownLatch answer = new CountDownLatch(1);

        @Override
        public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            threads.add(Thread.currentThread().getName());
            try {
                answer.await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            return null;
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return null;
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return null;
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return null;
        }
    }

    /** Receives the reason and ignores it. */
    private static final class Refused extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            Connections.close(context.channel());
        }
    }

    @Test
    void handshakesOfUnknownPeersShareAFewThreads() throws Exception {
        SlowKeys keys = new SlowKeys();
        int port = FreePorts.next();
        byte[] hello = hello();
        try (EventLoops loops = EventLoops.start(1)) {
            PeerTransport transport = new PeerTransport(settings(port, keys), loops.first());
            transport.listen(Refused::new);
            List<Socket> strangers = new ArrayList<>();
            for (int i = 0; i < STRANGERS; i++) {
                Socket stranger = new Socket(InetAddress.getLoopbackAddress(), port);
                stranger.getOutputStream().write(hello);
                strangers.add(stranger);
            }
            Wait.until("handshakes in " + keys.threads, () -> keys.threads.size() >= HANDSHAKES_AT_ONCE);
            keys.answer.countDown();
            for (Socket stranger : strangers) {
                stranger.getInputStream().readAllBytes();
                stranger.close();
            }
            transport.close();
        }

        assertThat(keys.threads).hasSize(HANDSHAKES_AT_ONCE);
    }

    private static PeerSettings settings(int port, SlowKeys keys) {
        X509TrustManager trust =
                (X509TrustManager) InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
        PeerTls tls = new PeerTls(
                () -> new PeerTls.Keys(keys, trust),
                List.of("TLSv1.3"),
                List.of(),
                PeerTls.Mode.REQUIRED,
                PeerTls.ClientAuth.NEED);
        return new PeerSettings(
                1,
                "test",
                "127.0.0.1",
                port,
                TestPeer.lines(1, Map.of(1, new PeerAddress("127.0.0.1", port))),
                Voters.of(Set.of(1)),
                "",
                PeerSettings.FRAME_BYTES_MAX,
                10_000,
                500,
                Optional.of(tls),
                PeerAuthentication.NONE,
                new HostAddresses());
    }

    /** The first word of a client of TLS. */
    private static byte[] hello() throws GeneralSecurityException, SSLException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer word = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), word);
        return Arrays.copyOf(word.array(), word.position());
    }
}
