package io.paddock.server.ensemble.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeRequestTest {
    private static final String GOLDEN =
            "server.1=zk1:2888:3888:participant;0.0.0.0:2181\nserver.2=zk2:2888:3888:observer\nversion=1f";

    @ParameterizedTest
    @CsvSource({"may, true", "may not, false"})
    void aRequestHasTheGoldenBytes(String permission, boolean mayChange) {
        byte[] bytes = (permission + "\n" + GOLDEN).getBytes(UTF_8);

        ChangeRequest request = ChangeRequest.decode(bytes);

        assertThat(request.mayChange()).isEqualTo(mayChange);
        assertThat(request.encode()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"DONE, 0", "AGAIN, 1", "BUSY, 2", "OUTDATED, 3", "NO_QUORUM, 4", "NO_RIGHT, 5", "WRONG, 6"})
    void aReplyHasTheGoldenByte(ChangeAnswer answer, byte code) {
        assertThat(answer.encode()).containsExactly(code);
        assertThat(ChangeAnswer.decode(new byte[] {code})).isEqualTo(answer);
    }
}
