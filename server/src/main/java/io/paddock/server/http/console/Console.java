package io.paddock.server.http.console;

import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.http.transport.HttpService;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the web console: a page at {@code /} and its files at {@code /console/VERSION/NAME}.
 *
 * <p>The page names all its files, and no others are served. VERSION is a checksum of their contents. So browsers keep
 * the files until they change, and ask only for the page again. Thread-safe.
 */
public final class Console implements HttpService {

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final String PLAIN = "text/plain;charset=utf-8";
    private static final String PAGE = "/";
    private static final String FOLDER = "/console/";
    private static final String INDEX = "index.html";
    private static final String WEBJARS = "/META-INF/resources/webjars/";
    private static final String CODEMIRROR = WEBJARS + "codemirror/5.65.21/";
    private static final String DIFF = WEBJARS + "diff/8.0.4/libesm/diff/";
    private static final String XML = WEBJARS + "fast-xml-parser/5.8.0/src/";

    /**
     * Libraries in jars of their own. The versions are the same as in the pom. A module that imports another one decides
     * its name.
     */
    private static final Map<String, String> LIBRARIES = Map.ofEntries(
            Map.entry("js-yaml.js", WEBJARS + "js-yaml/4.3.3/dist/js-yaml.mjs"),
            Map.entry("diff-arrays.js", DIFF + "array.js"),
            Map.entry("base.js", DIFF + "base.js"),
            Map.entry("xml-validator.js", XML + "validator.js"),
            Map.entry("util.js", XML + "util.js"),
            Map.entry("codemirror.css", CODEMIRROR + "lib/codemirror.css"),
            Map.entry("codemirror.js", CODEMIRROR + "lib/codemirror.js"),
            Map.entry("codemirror-brackets.js", CODEMIRROR + "addon/edit/matchbrackets.js"),
            Map.entry("codemirror-run.js", CODEMIRROR + "addon/runmode/runmode.js"),
            Map.entry("codemirror-json.js", CODEMIRROR + "mode/javascript/javascript.js"),
            Map.entry("codemirror-properties.js", CODEMIRROR + "mode/properties/properties.js"),
            Map.entry("codemirror-xml.js", CODEMIRROR + "mode/xml/xml.js"),
            Map.entry("codemirror-yaml.js", CODEMIRROR + "mode/yaml/yaml.js"));

    /** A reference in the page, to which the version is added. */
    private static final Pattern REFERENCE = Pattern.compile("\"console/([a-z-]+\\.(?:css|js|svg))\"");

    private final Executor threads;
    private volatile Optional<Map<String, ConsoleFile>> files = Optional.empty();

    /** @param threads read the files from the jar */
    public Console(Executor threads) {
        this.threads = threads;
    }

    /** Returns whether the console answers requests for this path. */
    public static boolean isAt(String path) {
        return path.equals(PAGE) || path.startsWith(FOLDER);
    }

    @Override
    public void answer(HttpRequest request, Consumer<HttpReply> then) {
        threads.execute(() -> then.accept(reply(request)));
    }

    private HttpReply reply(HttpRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return new HttpReply(405, Map.of("allow", "GET, HEAD"), new byte[0]);
        }
        try {
            ConsoleFile file = files().get(request.path());
            return file == null
                    ? HttpReply.text(404, PLAIN, "the console has no such file; reload the page\n")
                    : file.reply(request);
        } catch (UncheckedIOException unreadable) {
            LOG.error("unexpected failure while answering {}; report it with this log", request.path(), unreadable);
            return HttpReply.text(500, PLAIN, "internal error; see the server's log\n");
        }
    }

    /** Two threads may read the files at the same time, with the same result. */
    private Map<String, ConsoleFile> files() {
        if (files.isEmpty()) {
            files = Optional.of(read());
        }
        return files.get();
    }

    private static Map<String, ConsoleFile> read() {
        String page = new String(resource(INDEX), StandardCharsets.UTF_8);
        List<String> names = names(page);
        List<byte[]> contents = new ArrayList<>();
        names.forEach(name -> contents.add(resource(name)));
        String folder = FOLDER + ConsoleFile.checksum(contents) + "/";
        Map<String, ConsoleFile> all = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            all.put(folder + names.get(i), ConsoleFile.lasting(names.get(i), contents.get(i)));
        }
        String versioned = REFERENCE.matcher(page).replaceAll("\"" + folder.substring(1) + "$1\"");
        all.put(PAGE, ConsoleFile.page(versioned.getBytes(StandardCharsets.UTF_8)));
        return all;
    }

    /** Returns the files that the page names. */
    static List<String> names(String page) {
        return REFERENCE
                .matcher(page)
                .results()
                .map((MatchResult reference) -> reference.group(1))
                .distinct()
                .toList();
    }

    private static byte[] resource(String name) {
        try (InputStream in = Console.class.getResourceAsStream(LIBRARIES.getOrDefault(name, name))) {
            if (in == null) {
                throw new FileNotFoundException("the jar lacks the file " + name + " of the console");
            }
            return in.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
