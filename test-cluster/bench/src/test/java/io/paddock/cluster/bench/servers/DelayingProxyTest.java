package io.paddock.cluster.bench.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("release")
final class DelayingProxyTest {

    @Test
    void aReplyTakesAtLeastBothDelaysAndAClosedConnectionIsPassedOn() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Duration delay = Duration.ofMillis(50);
        try (ServerSocket server = new ServerSocket(0, 0, loopback);
                DelayingProxy proxy = DelayingProxy.start(FreePorts.next(), server.getLocalPort(), delay);
                Socket client = new Socket(loopback, proxy.port())) {
            long begin = System.nanoTime();
            client.getOutputStream().write(1);
            try (Socket accepted = server.accept()) {
                accepted.getOutputStream().write(accepted.getInputStream().read() + 1);
            }

            assertThat(client.getInputStream().readAllBytes()).containsExactly(2);
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(delay.multipliedBy(2));
        }
    }
}
