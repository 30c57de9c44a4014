package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.quorum.Vote;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EnsembleMemberTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final List<String> HOSTS = List.of("localhost", "10.0.0.1", "::1", "fe80::1:2", "zk-1.example.org");

    @Test
    void aServerLineSurvivesARoundTrip() {
        Random random = new Random(SEED);
        for (int i = 0; i < 300; i++) {
            EnsembleMember member = member(random);

            assertAll(
                    "seed " + SEED + ": " + member,
                    () -> assertThat(EnsembleMember.parse(member.id(), member.text()))
                            .isEqualTo(member));
        }
    }

    private static EnsembleMember member(Random random) {
        HostPort peer = address(random);
        return new EnsembleMember(
                upTo(253, random) + 1,
                peer,
                new HostPort(peer.host(), peer.port() + 1),
                List.of(Role.values()).get(random.nextInt(Role.values().length)),
                random.nextBoolean() ? address(random) : HostPort.NONE,
                random.nextBoolean() ? address(random) : HostPort.NONE,
                Vote.PLAIN);
    }

    private static HostPort address(Random random) {
        return new HostPort(HOSTS.get(random.nextInt(HOSTS.size())), upTo(65534, random));
    }

    /** One number in five is 0 or {@code max}. */
    private static int upTo(int max, Random random) {
        return random.nextInt(5) == 0 ? max * random.nextInt(2) : random.nextInt(max + 1);
    }

    @Test
    void aBareClientPortListensOnAllAddresses() {
        assertThat(EnsembleMember.parse(1, "h:1:2:OBSERVER;2181"))
                .isEqualTo(new EnsembleMember(
                        1,
                        new HostPort("h", 1),
                        new HostPort("h", 2),
                        Role.OBSERVER,
                        new HostPort(HostPort.ANY_HOST, 2181),
                        HostPort.NONE,
                        Vote.PLAIN));
    }

    @Test
    void semicolonsAtTheEndAreIgnoredAsInZooKeeper() {
        assertThat(EnsembleMember.parse(1, "h:1:2;3;4;")).isEqualTo(EnsembleMember.parse(1, "h:1:2;3;4"));
    }
}
