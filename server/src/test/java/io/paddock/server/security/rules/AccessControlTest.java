package io.paddock.server.security.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.security.auth.AccessPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AccessControlTest {
    private static final List<Identity> ANN = List.of(new Identity("ip", "10.0.0.7"), new Identity("sasl", "ann"));
    private static final List<String> PATHS = List.of("/", "/a", "/a/a", "/a/a/a", "/a/b", "/ab", "/a-", "/a-/b", "/b");
    private static final List<String> RULED = Stream.concat(PATHS.stream(), Stream.of("/a*", "/a/a*", "/a-*", "/c*"))
            .toList();
    private static final List<String> GRANTEES = List.of(
            "world:anyone",
            "sasl:ann",
            "sasl:bob",
            "sasl:all",
            "x509:CN=ann",
            "ip:10.0.0.7",
            "ip:10.0.0.6/31",
            "ip:10.0.1.0/23",
            "ip:0.0.0.0/0",
            "ip:fe80::/10",
            "ip:::1");
    private static final List<String> CLIENTS = List.of(
            "sasl:ann",
            "sasl:super",
            "sasl-any:all",
            "x509:CN=ann",
            "digest:ann",
            "ip:10.0.0.7",
            "ip:10.0.0.6",
            "ip:10.0.2.1",
            "ip:fe80:0:0:0:0:0:0:1",
            "ip:0:0:0:0:0:0:0:1");

    @TempDir
    private Path directory;

    private AccessControl open(String rules) throws IOException, ConfigException {
        write(rules);
        Properties settings = new Properties();
        settings.setProperty("paddock.accessRules", directory.resolve("rules").toString());
        return new AccessControl(ConfigLoader.load(new String[0], settings).config(), AccessPolicy::isSuper, () -> {});
    }

    /** The old file still exists when the new one is created, so their stamps differ. */
    private void write(String rules) throws IOException {
        Path next = Files.writeString(directory.resolve("next"), rules);
        Files.move(next, directory.resolve("rules"), StandardCopyOption.REPLACE_EXISTING);
    }

    private static Identity identity(String text) {
        String[] parts = text.split(":", 2);
        return new Identity(parts[0], parts[1]);
    }

    @Test
    void randomRulesGrantWhatAnAclOfTheRulesAboveAPathWould() throws Exception {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            List<Rule> rules = new ArrayList<>();
            for (int line = 1 + random.nextInt(6); line > 0; line--) {
                rules.add(new Rule(line, identity(any(GRANTEES, random)), any(RULED, random), 1 + random.nextInt(31)));
            }
            AccessControl control = open(rules.stream()
                    .map(rule -> rule.name() + " " + rule.path() + " " + Permission.letters(rule.permissions()))
                    .collect(Collectors.joining("\n")));
            List<Identity> client = List.of(identity(any(CLIENTS, random)), identity(any(CLIENTS, random)));
            List<Rule> own =
                    rules.stream().filter(rule -> granted(rule, client) != 0).toList();

            ClientAccess access = control.of(client);

            assertThat(access.isStranger()).as("seed %d: %s", seed, client).isEqualTo(own.isEmpty());
            assertThat(control.current().rules().applyingTo(client)).hasSameSizeAs(own);
            for (String path : PATHS) {
                assertThat(access.grantedOn(path))
                        .as("seed %d: %s on %s", seed, client, path)
                        .isEqualTo(own.stream()
                                .filter(rule -> covers(rule.path(), path))
                                .mapToInt(Rule::permissions)
                                .reduce(0, (one, other) -> one | other));
                assertThat(access.leadsToGrant(path))
                        .as("seed %d: %s meets %s", seed, client, path)
                        .isEqualTo(own.stream()
                                .anyMatch(rule -> covers(path, rule.path()) || isSibling(rule.path(), path)));
            }
        }
    }

    private static String any(List<String> texts, Random random) {
        return texts.get(random.nextInt(texts.size()));
    }

    private static int granted(Rule rule, List<Identity> client) {
        AclEntry entry = new AclEntry(
                rule.permissions(), rule.identity().scheme(), rule.identity().id());
        return AccessCheck.granted(new Acl(List.of(entry)), client);
    }

    private static boolean covers(String root, String path) {
        return root.endsWith("*")
                ? path.startsWith(root.replace("*", ""))
                : root.equals("/") || (path + "/").startsWith(root + "/");
    }

    private static boolean isSibling(String root, String path) {
        return root.endsWith("*") && path.matches(root.replace("*", "[^/]*"));
    }

    @Test
    void onlyASuperUserIsUnrestricted() throws Exception {
        AccessControl control = open("sasl:ann /a r");

        assertThat(control.of(List.of(new Identity("super", ""))).isUnrestricted())
                .isTrue();
        assertThat(control.of(List.of(AccessPolicy.UNCHECKED)).isStranger()).isTrue();
    }

    @Test
    void aTenantReadsTheConfigurationAndOnlyItsOwnQuota() throws Exception {
        ClientAccess access = open("sasl:ann /a/b r").of(ANN);

        assertThat(List.of("/zookeeper/config", "/zookeeper/quota/a/b/zookeeper_limits"))
                .allMatch(path -> access.grantedOn(path) == Permission.READ);
        assertThat(List.of(
                        "/zookeeper",
                        "/zookeeper/quota/a",
                        "/zookeeper/quota/a/zookeeper_limits",
                        "/zookeeper/restore"))
                .allMatch(path -> access.grantedOn(path) == 0);
    }

    @Test
    void aChangeCountsOnlyWhenTheFileHasStoppedChanging() throws Exception {
        AccessControl control = open("sasl:ann /a r");

        write("sasl:bob /b r\n");
        boolean isPartLoaded = follows(control);
        write("sasl:bob /b r\nsasl:ann /a rw\n");

        assertThat(List.of(isPartLoaded, follows(control), follows(control), follows(control)))
                .containsExactly(false, false, true, false);
        assertThat(control.of(ANN).grantedOn("/a")).isEqualTo(Permission.READ | Permission.WRITE);
    }

    @Test
    void aFaultyOrMissingFileStopsAStartAndLeavesARunningServerItsRules() throws Exception {
        AccessControl control = open("sasl:ann /a r");

        assertThatIOException()
                .isThrownBy(() -> open("sasl:bob /b r\nsasl:ann"))
                .withMessageContaining("rules:2: ");
        loadsSettledFile(control);
        assertThat(control.faultyLine()).hasValue(2);
        Files.delete(directory.resolve("rules"));
        assertThat(loadsSettledFile(control)).isFalse();
        assertThat(control.faultyLine()).hasValue(0);
        assertThat(control.of(ANN).grantedOn("/a")).isEqualTo(Permission.READ);

        write("sasl:ann /a r");
        loadsSettledFile(control);
        assertThat(control.faultyLine()).isEmpty();
    }

    private static boolean loadsSettledFile(AccessControl control) {
        assertThat(follows(control)).isFalse();
        return follows(control);
    }

    /** Returns whether other rules have come into force. */
    private static boolean follows(AccessControl control) {
        AccessControl.Version before = control.current();
        control.follow(() -> 7);
        return !control.current().equals(before);
    }

    @Test
    void aRuleThatIsTakenOutEndsDespiteATypoElsewhereOrAnUnchangedTimeStamp() throws Exception {
        AccessControl control = open("sasl:ann /a r\nsasl:bob /b r\nsasl:eve /e r\n");
        Path file = directory.resolve("rules");
        FileTime time = Files.getLastModifiedTime(file);

        Files.writeString(file, "#asl:ann /a r\nsasl:bob /b x\nsasl:eve /e r\n");
        Files.setLastModifiedTime(file, time);

        assertThat(loadsSettledFile(control)).isTrue();
        assertThat(control.current().rules().all()).map(Rule::name).containsExactly("sasl:eve", "sasl:bob");
        assertThat(control.faultyLine()).hasValue(2);
    }

    @Test
    void theFileOfOneServerOpensNothingOnceACommandHasSetTheMode() throws Exception {
        write("world:anyone / cdrwa");
        AccessControl control = openWith(ensemble() + "paddock.privatePeerNetwork=true\n");

        control.use(new RuleBook(Optional.of(RuleMode.ENFORCE), Optional.empty(), new TreeMap<>()), true, 1);

        assertThat(control.of(ANN).isStranger()).isTrue();
    }

    @Test
    void aFaultyLineKeepsOnlyItsOwnIdentity() throws Exception {
        String pasted = "digest:" + DigestIds.idOf("bob:kept", DigestIds.DEFAULT_ALGORITHM);
        String leaked = "digest:" + DigestIds.idOf("eve:leaked", DigestIds.DEFAULT_ALGORITHM);
        AccessControl control = open(String.join(
                " /kafka r\n",
                "sasl:kafka",
                "sasl:mirror",
                "ip:10.0.0.1",
                "x509:CN=gone",
                "\"x509:CN=Ann Lee,O=x\"",
                pasted,
                leaked,
                ""));
        write(String.join(
                "\n",
                "sasl:valid /a r",
                "sals:mirror /kafka r",
                "ip:10.0.0.12 /a x",
                "x509:O=x, CN=Ann Lee /kafka r",
                pasted.substring(0, pasted.length() - 3) + " /kafka r",
                "digest:eve:other /kafka r"));

        loadsSettledFile(control);

        assertThat(control.current().rules().all())
                .map(Rule::name)
                .containsExactly("sasl:valid", "sasl:mirror", "x509:CN=Ann Lee,O=x", "digest:bob");
    }

    @Test
    void aSubjectCountsInTheOrderOfOpenSslToo() throws Exception {
        AccessControl control = open("x509:O=Lee\\,Ltd,CN=ann /a r");

        assertThat(control.of(List.of(identity("x509:CN=ann,O=Lee\\,Ltd"))).reads("/a"))
                .isTrue();
        assertThat(control.of(List.of(identity("x509:CN=ann"))).isStranger()).isTrue();
    }

    @Test
    void onlyAGrantThatIsNewHidesEarlierChanges() throws Exception {
        AccessControl control = open("sasl:ann /a r");

        write("sasl:ann /b r\nsasl:ann /a rw\n");
        loadsSettledFile(control);

        assertThat(Stream.of("/a/x", "/b/x").map(control.of(ANN)::readsSinceZxid))
                .containsExactly(0L, 7L);
    }

    @Test
    void rulesAreEnforcedOnlyIfStrangersCannotConnectAsServers() throws Exception {
        write("sasl:ann /a r");
        String ensemble = ensemble();

        assertThatIOException()
                .isThrownBy(() -> openWith(ensemble))
                .withMessageContaining("paddock.privatePeerNetwork=true");
        assertThat(openWith(ensemble + "paddock.privatePeerNetwork=true\n").isOn())
                .isTrue();

        write("mode trial\nsasl:ann /a r");
        AccessControl control = openWith(ensemble);
        write("sasl:ann /a r");
        loadsSettledFile(control);
        assertThat(control.current().rules().mode()).isEqualTo(RuleMode.TRIAL);
        assertThat(control.faultyLine()).hasValue(0);
    }

    private String ensemble() throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        return "dataDir=" + directory + "\nclientPort=2181\ninitLimit=5\nsyncLimit=2\npaddock.accessRules="
                + directory.resolve("rules")
                + "\nserver.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888\nserver.3=10.0.0.3:2888:3888\n";
    }

    private AccessControl openWith(String settings) throws IOException, ConfigException {
        String[] file = {
            Files.writeString(directory.resolve("zoo.cfg"), settings).toString()
        };
        return new AccessControl(ConfigLoader.load(file, new Properties()).config(), AccessPolicy::isSuper, () -> {});
    }

    @Test
    void trialModePermitsEverythingAndReportsItBelowTheKnownSubtrees() throws Exception {
        AccessControl control = open("mode trial\nsasl:bob /tenants/bob r");
        ClientAccess access = control.of(ANN);

        assertThat(List.of(
                        access.permits(Permission.READ, "/tenants/ann/a/b"),
                        access.permits(Permission.WRITE, "/tenants/ann/c\t"),
                        access.permits(Permission.DELETE, "/other/a"),
                        access.permitsStatOf("/")))
                .containsOnly(true);

        assertThat(control.current().denials().all())
                .containsExactlyInAnyOrder(
                        new Denial("sasl:ann", "/tenants/ann", 3, 2, "10.0.0.7", "/tenants/ann/c\\t"),
                        new Denial("sasl:ann", "/other/a", Permission.DELETE, 1, "10.0.0.7", "/other/a"),
                        new Denial("sasl:ann", "", 0, 1, "10.0.0.7", ""));
    }

    @Test
    void aRowNamesTheSmallestSubtreeThatItsClientNeeds() throws Exception {
        AccessControl control = open("mode trial");
        ClientAccess access = control.of(ANN);

        access.permitsStatOf("/tenants");
        access.permits(Permission.CREATE, "/tenants/ann/a");
        access.permits(Permission.WRITE, "/tenants/ann/b");
        access.permitsStatOf("/tenants");
        access.permits(Permission.CREATE, "/probe-" + new UUID(1, 2));
        access.permits(Permission.CREATE, "/probe-" + new UUID(3, 4));

        assertThat(control.current().denials().all())
                .map(row -> row.subtree() + " " + Permission.letters(row.permissions()) + " " + row.count())
                .containsExactly("/tenants/ann cw 4", "/pro* c 2");
    }

    @Test
    void aRowDistinguishesAWrongPasswordFromAMissingRule() throws Exception {
        AccessControl control = open("digest:" + DigestIds.idOf("ann:right", DigestIds.DEFAULT_ALGORITHM) + " /a r");

        control.of(List.of(new Identity("digest", "ann:wrong"))).permits(Permission.READ, "/a");

        assertThat(control.current().denials().all())
                .map(Denial::client)
                .containsExactly("digest:ann (wrong password)");
    }

    @Test
    void madeUpNamesDoNotGrowTheReportWithoutBounds() throws Exception {
        AccessControl control = open("sasl:ann /a r");

        for (int i = 0; i < 3 * Denials.ROWS_MAX; i++) {
            control.of(List.of(new Identity("digest", i + "x".repeat(1000) + ":hash")))
                    .permits(Permission.READ, "/" + "y".repeat(1000));
        }

        assertThat(control.current().denials().all())
                .hasSize(Denials.ROWS_MAX)
                .allMatch(row -> row.toString().length() < 600);
        assertThat(control.current().denials().forgotten()).isEqualTo(2 * Denials.ROWS_MAX);
    }
}
