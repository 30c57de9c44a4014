package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SocketBudgetTest {

    private final SocketBudget sockets = new SocketBudget(400);

    private static long takeAll(BooleanSupplier taker) {
        return IntStream.range(0, 2_000).filter(i -> taker.getAsBoolean()).count();
    }

    @Test
    void httpLeavesAQuarterToClientsAndBothStayWithinTheLimit() {
        assertThat(takeAll(sockets::takeForHttp)).isEqualTo(300);
        assertThat(takeAll(sockets::takeForClient)).isEqualTo(100 + SocketBudget.HTTP_RESERVED);

        sockets.releaseOfHttp();

        assertThat(takeAll(sockets::takeForClient)).isOne();
    }

    @Test
    void probesGetThroughWhileClientsUseAllDescriptors() {
        assertThat(takeAll(sockets::takeForClient)).isEqualTo(400);

        assertThat(takeAll(sockets::takeForHttp)).isEqualTo(SocketBudget.HTTP_RESERVED);
    }
}
