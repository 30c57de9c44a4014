package io.paddock.server.ensemble.reconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListedServersTest {

    private static final String OLD = "a:1:2;a:3";
    private static final String NEW = "b:11:12;b:13";

    @TempDir
    private Path folder;

    private ListedServers start(String line, boolean reconfigEnabled) throws IOException {
        return ListedServers.open(folder, List.of(EnsembleMember.parse(1, line)), reconfigEnabled);
    }

    private static RaftMember member(String line) {
        return RaftMembers.raft(EnsembleMember.parse(1, line));
    }

    @Test
    void anAddressThatTheOperatorChangedWinsOverTheLog() throws IOException {
        start(OLD, true);

        ListedServers servers = start(NEW, true);

        assertThat(servers.current(member(OLD))).isEqualTo(member(NEW));
        assertThat(servers.moved().current(1, "a:1")).isEqualTo("b:11");
        assertThat(servers.moved().current(1, "a:2")).isEqualTo("b:12");
        assertThat(servers.moved().current(2, "a:1")).isEqualTo("a:1");
    }

    @Test
    void noFlippedBitInTheFileChangesTheCurrentAddress() throws IOException {
        start(OLD, true);
        start(NEW, true);
        Path file = folder.resolve("listed-servers");
        byte[] sound = Files.readAllBytes(file);
        for (int at = 0; at < sound.length; at++) {
            byte[] damaged = sound.clone();
            damaged[at] ^= (byte) (1 << (at % Byte.SIZE));
            Files.write(file, damaged);

            assertThat(start(NEW, true).current(member(NEW))).isEqualTo(member(NEW));
        }
    }

    @Test
    void aChangedAddressAlsoWinsAtTheNextStartAndWhenTheServerMovesBack() throws IOException {
        start(OLD, true);
        start(NEW, true);

        assertThat(start(NEW, true).current(member(OLD))).isEqualTo(member(NEW));
        assertThat(start(OLD, true).current(member(NEW))).isEqualTo(member(OLD));
    }

    /** The file of a server need not follow each reconfig. */
    @Test
    void anAddressThatAReconfigChangedWinsOverAnUnchangedLine() throws IOException {
        start(OLD, true);

        assertThat(start(OLD, true).current(member("c:21:22;c:23"))).isEqualTo(member("c:21:22;c:23"));
    }

    @Test
    void aServerWithoutDataTakesTheLogsAddressAsEarlierIfTheZnodeConfirmsItsLine() throws IOException {
        ListedServers servers = start(NEW, true);

        servers.addEarlier(List.of(member(OLD)), List.of(member(NEW)));

        assertThat(servers.moved().current(1, "a:1")).isEqualTo("b:11");
        assertThat(servers.moved().current(1, "a:2")).isEqualTo("b:12");
        assertThat(start(NEW, true).current(member(OLD)).isAtSameAddressesAs(member(NEW)))
                .as("after a restart")
                .isTrue();
    }

    @Test
    void aMemberWithoutALineIsFoundWhereTheEnsembleHasIt() throws IOException {
        ListedServers servers = ListedServers.open(folder, List.of(), true);

        servers.addEarlier(List.of(member(OLD)), List.of(member(NEW)));

        assertThat(servers.moved().current(1, "a:2")).isEqualTo("b:12");
    }

    @Test
    void onePeerConfirmsALineButAddsNone() throws IOException {
        ListedServers without = ListedServers.open(folder, List.of(), true);
        without.confirmLines(List.of(member(OLD)), List.of(member("c:21:22")));
        assertThat(without.current(member(OLD))).isEqualTo(member(OLD));

        ListedServers with = start(NEW, true);
        with.confirmLines(List.of(member(OLD)), List.of(member(NEW)));
        assertThat(with.moved().current(1, "a:2")).isEqualTo("b:12");
    }

    @Test
    void anOwnLineAtAllAddressesIsConfirmedByItsPorts() throws IOException {
        ListedServers servers = start("0.0.0.0:11:12", true);

        servers.addEarlier(List.of(member(OLD)), List.of(member(NEW)));

        assertThat(servers.current(member(OLD)).raftPort()).isEqualTo(11);
    }

    @Test
    void aLineThatTheZnodeDoesNotConfirmLosesAgainstTheLog() throws IOException {
        ListedServers servers = start(OLD, true);

        servers.addEarlier(List.of(member(NEW)), List.of(member(NEW)));
        servers.addEarlier(List.of(member(NEW)), List.of(member("c:21:22")));
        servers.addEarlier(List.of(member(NEW)), List.of());

        assertThat(servers.current(member(NEW))).isEqualTo(member(NEW));
    }

    @Test
    void withoutReconfigTheConfigurationFileAlwaysWins() throws IOException {
        assertThat(start(NEW, false).current(member("c:21:22;c:23"))).isEqualTo(member(NEW));
    }

    @Test
    void anOperatorClosesThePlainPortAndMovesTheSecureOneByEditingTheLine() throws IOException {
        start(OLD + ";a:4", true);

        ListedServers servers = start("a:1:2;;a:5", true);

        assertThat(servers.current(member(OLD)).clientAddress()).isEmpty();
        assertThat(servers.secureClientAddress(1, HostPort.parse("a:4"))).hasToString("a:5");
        assertThat(servers.secureClientAddress(1, HostPort.parse("a:6")))
                .as("from a reconfig")
                .hasToString("a:6");
    }
}
