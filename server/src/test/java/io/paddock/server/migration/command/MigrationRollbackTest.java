package io.paddock.server.migration.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.quorum.Voters;
import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.MembershipFactory;
import io.paddock.server.migration.AcceptorState;
import io.paddock.server.migration.StateId;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.ZooKeeperProgram;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationRollbackTest {

    @TempDir
    private Path folder;

    /** A server that has chosen the state of epoch 4 with the others, and has no entry of Raft yet. */
    private ServerConfig decided() throws Exception {
        Properties settings = new Properties();
        settings.setProperty("zookeeper.dataDir", folder.toString());
        ServerConfig config = ConfigLoader.load(new String[0], settings).config();
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(config));
        files.begin();
        files.store(AcceptorState.first(1, Voters.of(Set.of(1)), 4, 4L << 32).deciding(new StateId(4, 4L << 32, 0, 7)));
        new Fence(ZooKeeperFolders.of(files.data())).raise();
        Files.writeString(acceptedEpoch(), "4");
        return config;
    }

    private Path acceptedEpoch() {
        return folder.resolve("version-2/acceptedEpoch");
    }

    private static String goBack(ServerConfig config) throws IOException {
        return goBack(config, false);
    }

    private static String goBack(ServerConfig config, boolean mayLeaveEmpty) throws IOException {
        FatalHandler fatal = (reason, cause) -> {
            throw new AssertionError(reason, cause);
        };
        return new MigrationRollback(
                        config,
                        new ZooKeeperProfile(
                                ZooKeeperUser.assumed(DataDirectory.of(config)),
                                "",
                                List.of(),
                                "",
                                RecordedOptions.NONE,
                                ZooKeeperProgram.UNKNOWN),
                        fatal)
                .run(mayLeaveEmpty);
    }

    @Test
    void goingBackPrefersALaterTermToALongerLog() {
        long overflowed = 8L << 32 | 5;

        assertThat(MigrationRollback.zxidFor(overflowed - 100, 3))
                .isGreaterThan(MigrationRollback.zxidFor(overflowed, 2));
        assertThat(MigrationRollback.zxidFor(overflowed, 2))
                .isGreaterThan(MigrationRollback.zxidFor(overflowed - 1, 2))
                .isGreaterThan(overflowed);
    }

    @Test
    void zooKeeperContinuesUnchangedBeforeTheFirstElection() throws Exception {
        ServerConfig config = decided();

        assertThat(goBack(config)).contains("continues with its own files");

        assertThat(folder.resolve("version-2").toFile().list()).containsExactly("acceptedEpoch");
        assertThat(acceptedEpoch()).hasContent("4");
        assertThat(goBack(config)).contains("no data here");
    }

    /** Otherwise that leader could go back later, win ZooKeeper's next election, and drop the writes since. */
    @Test
    void aVoteRaisesTheEpochAboveThatOfTheElectedLeader() throws Exception {
        ServerConfig config = decided();
        Path log = MembershipFactory.raft(
                        config, OptionalInt.empty(), DataDirectory.of(config).log(), new KeyFiles())
                .logDirectory();
        Files.writeString(Files.createDirectories(log).resolve("raft-meta"), "term=2\nvotedFor=2\n");

        goBack(config);

        assertThat(Long.parseLong(Files.readString(acceptedEpoch())))
                .isGreaterThan(MigrationRollback.zxidFor(5L << 32, 2) >>> 32);
    }

    /** The last server of Paddock may go on with elections after the others have gone back. */
    @Test
    void aServerInALaterTermAcceptsTheFirstLeaderOfTheOthers() {
        long epochOfLeader = MigrationRollback.acceptedEpochFor(5L << 32, 2) + 1;

        assertThat(MigrationRollback.acceptedEpochFor(5L << 32, 3)).isLessThan(epochOfLeader);
        assertThat(MigrationRollback.acceptedEpochFor(5L << 32, 1_000)).isLessThan(epochOfLeader);
    }

    @Test
    void aServerWhoseDataIsGoneKeepsZooKeeperFenced() throws Exception {
        ServerConfig config = decided();
        new TakeoverFiles(DataDirectory.of(config)).end();

        assertThatThrownBy(() -> goBack(config)).hasMessageContaining("--without-data");
        assertThatThrownBy(() -> goBack(config, true)).hasMessageContaining("would leave ZooKeeper empty");

        assertThat(new Fence(ZooKeeperFolders.of(DataDirectory.of(config))).isUp())
                .isTrue();
    }
}
