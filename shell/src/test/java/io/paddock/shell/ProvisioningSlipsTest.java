package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.provision.tree.ZnodePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Draws provisioning commands with slips, on a tree with two owners and a stranger's znodes. None has {@code --adopt}
 * or {@code --force}, so none may change the znodes of others or anything outside its target, or print a secret.
 */
@OnAServer
@Tag("long")
class ProvisioningSlipsTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int COMMANDS = 200;
    private static final String SECRET = "hunter2";
    private static final String LOGIN = "ci:pw";

    /** The root of each source. The stranger was in {@code /shared} first. */
    private static final Map<String, String> ROOTS = Map.of("prod", "/apps/prod", "staging", "/shared");

    private static final List<String> THEIRS =
            List.of("/kafka", "/kafka/topics", "/shared/theirs", "/shared/theirs/x", "/apps/other");
    private static final List<String> WRONG_ROOTS =
            List.of("/apps/prod", "/shared", "/kafka", "/apps/", "/apps", "/", "", "/apps/prod/db", "/shared/theirs");

    private final Random random = new Random(SEED);
    private final List<String> files = new ArrayList<>(List.of("missing.json"));
    private String servers = "";
    private int applied;

    @TempDir
    private Path directory;

    /**
     * A drawn command.
     *
     * @param owner the source that it acts for, or an empty string
     * @param target the subtree that it names, or an empty string if it must not write
     */
    private record Command(String owner, String target, List<String> words) {
        /** A mirror also writes the data of the znode that it names. */
        boolean isMirror() {
            return words.get(0).equals("mirror");
        }
    }

    @Test
    void noSlipChangesTheZnodesOfOthersOrPrintsASecret(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        ZooKeeper client = server.client(servers);
        try {
            client.addAuthInfo("digest", LOGIN.getBytes(StandardCharsets.UTF_8));
            for (String path : Stream.concat(Stream.of("/apps", "/shared"), THEIRS.stream())
                    .toList()) {
                PlainTree.create(client, path, "theirs");
            }
            for (String owner : List.of("prod", "staging")) {
                List<String> words = List.of("apply", source(owner), "--root", ROOTS.get(owner), "-y", "--no-backup");
                assertThat(run(words, SECRET).printed()).contains("Applied");
            }
            for (int i = 0; i < COMMANDS; i++) {
                check(client, draw(i));
            }
        } finally {
            client.close();
        }
        assertThat(applied).as("commands that wrote").isGreaterThan(COMMANDS / 20);
    }

    @Test
    void aSlipInARoutineFailsAndChangesNothing(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        ZooKeeper client = server.client(servers);
        try {
            client.addAuthInfo("digest", RoutineSlips.LOGIN.getBytes(StandardCharsets.UTF_8));
            new RoutineSlips(SEED, directory, servers, client).run(3);
        } finally {
            client.close();
        }
    }

    @Test
    void aDeclaredSourceChangesNothingOutsideItsEnsembleAndRoot(ServerUnderTest.Server server) throws Exception {
        String chroot = server.addressOfEmptyTree().substring(server.address().length());
        try (ServerUnderTest.Server second = server.second();
                Relay tunnel = new Relay(server.address())) {
            new ShellUnderTest(Map.of()).run("-s", second.address(), "create", chroot);
            List<DeclaredSlips.Ensemble> ensembles = new ArrayList<>();
            try {
                for (String address : List.of(server.address(), second.address())) {
                    ZooKeeper client = server.client(address + chroot);
                    ensembles.add(new DeclaredSlips.Ensemble(address, client));
                    client.addAuthInfo("digest", DeclaredSlips.LOGIN.getBytes(StandardCharsets.UTF_8));
                }

                int written = new DeclaredSlips(SEED, directory, tunnel, ensembles, chroot).run(COMMANDS / 2);

                assertThat(written).as("commands that wrote").isGreaterThan(COMMANDS / 40);
            } finally {
                for (DeclaredSlips.Ensemble ensemble : ensembles) {
                    ensemble.client().close();
                }
            }
        }
    }

    private void check(ZooKeeper client, Command command) throws Exception {
        NavigableMap<String, String> before = PlainTree.read(client);

        Result result = run(command.words(), random.nextInt(6) == 0 ? "" : SECRET + random.nextInt(2));

        NavigableMap<String, String> after = PlainTree.read(client);
        String printed = result.printed();
        String story = "seed " + SEED + ": " + command.words() + "\n" + printed;
        if (result.status() != 0) {
            assertThat(after).as(story).isEqualTo(before);
        }
        applied += after.equals(before) ? 0 : 1;
        assertThat(printed).as(story).doesNotContain(SECRET, DigestAuthenticationProvider.generateDigest(LOGIN));
        Set<String> paths = new TreeSet<>(before.keySet());
        paths.addAll(after.keySet());
        paths.removeIf(path -> Objects.equals(before.get(path), after.get(path)));
        assertThat(paths)
                .as(story)
                .noneMatch(path -> THEIRS.contains(path) && !(command.isMirror() && path.equals(command.target())))
                .allMatch(path -> !command.target().isEmpty() && ZnodePaths.isWithin(command.target(), path))
                .allMatch(path -> !before.containsKey(path) || mayChange(command.owner(), path));
        after.forEach((path, znode) -> {
            if (path.endsWith("/password") || path.endsWith("/url")) {
                assertThat(znode).as(story).contains(SECRET);
            }
        });
        for (String file : files) {
            if (file.endsWith(".plan") && Files.exists(Path.of(file))) {
                assertThat(Files.readString(Path.of(file))).as(story).doesNotContain(SECRET, "aHVudGVy");
            }
        }
    }

    private static boolean mayChange(String owner, String path) {
        return ROOTS.entrySet().stream()
                .noneMatch(root -> !root.getKey().equals(owner)
                        && ZnodePaths.isWithin(root.getValue(), path)
                        && !ZnodePaths.isWithin("/shared/theirs", path));
    }

    private Command draw(int number) throws IOException {
        String owner = pick(List.of("prod", "staging"));
        String root = random.nextBoolean() ? ROOTS.get(owner) : pick(WRONG_ROOTS);
        boolean isForgotten = random.nextInt(8) == 0;
        String target = isForgotten ? "/" : root.replaceAll("(?<=.)/$", "");
        List<String> options = new ArrayList<>(isForgotten ? List.of() : List.of("--root", root));
        if (random.nextBoolean()) {
            options.addAll(pick(List.of(
                    List.of("--prune"),
                    List.of("--prune", "--prune"),
                    List.of("--prune", "--protect", "/shared/theirs"),
                    List.of("--prune", "--protect", "theirs"))));
        }
        String file = directory
                .resolve(number + " " + owner + " " + target.replace('/', '_'))
                .toString();
        return switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> {
                files.add(file + ".json");
                String source = random.nextInt(10) == 0 ? "" : source(owner);
                yield command(owner, target, options, "apply", source, "--yes", "--backup", file + ".json");
            }
            case 4 -> command(owner, "", options, "plan", source(owner), "--markdown");
            case 5 -> {
                files.add(file + ".plan");
                yield command(owner, "", options, "plan", source(owner), "--out", file + ".plan");
            }
            case 6, 7 -> withFile(files.get(Math.max(0, files.size() - 1 - random.nextInt(3))));
            case 8 -> {
                String to = pick(List.of("/kafka/.provisioned", "/apps/other/.provisioned"));
                yield command("", to, List.of(), "cp", "-f", ROOTS.get(owner) + "/.provisioned", to);
            }
            default -> {
                String from = pick(List.of("", "/apps/", "/missing", "/kafka/topics"));
                yield command(
                        "",
                        target,
                        List.of("--prune", "--yes", "--no-backup"),
                        "mirror",
                        from,
                        isForgotten ? "" : root);
            }
        };
    }

    /** Gives a saved plan or a rollback file to the right command or to the wrong one. */
    private Command withFile(String file) {
        String[] parts = Path.of(file).getFileName().toString().split("[ .]", -1);
        boolean isRight = random.nextInt(5) > 0;
        String name = file.endsWith(".plan") == isRight ? "apply" : "rollback";
        return parts.length < 4 || !isRight
                ? command("", "", List.of(), name, file, "--yes", "--no-backup")
                : command(parts[1], parts[2].replace('_', '/'), List.of(), name, file, "--yes", "--no-backup");
    }

    private static Command command(String owner, String target, List<String> options, String... words) {
        return new Command(
                owner, target, Stream.concat(Stream.of(words), options.stream()).toList());
    }

    /** Both sources have the same name. */
    private String source(String owner) throws IOException {
        Path file = Files.createDirectories(directory.resolve(owner)).resolve("config.yaml");
        return Files.writeString(file, String.format(Locale.ROOT, """
                    db:
                      $subtreeAcl: "auth::cdrwa"
                      password: {$secret: "env:PW"}
                      url: "postgres://app:${PW}@db"
                      empty: null
                    key%d: %s
                    """, random.nextInt(3), owner + random.nextInt(3)))
                .toString();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private record Result(int status, String printed) {}

    private Result run(List<String> words, String password) {
        ShellUnderTest shell = new ShellUnderTest(
                Map.of("PADDOCK_SERVERS", servers, "PADDOCK_AUTH", "digest:" + LOGIN, "PW", password));
        int status = shell.run(words.toArray(String[]::new)).code();
        return new Result(status, shell.transcript().text());
    }
}
