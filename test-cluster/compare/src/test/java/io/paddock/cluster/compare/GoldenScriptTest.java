package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.script.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The details that reimplementations most often miss, each as a script with the transcript of a real ZooKeeper.
 * {@code -Dgolden.rewrite=true} records the transcripts again.
 */
final class GoldenScriptTest {
    private static final Path FOLDER = Path.of("src", "test", "resources", "golden");
    private static final String SCRIPT = ".script";
    private static final String EXPECTED = ".expected";
    private static final String NEEDS_FRESH_SERVER = "# fresh";
    private static final String NEEDS_SETTING = "# with ";

    private static final Map<ServerKind, Contestant> RUNNING = new EnumMap<>(ServerKind.class);

    @AfterAll
    static void stop() throws IOException {
        for (Contestant contestant : RUNNING.values()) {
            contestant.close();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    @Tag("surface")
    @Tag("release")
    void zookeeperGivesTheRecordedAnswers(String name) throws IOException, InterruptedException {
        String transcript = transcript(name, ServerKind.ZOOKEEPER);

        Path expected = FOLDER.resolve(name + EXPECTED);
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(expected, transcript);
        }
        assertThat(transcript).isEqualTo(Files.readString(expected));
    }

    @ParameterizedTest
    @MethodSource("names")
    void paddockGivesTheRecordedAnswers(String name) throws IOException, InterruptedException {
        assertThat(transcript(name, ServerKind.PADDOCK)).isEqualTo(Files.readString(FOLDER.resolve(name + EXPECTED)));
    }

    /**
     * The first line of a script may request a server without history, or a separate server with an additional JVM
     * argument.
     */
    private static String transcript(String name, ServerKind kind) throws IOException, InterruptedException {
        String text = Files.readString(FOLDER.resolve(name + SCRIPT));
        if (text.startsWith(NEEDS_SETTING)) {
            String setting = text.lines().findFirst().orElseThrow().substring(NEEDS_SETTING.length());
            try (Contestant special = Contestant.fresh(kind, 1, List.of(setting))) {
                return transcript(name, text, special);
            }
        }
        Contestant usual = RUNNING.get(kind);
        if (usual == null) {
            usual = Contestant.fresh(kind, 1, List.of());
            RUNNING.put(kind, usual);
        } else if (text.startsWith(NEEDS_FRESH_SERVER)) {
            usual.renew();
        }
        return transcript(name, text, usual);
    }

    private static String transcript(String name, String text, Contestant contestant)
            throws IOException, InterruptedException {
        return ScriptRunner.run(contestant.target(), Script.parse(name, text), "golden")
                .text();
    }

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SCRIPT))
                    .map(name -> name.substring(0, name.length() - SCRIPT.length()))
                    .sorted()
                    .toList();
        }
    }
}
