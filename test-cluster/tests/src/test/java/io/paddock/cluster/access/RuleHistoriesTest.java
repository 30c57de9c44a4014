package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.Operator;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.command.EnsembleFormat;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Draws a history of three servers: an upgrade from the previous release, changes of tenants and files, outdated and missing
 * files, wiped servers, new leaders and restores. It ends on new servers without a file. After each step, every password that
 * has ever existed tries every secret at every server, and must get exactly what the acknowledged rules grant. A new session
 * gets no delay for that.
 */
final class RuleHistoriesTest {
    private static final int STEPS = 24;
    private static final int TIMEOUT_MS = 40_000;
    private static final List<String> TENANTS = List.of("ann", "bob", "eve");
    private static final String GUEST = "guest";

    private final long seed = Long.getLong("paddock.seed", 1);
    private final Random random = new Random(seed);
    private final List<String> history = new ArrayList<>();

    /** All logins that have ever existed, and those of each user that are valid, the newest last. */
    private final List<String> logins = new ArrayList<>(List.of("stranger:guess"));

    private final Map<String, List<String>> valid = new TreeMap<>();
    private final Set<String> secrets = new TreeSet<>();
    private final List<String> files = new ArrayList<>();
    private final Map<Path, Set<String>> backups = new LinkedHashMap<>();

    @TempDir
    private Path directory;

    private LocalEnsemble ensemble;

    private interface Step {
        void run() throws Exception;
    }

    private static EnsembleSettings settings() {
        return EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig("maxClientCnxns", "0")
                .withConfig("DigestAuthenticationProvider.superDigest", idOf("super:password"));
    }

    private static String idOf(String login) {
        return DigestIds.idOf(login, DigestIds.DEFAULT_ALGORITHM);
    }

    @Test
    void nobodyEverReadsWhatTheAcknowledgedRulesDeny() throws Exception {
        try (LocalEnsemble first = LocalEnsemble.prepare(settings())) {
            ensemble = first;
            upgrade();
            List<Step> kinds = List.of(
                    this::changeTenant,
                    this::changeTenant,
                    this::changeTenant,
                    this::changeTenant,
                    this::changeFiles,
                    this::outdateOneFile,
                    this::replaceServer,
                    this::moveLeader,
                    this::save,
                    this::restore);
            List<Step> steps = new ArrayList<>();
            while (steps.size() < STEPS) {
                List<Step> round = new ArrayList<>(kinds);
                Collections.shuffle(round, random);
                steps.addAll(round);
            }
            for (Step step : steps.subList(0, STEPS)) {
                step.run();
                probe();
            }
            save();
        }
        try (LocalEnsemble second = LocalEnsemble.start(settings())) {
            ensemble = second;
            soon().await(
                            "the newest format",
                            () -> shell("get", "/zookeeper/paddock").contains("format=" + EnsembleFormat.CURRENT));
            history.add("new servers");
            shell("snapshot", "restore", List.copyOf(backups.keySet()).getLast().toString(), "--yes");
            probe();
        }
    }

    private String shell(String... words) {
        return new EmbeddedShell(ensemble.connectString(), "super:password").run(words);
    }

    private ServerProcess anyServer() {
        return ensemble.server(1 + random.nextInt(3));
    }

    private Path fileOf(ServerProcess server) {
        return directory.resolve("rules" + server.id());
    }

    private String settingOf(ServerProcess server) {
        return "\npaddock.accessRules=" + fileOf(server) + "\n";
    }

    private String newLogin(String user) {
        logins.add(user + ":password" + logins.size());
        return logins.getLast();
    }

    private void newFile() {
        String login = newLogin(GUEST);
        valid.put(GUEST, new ArrayList<>(List.of(login)));
        files.add("digest:" + idOf(login) + " /guest r\n");
    }

