package io.paddock.server.migration.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.ZooKeeperVersion;
import io.paddock.server.migration.command.MigrationCheck.Finding;
import io.paddock.server.migration.command.MigrationCheck.Level;
import io.paddock.server.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparisons of {@code migrate check}, without a running ZooKeeper. In the tables, a blank separates lines. */
class SettingsComparisonTest {
    private static final String MEMBERS = "server.1=a:1:2 server.2=b:1:2 server.3=c:1:2";
    private static final String PEER_TLS =
            " sslQuorum=true ssl.quorum.keyStore.location=/k.jks ssl.quorum.trustStore.location=/t.jks";

    private final ConfigFixture fixture = new ConfigFixture().file("/d/myid", "1");

    @ParameterizedTest
    @CsvSource({
        "3.9.5,'',-Dzookeeper.sessionRequireClientSASLAuth=true,PREVENTS,zoo.cfg: sessionRequireClientSASLAuth=true",
        "3.9.5,'',-Djava.security.auth.login.config=/j,PREVENTS,-Djava.security.auth.login.config=/j",
        "3.9.5,'',-Dzookeeper.extendedTypesEnabled=true,PREVENTS,zoo.cfg: extendedTypesEnabled=true",
        "3.9.5,'',-Dzookeeper.authProvider.7=a.B,PREVENTS,-Dzookeeper.authProvider.7",
        "3.9.5,'',-Dzookeeper.serverCnxnFactory=a.B,PREVENTS,cannot use such a class",
        "3.9.5,'',-Dzookeeper.DigestAuthenticationProvider.superDigest=a:hush,PREVENTS,superDigest=VALUE",
        "3.9.5,'',-Djavax.net.ssl.trustStorePassword=hush,PREVENTS,trustStorePassword=VALUE",
        "3.9.5,'',-Dzookeeper.snapCount=5,OK,needs no -Dzookeeper.snapCount",
        "3.9.5,admin.serverPort=1,-Dzookeeper.admin.enableServer=false,PREVENTS,admin.enableServer=false",
        "3.9.5,jute.maxbuffer=8388608,'',CHANGES,may need -Djute.maxbuffer=8388608",
        "3.9.5,zookeeper.tickTime=3000,'',OK,only Paddock reads tickTime",
        "3.9.5,'','',CHANGES,zoo.cfg: admin.enableServer=true",
        "3.9.5,'','',CHANGES,missed while it was disconnected",
        "3.10.0,'','',CHANGES,zoo.cfg: znode.container.maxNeverUsedIntervalMs=300000",
        "3.9.6," + MEMBERS + PEER_TLS + ",'',CHANGES,admin.enableServer",
        "3.9.1,'','',CHANGES,exists needs",
        "3.9.5," + MEMBERS + PEER_TLS + ",'',CHANGES,FIPS mode",
        "3.8.4," + MEMBERS + PEER_TLS + " ssl.quorum.clientHostnameVerification=true,'',CHANGES,admin.enableServer",
        "3.8.4," + MEMBERS + PEER_TLS + " ssl.quorum.clientAuth=none,'',CHANGES,admin.enableServer",
        "3.9.5," + MEMBERS + PEER_TLS + " ssl.quorum.clientHostnameVerification=true,'',CHANGES,FIPS mode",
        "3.6.4,DigestAuthenticationProvider.digestAlg=SHA-256,'',PREVENTS,that release has no such setting",
        "3.6.4,enforceQuota=true,'',CHANGES,that release has no such setting",
        "3.4.14,'','',CHANGES,'mntr,ruok'",
        "3.4.14,4lw.commands.whitelist=*,'',CHANGES,exists needs",
        "3.4.6,'','',CHANGES,getACL needs"
    })
    void aDifferenceIsListedWithItsRemedy(String version, String lines, String option, Level level, String text)
            throws Exception {
        List<Finding> findings = compare(version, lines, List.of(option));

        assertThat(findings)
                .anyMatch(finding -> finding.level() == level && finding.text().contains(text));
        assertThat(findings.stream().anyMatch(finding -> finding.level() == Level.PREVENTS))
                .isEqualTo(level == Level.PREVENTS);
        assertThat(findings.toString()).doesNotContain("hush");
    }

    @Test
    void thePrintedLinesRemoveEveryDifference() throws Exception {
        List<String> options =
                List.of("-Djute.maxbuffer=0x400000", "-Dreadonlymode.enabled=true", "-Dzookeeper.skipACL=yes");
        List<String> lines = compare("3.9.7", "", options).stream()
                .map(finding -> finding.text().replaceFirst(".*add to zoo.cfg: ", ""))
                .toList();

        assertThat(lines).hasSize(5);
        assertThat(compare("3.9.7", String.join(" ", lines), options)).isEmpty();
    }

    private List<Finding> compare(String version, String lines, List<String> options)
            throws ConfigException, IOException {
        String text = lines.replace(' ', '\n');
        var source = new SettingsComparison.Source(
                "dataDir=/d\nclientPort=2181\n" + text,
                JavaCommand.parse(options, Map.of(), name -> "").properties(),
                ZooKeeperVersion.in(version).orElseThrow(),
                String::equals);
        return new SettingsComparison(fixture.parseMore(text).config(), source).run();
    }

    @ParameterizedTest
    @CsvSource({
        MEMBERS + ",OK",
        MEMBERS + " group.1=1:2:3 weight.1=10,PREVENTS",
        MEMBERS + " server.4=d:1:2:observer,CHANGES",
        MEMBERS + " server.4=d:1:2:participant,PREVENTS",
        "server.2=b:1:2 server.3=c:1:2,PREVENTS"
    })
    void theMembersOfAnotherVoterAreCompared(String theirs, Level level) throws ConfigException {
        var comparison = new MembershipComparison(
                fixture.parseMore(MEMBERS.replace(' ', '\n')).config());

        assertThat(comparison.compare(2, theirs.replace(' ', '\n')).level()).isEqualTo(level);
    }

    @ParameterizedTest
    @CsvSource({"4000000,max,OK", "500000,max,CHANGES", "4000000,1100000000,PREVENTS"})
    void theFreeMemoryOfMachineAndContainerCounts(long freeKib, String limit, Level level, @TempDir Path root)
            throws IOException {
        Files.writeString(
                Files.createDirectory(root.resolve("proc")).resolve("meminfo"), "MemAvailable:  " + freeKib + " kB\n");
        Path group = Files.createDirectories(root.resolve("sys/fs/cgroup"));
        Files.writeString(group.resolve("memory.max"), limit);
        Files.writeString(group.resolve("memory.current"), "1000000000");

        assertThat(new FreeMemory(root).compareWith(1 << 30).level()).isEqualTo(level);
    }

    @ParameterizedTest
    @CsvSource({"0::/a/b, a/b/memory.max", "0::/a/b, a/memory.max", "4:memory:/a/b, memory/a/memory.limit_in_bytes"})
    void theLimitOfAUnitOrItsSliceCounts(String membership, String file, @TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"), membership);
        Files.writeString(root.resolve("proc/meminfo"), "MemAvailable: 4000000 kB");
        Path limit = root.resolve("sys/fs/cgroup").resolve(file);
        Files.createDirectories(limit.getParent());
        Files.writeString(limit, "100000000");

        assertThat(new FreeMemory(root).compareWith(1 << 30).level()).isEqualTo(Level.PREVENTS);
    }
}
