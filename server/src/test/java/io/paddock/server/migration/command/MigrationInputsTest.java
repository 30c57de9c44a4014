package io.paddock.server.migration.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.EmptyStartGuard;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.ZooKeeperProgram;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperExport;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationInputsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "begin a, Unknown step",
        "check, Expected a step",
        "check a b, Expected one",
        "switch a --stop, --stop needs",
        "back --stop x a, Unknown option",
        "prepare --foreground=no a, Unknown option",
        "switch --stop=x --foreground a, exclude each other"
    })
    void wrongArgumentsAreNamed(String line, String message) {
        assertThatThrownBy(() -> MigrateArguments.parse(List.of(line.split(" "))))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "3.9.5, '', 2097150, -Djute.maxbuffer=",
        "3.4.14, '', 1049599, -Djute.maxbuffer=",
        "3.9.5, -Dzookeeper.jute.maxbuffer.extrasize=1, 1049599, -Djute.maxbuffer=",
        "'', -Djute.maxbuffer=0x400000, 4195328, -Djute.maxbuffer=",
        "3.9.5, -Xmx17m, 838541, -Xmx"
    })
    void goingBackNamesTheFlagThatOneMoreByteNeeds(String version, String flag, int bytes, String needed)
            throws IOException {
        ZooKeeperProfile profile = profile(version, flag);

        requireRoom(profile, new ZooKeeperExport.Size(1, bytes, "/a", bytes, ""));

        assertThatThrownBy(() -> requireRoom(profile, new ZooKeeperExport.Size(1, bytes + 1L, "/a", bytes + 1, "")))
                .hasMessageContaining("Add " + needed);
    }

    private static void requireRoom(ZooKeeperProfile profile, ZooKeeperExport.Size size) throws IOException {
        profile.requireBufferFor(size);
        profile.requireEstimatedHeap(size);
    }

    @Test
    void goingBackNeedsTheSameDirectoriesInZooKeepersOwnFile() throws Exception {
        Path file = Files.writeString(folder.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + folder.resolve("old"));
        ZooKeeperProfile profile = new ZooKeeperProfile(
                ZooKeeperUser.parse("0"),
                "",
                List.of(),
                file.toString(),
                RecordedOptions.NONE,
                ZooKeeperProgram.UNKNOWN);

        profile.requireSameLayout(config("old", 2181));

        assertThatThrownBy(() -> profile.requireSameLayout(config("moved", 2181)))
                .hasMessageContaining("correct that file");
    }

    @Test
    void onlyADefaultDirectoryIsKeptOffTheMigratedPort() throws Exception {
        EmptyStartGuard guard = new EmptyStartGuard(folder);
        Path files = Files.createDirectories(folder.resolve("old/version-2"));
        guard.note(config("old", 2181), folder.resolve("zoo.cfg"));

        assertThatThrownBy(() -> guard.check(config("var/lib/paddock", 2181)))
                .hasMessageContaining("Use " + folder.resolve("zoo.cfg"));
        guard.check(config("var/lib/paddock", 2182));
        guard.check(config("chosen", 2181));
        Files.delete(files);
        guard.check(config("var/lib/paddock", 2181));
    }

    @Test
    void aStandaloneServerDoesNotStartEmptyBehindTheFence() throws Exception {
        ServerConfig config = config("old", 2181);
        new Fence(ZooKeeperFolders.of(DataDirectory.of(config))).raise();

        assertThatThrownBy(() -> new EmptyStartGuard(folder).check(config))
                .hasMessageContaining("its own files are missing");
    }

    @Test
    void theFirstRestartMustStillRequireAuthentication() throws Exception {
        ServerConfig open = config("", 2181);
        Properties flags = new Properties();
        flags.setProperty("zookeeper.enforce.auth.enabled", "true");
        flags.setProperty("zookeeper.enforce.auth.schemes", "digest");
        ServerConfig closed = ConfigLoader.load(
                        new String[] {folder.resolve("paddock.cfg").toString()}, flags)
                .config();
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(open));

        files.noteAuthentication(closed);
        files.begin();
        files.requireSameAuthentication(closed);
        files.forgetAuthentication();
        files.end();

        assertThatThrownBy(() -> files.requireSameAuthentication(open)).hasMessageContaining("same Java options");
        files.requireSameAuthentication(closed);
        files.forgetAuthentication();
        files.requireSameAuthentication(open);
    }

    @Test
    void filesOfAnEarlierStartDoNotAdmitTheServiceToTheMigratedPort() throws Exception {
        EmptyStartGuard guard = new EmptyStartGuard(folder);
        ServerConfig packaged = config("var/lib/paddock", 2181);
        Path log = Files.createDirectories(DataDirectory.of(packaged).log());
        Files.createFile(log.resolveSibling("identity"));
        Path files = Files.createDirectories(folder.resolve("old/version-2"));
        guard.note(config("old", 2181), folder.resolve("zoo.cfg"));
        guard.check(packaged);

        Path decision = Files.createFile(files.resolveSibling(TakeoverFiles.DECISION));

        assertThatThrownBy(() -> guard.check(packaged)).hasMessageContaining("belongs to the migrated data");
        Files.copy(decision, log.resolveSibling(TakeoverFiles.DECISION));
        guard.check(packaged);
    }

    @Test
    void theOptionsOfAStoppedZooKeeperStillPreventWeakerAccessControl() throws Exception {
        ServerConfig open = config("", 2181);
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(open));
        RecordedOptions options = RecordedOptions.of(Map.of(
                "zookeeper.enforce.auth.enabled", "true",
                "zookeeper.enforce.auth.schemes", "digest",
                "zookeeper.SASLAuthenticationProvider.superPassword", "sesame",
                "agent.token", "sesame"));

        new ZooKeeperProfile(ZooKeeperUser.parse("0"), "3.9.5", List.of(), "", options, ZooKeeperProgram.UNKNOWN)
                .store(files);

        assertThat(files.profile()).content().doesNotContain("sesame");
        assertThat(obstacles(open))
                .anyMatch(text -> text.contains("enforce.auth.enabled"))
                .anyMatch(text -> text.contains("superPassword"));
        Properties flags = new Properties();
        flags.putAll(options.values());
        flags.setProperty("zookeeper.SASLAuthenticationProvider.superPassword", "sesame");
        assertThat(obstacles(ConfigLoader.load(new String[] {open.effective().file()}, flags)
                        .config()))
                .isEmpty();
    }

    private static List<String> obstacles(ServerConfig config) throws IOException {
        return new BehaviourCheck(config)
                .ofStopped().stream()
                        .filter(finding -> finding.level() == MigrationCheck.Level.PREVENTS)
                        .map(MigrationCheck.Finding::text)
                        .toList();
    }

    @Test
    void prepareCancelsTheRequestOfAKilledSwitchEvenIfItsCheckFails() throws Exception {
        ServerConfig config = config("", 2181);
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(config));
        files.begin();
        files.signal(files.switchRequest());
        List<String> printed = new ArrayList<>();
        MigrateArguments arguments =
                MigrateArguments.parse(List.of("prepare", config.effective().file()));

        assertThatThrownBy(new MigrationSteps(arguments, config, () -> false, printed::add)::prepare)
                .isInstanceOf(MigrationSteps.Failure.class);

        assertThat(files.switchRequest()).doesNotExist();
        assertThat(printed).singleElement().asString().startsWith("Cancelled the cutover");
    }

    @Test
    void goingBackWithTtlZnodesNeedsASettingThatZooKeeperReads() throws Exception {
        ServerConfig config = config("", 2181);
        Path file = Files.writeString(folder.resolve("paddock.cfg"), "zookeeper.extendedTypesEnabled=true");

        assertThatThrownBy(() -> profile("3.9.5", "").requireTtl("/a", config))
                .hasMessageContaining("would delete TTL znodes such as /a");
        profile("3.9.5", "-Dzookeeper.extendedTypesEnabled=true").requireTtl("/a", config);
        profile("3.4.14", "").requireTtl("/a", config);
        Files.writeString(file, "extendedTypesEnabled=true");
        profile("3.9.5", "").requireTtl("/a", config);
    }

    private static ZooKeeperProfile profile(String version, String flag) {
        return new ZooKeeperProfile(
                ZooKeeperUser.parse("0"), version, List.of(flag), "", RecordedOptions.NONE, ZooKeeperProgram.UNKNOWN);
    }

    private ServerConfig config(String dataDir, int port) throws Exception {
        Path file = Files.writeString(
                folder.resolve("paddock.cfg"), "clientPort=" + port + "\ndataDir=" + folder.resolve(dataDir));
        return ConfigLoader.load(new String[] {file.toString()}, new Properties())
                .config();
    }
}
