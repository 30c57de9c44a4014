package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.provision.tree.ZnodePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * Draws commands with slips for declared sources. Two ensembles take turns behind one address, and both have the same
 * chroot, root and keys. The user's options, variables, overlays and ways to name the files are random.
 */
final class DeclaredSlips {
    private static final String SECRET = "hunter2";
    static final String LOGIN = "ci:pw";
    private static final List<String> PROFILES = List.of("prod", "staging");
    private static final List<Target> TARGETS = List.of(
            new Target("prod", 0, "/shop"), new Target("staging", 1, "/shop"), new Target("canary", 0, "/canary"));

    private final long seed;
    private final Random random;
    private final Path directory;
    private final Relay tunnel;
    private final List<Ensemble> ensembles;
    private final String chroot;
    private final Map<Path, Target> files = new LinkedHashMap<>();
    private int applied;

    /** An ensemble with its own address, and a client with {@link #LOGIN} below the chroot. */
    record Ensemble(String address, ZooKeeper client) {}

    /** The declaration of an overlay. */
    private record Target(String name, int ensemble, String root) {}

    DeclaredSlips(long seed, Path directory, Relay tunnel, List<Ensemble> ensembles, String chroot) {
        this.seed = seed;
        this.random = new Random(seed);
        this.directory = directory;
        this.tunnel = tunnel;
        this.ensembles = ensembles;
        this.chroot = chroot;
    }

    /** Runs commands, checks each, and returns how many of them have written. */
    int run(int commands) throws Exception {
        StringBuilder profiles = new StringBuilder();
        for (int i = 0; i < ensembles.size(); i++) {
            ShellUnderTest shell = new ShellUnderTest(Map.of());
            shell.run("-s", ensembles.get(i).address() + chroot, "config", "--id");
            profiles.append("[" + PROFILES.get(i) + "]\nservers = " + tunnel.address() + chroot
                    + "\nauth = env:LOGIN\ncluster-id = " + shell.transcript().text());
            PlainTree.create(ensembles.get(i).client(), "/kafka", "theirs");
        }
        Files.writeString(directory.resolve("profiles"), profiles);
        for (int number = 0; number < commands; number++) {
            check(number);
        }
        return applied;
    }

    private void check(int number) throws Exception {
        Target target = pick(TARGETS);
        List<String> command;
        List<Path> saved = files.keySet().stream().filter(Files::exists).toList();
        if (!saved.isEmpty() && random.nextInt(3) == 0) {
            Path file = saved.get(Math.max(0, saved.size() - 1 - random.nextInt(2)));
            target = files.get(file);
            command =
                    List.of(file.toString().endsWith(".plan") ? "apply" : "rollback", typed(file), "-y", "--no-backup");
        } else {
            command = withSource(number, target);
        }
        tunnel.leadTo(ensembles
                .get(random.nextInt(3) == 0 ? 1 - target.ensemble() : target.ensemble())
                .address());
        Map<String, String> environment = environment();
        List<String> words = Stream.concat(options().stream(), command.stream()).toList();
        List<NavigableMap<String, String>> before = trees();

        ShellUnderTest shell = new ShellUnderTest(environment);
        int status = shell.run(words.toArray(String[]::new)).code();

        String story = "seed " + seed + ": " + environment + " " + words + "\n"
                + shell.transcript().text();
        assertThat(shell.transcript().text())
                .as(story)
                .doesNotContain(SECRET, DigestAuthenticationProvider.generateDigest(LOGIN));
        List<NavigableMap<String, String>> after = trees();
        if (status != 0) {
            assertThat(after).as(story).isEqualTo(before);
        }
        applied += after.equals(before) ? 0 : 1;
        String root = target.root();
        for (int i = 0; i < ensembles.size(); i++) {
            assertThat(after.get(i).values())
                    .as(story)
                    .noneMatch(znode ->
                            znode.contains("world:") && (znode.contains(SECRET) || znode.contains("aHVudGVy")));
            if (i == target.ensemble()) {
                before.get(i).keySet().removeIf(path -> ZnodePaths.isWithin(root, path));
                after.get(i).keySet().removeIf(path -> ZnodePaths.isWithin(root, path));
            }
            assertThat(after.get(i)).as(story).isEqualTo(before.get(i));
        }
    }

    /** The last overlay decides. The saved files land in the directory that is the source. */
    private List<String> withSource(int number, Target target) throws IOException {
        Path checkout = directory.resolve(pick(List.of("prod", "staging", "build-7")));
        Path base = Files.createDirectories(checkout.resolve("conf"));
        Files.writeString(base.resolve("pool"), "1" + random.nextInt(2));
        List<String> words = new ArrayList<>(List.of(random.nextInt(3) == 0 ? "plan" : "apply", typed(base)));
        for (Target layer : random.nextInt(4) == 0 ? List.of(pick(TARGETS), target) : List.of(target)) {
            Path overlay = Files.writeString(
                    checkout.resolve(layer.name() + ".yaml"),
                    String.format(
                            Locale.ROOT,
                            """
                $source: {name: shop-%s, root: %s, profile: %s}
                password: {$secret: "env:PW", $acl: "auth::cdrwa"}
                key%d: same
                """,
                            layer.name(),
                            layer.root(),
                            PROFILES.get(layer.ensemble()),
                            random.nextInt(2)));
            words.addAll(List.of("--overlay", typed(overlay)));
        }
        boolean isPlan = words.get(0).equals("plan");
        Path file = base.resolve(number + (isPlan ? ".plan" : ".json"));
        files.put(file, target);
        words.addAll(isPlan ? List.of("--show-values", "--out", typed(file)) : List.of("-y", "--backup", typed(file)));
        words.addAll(random.nextBoolean() ? List.of("--prune") : List.of());
        words.addAll(random.nextInt(5) == 0 ? List.of("--adopt") : List.of());
        words.addAll(random.nextInt(3) == 0 ? List.of("--new-overlays") : List.of());
        words.addAll(
                random.nextInt(6) == 0
                        ? List.of("--root", pick(List.of("/shop", "/kafka", "/", "/canary")))
                        : List.of());
        return words;
    }

    /** A shell in this process cannot change its working directory, so the path to the file changes instead. */
    private String typed(Path file) {
        return (random.nextBoolean() ? file : Path.of("").toAbsolutePath().relativize(file)).toString();
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>(Map.of(
                "PADDOCK_PROFILES", directory.resolve("profiles").toString(),
                "LOGIN", "digest:" + LOGIN,
                "PW", SECRET + random.nextInt(2)));
        switch (random.nextInt(8)) {
            case 0 -> environment.put("PADDOCK_PROFILE", pick(PROFILES));
            case 1 -> environment.put("PADDOCK_SERVERS", anyServers());
            case 2 -> environment.put("PADDOCK_AUTH", "digest:other:pw");
            default -> {
                // The user has inherited nothing.
            }
        }
        return environment;
    }

    private List<String> options() {
        return switch (random.nextInt(8)) {
            case 0 -> List.of("--profile", pick(PROFILES));
            case 1 -> List.of("-s", anyServers());
            default -> List.of();
        };
    }

    private String anyServers() {
        return pick(List.of(tunnel.address(), pick(ensembles).address()))
                + pick(List.of(chroot, "", chroot + "/kafka"));
    }

    private List<NavigableMap<String, String>> trees() throws KeeperException, InterruptedException {
        return List.of(
                PlainTree.read(ensembles.get(0).client()),
                PlainTree.read(ensembles.get(1).client()));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
