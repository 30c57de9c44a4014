package io.paddock.server.ensemble.reconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.MemberFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ListedFileTest {
    private static final String TWO = "server.1=127.0.0.1:2881:3881\nserver.2=127.0.0.1:2882:3882\n";
    private static final String THREE = TWO + "server.3=127.0.0.1:2883:3883\n";
    private static final String CUT_PORT = TWO + "server.3=127.0.0.1:2883:38";

    @TempDir
    private Path directory;

    private MemberFile file;
    private ListedServers servers;
    private ListedFile follower;

    @ParameterizedTest
    @ValueSource(strings = {TWO, THREE})
    void aMemberKeepsItsAddressWhileTheFileIsHalfWritten(String atStart) throws Exception {
        start(atStart);
        write(THREE, atStart);

        for (String text : List.of(TWO, CUT_PORT, THREE)) {
            write(text, THREE);

            assertThat(file.membersIn(THREE)).containsAll(servers.listed());
        }
    }

    @Test
    void aWrongAddressFromBeforeAServerJoinedIsCorrected() throws Exception {
        start(TWO);
        write(CUT_PORT, TWO);

        write(THREE, THREE);

        assertThat(servers.listed()).isEqualTo(file.membersIn(THREE));
    }

    @Test
    void aRemovedServerMayReturnAtAnotherAddress() throws Exception {
        start(CUT_PORT);
        write(TWO, CUT_PORT);

        write(THREE, TWO);

        assertThat(servers.listed()).isEqualTo(file.membersIn(THREE));
    }

    private void start(String lines) throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Path config =
                Files.writeString(directory.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + directory + "\n" + lines);
        EnsembleSettings settings = ConfigLoader.load(new String[] {config.toString()}, new Properties())
                .config()
                .ensemble();
        file = settings.memberFile();
        servers = new ListedServers(settings.members(), false);
        follower = new ListedFile(settings, servers, listed -> {});
    }

    /** A text counts at its second reading. */
    private void write(String lines, String membership) throws Exception {
        Files.writeString(file.path(), lines);
        follower.membersAre(members(membership));
        follower.follow();
        follower.follow();
    }

    private List<RaftMember> members(String lines) throws Exception {
        return RaftMembers.raft(file.membersIn(lines));
    }
}
