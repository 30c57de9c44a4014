package io.paddock.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with the files that release 0.7.0 leaves after a cutover. */
class RetirementTest {
    @TempDir
    private Path root;

    private ServerConfig config;
    private TakeoverFiles files;

    @BeforeEach
    void migrate() throws Exception {
        config = new ConfigFixture().parseMore("dataDir=" + root).config();
        files = new TakeoverFiles(DataDirectory.of(config));
        new Fence(ZooKeeperFolders.of(files.data())).raise();
        Files.writeString(root.resolve("version-2/log.1"), "writes");
    }

    private void serve() {
        Retirement retirement = new Retirement(config);
        retirement.served();
        retirement.run();
    }

    @Test
    void theFilesStayUntilTheServerHasServed() throws Exception {
        Retirement retirement = new Retirement(config);
        retirement.run();
        assertThat(root.resolve("version-2/log.1")).exists();

        retirement.served();
        retirement.run();

        assertThat(root.resolve("version-2")).doesNotExist();
        assertThat(root.resolve("zookeeper-retired/1/old-log.1")).hasContent("writes");
        assertThat(new Fence(ZooKeeperFolders.of(files.data())).isUp()).isTrue();
    }

    @Test
    void theNextProcessCompletesAnInterruptedMove() throws Exception {
        serve();
        Files.move(root.resolve("zookeeper-retired/1/old-log.1"), root.resolve("zookeeper-retired/1/log.1"));

        serve();

        assertThat(root.resolve("zookeeper-retired/1/old-log.1")).hasContent("writes");
    }

    @Test
    void aZooKeeperThatCouldStartEmptyKeepsItsFenceUntilItIsDisabled() throws Exception {
        Files.writeString(files.profile(), "version=3.5.10\n");
        Retirement retirement = new Retirement(config);
        retirement.served();
        retirement.run();
        assertThat(root.resolve("version-2").resolve(DataDirectory.ZOOKEEPER_FENCE))
                .exists();

        files.noteDisabledZooKeeper();
        retirement.run();

        assertThat(root.resolve("version-2")).doesNotExist();
    }
}
