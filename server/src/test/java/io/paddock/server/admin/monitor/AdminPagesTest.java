package io.paddock.server.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigException;
import io.paddock.server.metrics.ServerStatistics;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A test in test-cluster compares the fields with those of a real ZooKeeper. */
class AdminPagesTest {
    private static final String EXCUSE = "This ZooKeeper instance is not currently serving requests";

    private ObservedServer server;
    private AdminPages pages;

    @BeforeEach
    void createPages() throws ConfigException {
        server = new ObservedServer(ObservedServer.STANDALONE);
        pages = new AdminPages(
                server.config().admin().server(), new ProcessFourLetterCommands(server.config(), server::environment));
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatDoesNotServeAnswersCommandsAboutItsProcess(AdminCommand command) {
        String before = page(command.text()).replaceAll("\\d+MB", "MEMORY");
        server.isServing = false;
        pages.serve(server, new ServerStatistics());
        String after = page(command.text()).replaceAll("\\d+MB", "MEMORY");

        assertThat(after).isEqualTo(before).contains("\"command\" : \"" + command.text() + "\"");
        switch (command) {
            case ENVIRONMENT, GET_TRACE_MASK, ZABSTATE -> assertThat(after).contains("\"error\" : null");
            case SET_TRACE_MASK -> assertThat(after).contains("requires long traceMask argument");
            default -> assertThat(after).contains("\"error\" : \"" + EXCUSE + "\"");
        }
    }

    @ParameterizedTest
    @EnumSource(names = "LEADER", mode = EnumSource.Mode.EXCLUDE)
    void aServerAnswersEveryCommand(AdminCommand command) {
        pages.serve(server, new ServerStatistics());

        assertThat(pages.page("/commands/" + command.text(), Map.of("traceMask", "7"))
                        .text())
                .contains("\"error\" : null");
    }

    @Test
    void anAnswerIsLaidOutAsZooKeeperDoesIt() {
        pages.serve(server, new ServerStatistics());

        assertThat(page("dump").replaceAll("\\d{13,}", "NUMBER")).isEqualTo("""
                {
                  "expiry_time_to_session_ids" : {
                    "NUMBER" : [ NUMBER ]
                  },
                  "session_id_to_ephemeral_paths" : {
                    "NUMBER" : [ "/e1", "/e2" ]
                  },
                  "command" : "dump",
                  "error" : null
                }""");
        assertThat(page("voting_view")).isEqualTo("""
                {
                  "current_config" : { },
                  "command" : "voting_view",
                  "error" : null
                }""");
    }

    @ParameterizedTest
    @CsvSource({"srvr,server_stats", "conf,configuration", "config,configuration", "env,environment", "ruok,ruok"})
    void aCommandHasItsAliases(String shorter, String name) {
        pages.serve(server, new ServerStatistics());

        // Memory that is in use changes meanwhile.
        String memory = "\"os.memory.free\" : \"[0-9]+MB\"";
        assertThat(page(shorter).replaceAll(memory, "")).isEqualTo(page(name).replaceAll(memory, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/snapshot", "snapshot//", "Snapshot", "snapshots", "snap&streaming=true", "snapshot\r"})
    void aMisspelledSnapshotCommandDoesNotHaveStatus200(String name) {
        assertThat(pages.page("/commands/" + name, Map.of()).status()).isEqualTo(404);
    }

    @Test
    void anUnknownCommandOrPathIsAnError() {
        assertThat(page("nope")).isEqualTo("""
                {
                  "command" : "nope",
                  "error" : "Unknown command: nope"
                }""");
        assertThat(pages.page("/commands", Map.of()).text()).contains("<a href=\"/commands/ruok\">ruok</a>");
        assertThat(pages.page("/commandsruok", Map.of()).status()).isEqualTo(404);
        assertThat(pages.page("/", Map.of()).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"watches", "watches_by_path", "dump"})
    void anOverlongListIsRefusedBeforeItIsCollected(String command) {
        server.watchCount = ServerCommands.LISTED_MAX + 1;
        server.sessionCount = ServerCommands.LISTED_MAX + 1;
        pages.serve(server, new ServerStatistics());

        assertIsTooLong(command);
        assertThat(page("watch_summary")).contains("\"num_total_watches\" : 4");
    }

    @Test
    void anOverlongAnswerIsRefused() {
        server.watchedPaths = List.of("/" + "a".repeat(JsonText.LENGTH_MAX));
        pages.serve(server, new ServerStatistics());

        assertIsTooLong("watches");
        assertThat(JsonText.of(Map.of("endless", Stream.generate(() -> "a".repeat(1000)))))
                .isEmpty();
    }

    private void assertIsTooLong(String command) {
        Page page = pages.page("/commands/" + command, Map.of());
        assertThat(page.status()).isEqualTo(507);
        assertThat(page.text())
                .contains("\"command\" : \"" + command + "\"")
                .contains("\"error\" : \"This answer would list more than 200000 items")
                .hasSizeLessThan(1000);
    }

    @Test
    void everyTextIsEncodedAsValidJson() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("a \"quoted\" \\ name", List.of());
        fields.put("text", "line\nand tab\t, bell \u0007, \u00fc");
        fields.put("numbers", Arrays.asList(1, -2L, 0.5, Double.NaN, null, true));
        fields.put("objects", List.of(Map.of("x", 1), Map.of("y", Map.of())));

        assertThat(JsonText.of(fields)).hasValue("""
                {
                  "a \\"quoted\\" \\\\ name" : [ ],
                  "text" : "line\\nand tab\\t, bell \\u0007, \u00fc",
                  "numbers" : [ 1, -2, 0.5, "NaN", null, true ],
                  "objects" : [ {
                    "x" : 1
                  }, {
                    "y" : { }
                  } ]
                }""");
    }

    private String page(String command) {
        Page page = pages.page("/commands/" + command, Map.of());
        assertThat(page.status()).isEqualTo(200);
        assertThat(page.contentType()).isEqualTo("application/json");
        return page.text();
    }

    @Test
    void pagesEscapeAllControlCharactersOfWatchedPaths() {
        server.watchedPaths = List.of("/a\u001b\u007f\u009b\u2028");
        pages.serve(server, new ServerStatistics());

        assertThat(page("watches")).contains("/a\\u001B\\u007F\\u009B\\u2028");
    }
}
