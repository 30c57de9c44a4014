package io.paddock.server.ensemble.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.protocol.PeerReport.Phase;
import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerStatusCodecTest {

    private static final PeerStatus STATUS = new PeerStatus(
            Optional.of(new Release("0.3.0", 4)),
            Optional.of(new PeerReport(Phase.LEADING, false, true, true, 7, Set.of(3, 1, 2), 0xabc)),
            List.of(new Sample(10, 7, -2), new Sample(12, 7, 5)),
            ServerStats.of(Map.of(), Map.of(2, 0L)).withRole("leader"),
            Map.of(2, 1798113500007L),
            OptionalLong.of(1798113600000L),
            Optional.of(new Presence(true, Presence.Intent.WAITING, false, 12)),
            Optional.of("zk2.example.org"),
            Optional.empty());

    private static final String GOLDEN = """
            release=0.3.0 format=4
            digest1 10 7 fffffffffffffffe
            digest1 12 7 5
            figure lagOf2 0
            figure role leader
            phase=LEADING lost=false log=true term=7 voters=1,2,3 damaged=true history=abc
            mark 2 1798113500007
            clock 1798113600000
            ready=true intent=WAITING changing=false committed=12
            your-host zk2.example.org
            """;

    private static final String FIRST_RELEASE = "RaftStatus[role=LEADER, leader=OptionalInt[2], term=7, lastIndex=12,"
            + " committedIndex=12, appliedIndex=12, firstIndex=0, snapshotIndex=-1, bytesSinceSnapshot=900, peers=[]]";

    private static PeerStatus decode(String text) {
        return PeerStatusCodec.decode(text.getBytes(UTF_8));
    }

    @Test
    void aStatusHasTheGoldenBytes() {
        assertThat(new String(PeerStatusCodec.encode(STATUS), UTF_8)).isEqualTo(GOLDEN);
        assertThat(decode(GOLDEN)).isEqualTo(STATUS);
    }

    @Test
    void aLineWithAConstantOfALaterReleaseIsSkipped() {
        PeerStatus status = decode(GOLDEN.replace("LEADING", "LATER").replace("WAITING", "LATER"));

        assertThat(status.report()).isEmpty();
        assertThat(status.presence()).isEmpty();
    }

    @Test
    void linesAndFieldsOfLaterReleasesAreSkipped() {
        assertThat(decode("digest2 1 2 3\n" + GOLDEN.replace("history=abc", "history=abc later=1") + "other line\n"))
                .isEqualTo(STATUS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", FIRST_RELEASE, FIRST_RELEASE + "\nrelease=0.2.0 format=3", "release=0.6.0 format=7"})
    void theStatusOfAReleaseBefore070IsOutdated(String text) {
        assertThat(decode(text).isOutdated()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"release=0.7.0 format=8", "release=1.0.0 format=12"})
    void theStatusOfALaterReleaseIsNotOutdated(String text) {
        assertThat(decode(text).isOutdated()).isFalse();
    }
}
