package io.paddock.cluster.compare.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Runs kazoo's recipes in a process with {@code recipes.py}, which exits with this one. */
final class KazooRecipes {
    private KazooRecipes() {}

    static List<Recipe> start(String servers, Znodes znodes, boolean acceptsReadOnly) throws IOException {
        Process process;
        try (InputStream script = Objects.requireNonNull(KazooRecipes.class.getResourceAsStream("recipes.py"))) {
            process = new ProcessBuilder(
                            "/usr/bin/python3",
                            "-c",
                            new String(script.readAllBytes(), UTF_8),
                            servers,
                            String.valueOf(RecipeSet.SESSION_TIMEOUT_MS),
                            RecipeSet.USER,
                            znodes.list(),
                            znodes.child(Znodes.FIRST),
                            znodes.lock() + "-of-kazoo",
                            String.valueOf(acceptsReadOnly))
                    .redirectErrorStream(true)
                    .start();
        }
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Thread reader = new Thread(() -> read(process, seen), "recipe-kazoo");
        reader.setDaemon(true);
        reader.start();
        return Stream.of("ChildrenWatch", "DataWatch", "Lock")
                .map(name -> new Recipe(
                        "kazoo's " + name, mark -> seen.contains(name + " " + mark), process.getOutputStream()))
                .toList();
    }

    private static void read(Process process, Set<String> seen) {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            lines.lines().forEach(seen::add);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
