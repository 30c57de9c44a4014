package io.paddock.server.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ConsoleTest {

    private static final Path FILES = Path.of("src/main/resources/io/paddock/server/http/console");
    private static final Pattern SCRIPT = Pattern.compile("src=\"(console/[0-9a-f]{16}/main.js)\"");
    private static final Pattern IMPORT = Pattern.compile("(?:from |import\\()'\\./([a-z-]+\\.js)'");

    private final Console console = new Console(Runnable::run);

    private HttpReply get(String path, Map<String, String> headers) {
        List<HttpReply> replies = new ArrayList<>();
        console.answer(
                new HttpRequest(
                        "GET",
                        path,
                        Map.of(),
                        headers,
                        new byte[0],
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                        false,
                        Optional.empty()),
                replies::add);
        assertThat(replies).hasSize(1);
        return replies.get(0);
    }

    private static String text(HttpReply reply) {
        return new String(reply.body(), StandardCharsets.UTF_8);
    }

    private String script() {
        return "/"
                + SCRIPT.matcher(text(get("/", Map.of())))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
    }

    @Test
    void thePageNamesEveryFileAndEveryImport() throws IOException {
        List<String> named = Console.names(Files.readString(FILES.resolve("index.html")));

        try (Stream<Path> files = Files.list(FILES)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                assertThat(named)
                        .as("index.html names its files")
                        .contains(name.equals("index.html") ? "main.js" : name);
                assertThat(named)
                        .containsAll(IMPORT.matcher(Files.readString(file))
                                .results()
                                .map(match -> match.group(1))
                                .toList());
            }
        }
    }

    @Test
    void browsersKeepFilesUntilTheyChangeAndCheckThePageEachTime() {
        HttpReply page = get("/", Map.of());
        HttpReply script = get(script(), Map.of());

        HttpReply again = get("/", Map.of("if-none-match", page.headers().get("etag")));

        assertThat(page.headers()).containsEntry("cache-control", "no-cache");
        assertThat(script.headers().get("cache-control")).contains("immutable");
        assertThat(again.status()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
    }

    @Test
    void onlyFilesOfTheConsoleCanRun() {
        HttpReply page = get("/", Map.of());

        assertThat(page.headers().get("content-security-policy"))
                .contains("default-src 'none'", "script-src 'self'", "require-trusted-types-for 'script'")
                .doesNotContain("unsafe", "http:");
        assertThat(text(page)).doesNotContain("style=", "onclick").doesNotContainPattern("<script(?![^>]*src=)");
    }

    @Test
    void filesAreSentCompressed() throws IOException {
        HttpReply script = get(script(), Map.of("accept-encoding", "br, gzip"));

        byte[] content = new GZIPInputStream(new ByteArrayInputStream(script.body())).readAllBytes();

        assertThat(content).isEqualTo(Files.readAllBytes(FILES.resolve("main.js")));
    }

    @Test
    void noOtherFileIsServed() {
        String folder = script().replace("main.js", "");

        assertThat(Stream.of(
                                folder,
                                folder + "index.html",
                                folder + "../../Main.class",
                                folder + "Console.class",
                                "/console/main.js")
                        .map(path -> get(path, Map.of()).status()))
                .containsOnly(404);
    }
}
