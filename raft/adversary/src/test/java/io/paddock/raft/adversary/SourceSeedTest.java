package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SourceSeedTest {

    /** Matches the imports of Paddock's classes. Most classes of Ratis have no source here. */
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?(io\\.paddock\\.(?!ratis\\.)[a-z.]*[A-Z]\\w*)");

    @TempDir
    private Path directory;

    @Test
    void theSeedIgnoresThePathTheOrderOfFilesAndTheLineEndings() throws IOException {
        List<String> reversed = new ArrayList<>(names());
        Collections.reverse(reversed);

        Path first = write("first", names(), "one\ntwo\n");
        Path second = write("another place/second", reversed, "one\r\ntwo\r\n");

        assertThat(SourceSeed.of(second.resolve("raft/.."))).isEqualTo(SourceSeed.of(first));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".git/HEAD",
                "CHANGELOG.md",
                "docs/internals/admission.md",
                "raft/README.md",
                "raft/adversary/src/test/java/AdversaryTest.java",
                "raft/src/main/java/.#RaftNode.java",
                "raft/src/main/java/RaftNode.java.orig",
                "raft/target/classes/RaftNode.class",
                "server/src/main/java/io/paddock/server/admin/AdminServer.java",
                "shell/src/main/java/Shell.java"
            })
    void aFileThatTheSimulatorDoesNotRunLeavesTheSeed(String name) throws IOException {
        Path root = write("root", names(), "text");
        long before = SourceSeed.of(root);

        write("root", List.of(name), "other text");

        assertThat(SourceSeed.of(root)).isEqualTo(before);
    }

    @Test
    void aChangeToAnySourceGivesAnotherSeed() throws IOException {
        Path root = write("root", names(), "text");
        List<Long> seeds = new ArrayList<>(List.of(SourceSeed.of(root)));

        for (String name : names()) {
            seeds.add(SourceSeed.of(write("root", List.of(name), "other text")));
        }

        assertThat(seeds).doesNotHaveDuplicates();
    }

    @Test
    void aNewSeedGivesTheSameSourcesOtherRuns() throws IOException {
        Path root = write("root", names(), "text");

        long usual = SourceSeed.first(root, 1, 15);

        assertThat(SourceSeed.first(root, 2, 15)).isGreaterThanOrEqualTo(usual + 15);
    }

    @Test
    void aMissingSourceIsAnError() throws IOException {
        Path root = write("root", names(), "text");

        Files.delete(root.resolve("raft/ratis/changes.txt"));

        assertThatThrownBy(() -> SourceSeed.of(root)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void theSourcesIncludeEachClassThatTheSimulatorAndTheWovenCodeImport() throws IOException {
        Map<String, Path> files = SourceSeed.files(Path.of("..", ".."));
        Set<String> missing = new TreeSet<>();

        for (Map.Entry<String, Path> file : files.entrySet()) {
            if (!SourceSeed.SOURCES.contains(file.getKey())) {
                IMPORT.matcher(Files.readString(file.getValue()))
                        .results()
                        .forEach(found -> missing.add(found.group(1).replace('.', '/') + ".java"));
            }
        }
        missing.removeIf(imported -> files.keySet().stream().anyMatch(name -> name.endsWith(imported)));

        assertThat(missing).as("classes to add to SourceSeed.SOURCES").isEmpty();
    }

    /** Returns each single file of the sources, and two files in each directory. */
    private static List<String> names() {
        List<String> names = new ArrayList<>();
        for (String source : SourceSeed.SOURCES) {
            names.addAll(source.contains(".") ? List.of(source) : List.of(source + "/A.java", source + "/b/C.java"));
        }
        return names;
    }

    private Path write(String checkout, List<String> names, String text) throws IOException {
        Path root = directory.resolve(checkout);
        for (String name : names) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), text);
        }
        return root;
    }
}