    private void upgrade() throws Exception {
        newFile();
        for (ServerProcess server : ensemble.servers()) {
            Files.writeString(fileOf(server), files.getLast());
            Files.writeString(server.config(), settingOf(server), StandardOpenOption.APPEND);
            server.install(Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS)));
            server.start();
        }
        ensemble.awaitServing();
        shell("-c", "create /guest; create /guest/open secret");
        secrets.add("/guest/open");
        for (ServerProcess server : ensemble.servers()) {
            probe();
            history.add("upgrade " + server);
            server.stop();
            server.install(Optional.empty());
            server.start();
            ensemble.awaitServing();
        }
        assertThat(new EmbeddedShell(ensemble.connectString(), "super:password")
                        .run(status -> status != 0, "tenant", "add", "ann"))
                .contains("upgrade finalize");
        assertThat(new EmbeddedShell(ensemble.server(1).connectString(), "stranger:password").run("upgrade"))
                .contains("cannot be found")
                .doesNotContain("All servers");
        assertThat(new EmbeddedShell(ensemble.connectString(), "super:password").run("upgrade"))
                .contains("All servers support");
        shell("upgrade", "finalize");
        awaitFile();
    }

    /** The ensemble has acknowledged a file when it has stored its rules. */
    private void awaitFile() throws Exception {
        String hash = idOf(valid.get(GUEST).getLast());
        soon().await("the stored file", () -> {
            EmbeddedShell reader = new EmbeddedShell(ensemble.connectString(), "super:password");
            return reader.run(status -> true, "get", "/zookeeper/paddock/rules/file")
                    .lines()
                    .filter(line -> line.startsWith("part="))
                    .anyMatch(line -> reader.run(status -> true, "get", "/zookeeper/paddock/rules/" + line.substring(5))
                            .contains(hash));
        });
    }

    private void changeTenant() throws Exception {
        String name = TENANTS.get(random.nextInt(TENANTS.size()));
        List<String> own = valid.computeIfAbsent(name, first -> new ArrayList<>());
        if (own.isEmpty()) {
            tenantWithPassword("add", name, "--now");
            String acl = "digest:" + idOf(own.getLast()) + ":r";
            shell(
                    "-c",
                    "put /" + name + "/open secret; create /" + name + "/closed" + logins.size() + " secret " + acl);
            secrets.addAll(List.of("/" + name + "/open", "/" + name + "/closed" + logins.size()));
        } else if (random.nextInt(4) == 0) {
            tenant("remove", name, "--yes");
            own.clear();
        } else if (random.nextInt(3) == 0) {
            own.clear();
            tenantWithPassword("rotate", name, "--now");
        } else if (own.size() == 2) {
            tenant("rotate", name, "--finish", "--now");
            own.removeFirst();
        } else {
            tenantWithPassword("rotate", name);
        }
    }

    private void tenantWithPassword(String action, String name, String... options) throws IOException {
        String login = newLogin(name);
        Path password = Files.writeString(directory.resolve("password"), login.substring(name.length() + 1));
        tenant(Stream.concat(Stream.of(action, name, "--password", "@" + password), Stream.of(options))
                .toArray(String[]::new));
        valid.get(name).add(login);
    }

    private void tenant(String... words) {
        history.add(String.join(" ", words));
        shell(Stream.concat(Stream.of("tenant"), Stream.of(words)).toArray(String[]::new));
    }

    /** The file also names the passwords that tenants have lost, as one does that nobody cleans up. */
    private void changeFiles() throws Exception {
        history.add("new files");
        newFile();
        String stale = logins.stream()
                .filter(login -> TENANTS.contains(userOf(login)))
                .map(login -> "digest:" + idOf(login) + " /" + userOf(login) + " r\n")
                .collect(Collectors.joining());
        for (ServerProcess server : ensemble.servers()) {
            Files.writeString(fileOf(server), files.getLast() + stale);
        }
        awaitFile();
    }

    /** Only server 1 lags or lacks its file, so that the two others are a majority. */
    private void outdateOneFile() throws Exception {
        history.add("an outdated file");
        ServerProcess server = ensemble.server(1);
        Files.writeString(fileOf(server), files.getFirst() + "world:anyone / r\n");
        server.stop();
        server.start();
        ensemble.awaitServing();
    }

    private void replaceServer() throws Exception {
        ServerProcess server = anyServer();
        history.add("wipe " + server);
        server.stop();
        server.wipe();
        if (server.id() == 1) {
            Files.writeString(server.config(), Files.readString(server.config()).replace(settingOf(server), "\n"));
        }
        server.start();
        ensemble.awaitServing();
        soon().await(
                        "a full ensemble",
                        () -> new EmbeddedShell(ensemble.connectString(), "super:password")
                                .run(status -> true, "get", "/zookeeper/paddock/health")
                                .contains("spareServers=1"));
    }

    private void moveLeader() throws Exception {
        ServerProcess server = anyServer();
        history.add("leader " + server);
        Operator.makeLeader(ensemble, server.id());
    }

    private void save() {
        history.add("save");
        Path file = directory.resolve("backup" + backups.size());
        shell("snapshot", "save", file.toString());
        backups.put(file, Set.copyOf(secrets));
    }

    /** Only the secrets go back in time. */
    private void restore() {
        if (backups.isEmpty()) {
            save();
        }
        Path file = List.copyOf(backups.keySet()).get(random.nextInt(backups.size()));
        history.add("restore " + file.getFileName());
        shell("snapshot", "restore", file.toString(), "--yes");
        secrets.clear();
        secrets.addAll(backups.get(file));
    }

    private static String userOf(String login) {
        return login.substring(0, login.indexOf(':'));
    }

    private void probe() throws Exception {
        List<String> faults = new ArrayList<>();
        for (ServerProcess server : ensemble.servers()) {
            server.awaitServing(soon());
            for (String login : logins) {
                try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
                    client.call(Requests.authenticate(login), soon());
                    boolean isValid =
                            valid.getOrDefault(userOf(login), List.of()).contains(login);
                    for (String secret : secrets) {
                        Code expected = isValid && secret.startsWith("/" + userOf(login) + "/") ? Code.OK : Code.NOAUTH;
                        Code found = Code.get(
                                client.call(Requests.getData(1, secret), soon()).error());
                        if (found != expected) {
                            faults.add(login + " gets " + found + " for " + secret + " at " + server);
                        }
                    }
                    client.call(Requests.closeSession(2), soon());
                }
            }
        }
        assertThat(faults).as("seed %d after %s", seed, history).isEmpty();
    }
}
