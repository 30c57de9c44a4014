package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the links between pages, and the pages that code, scripts and configuration files name. */
@Tag("short")
final class LinksTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern MENTION = Pattern.compile("\\b(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

    @Test
    void everyLinkInAPageLeadsToAFileAndAHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : files(".*\\.md")) {
            broken.addAll(brokenLinks(page, LINK, page.getParent()));
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageThatCodeOrConfigurationNamesExists() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : files(".*\\.(java|sh|cfg|options|yaml|xml|tpl)")) {
            broken.addAll(brokenLinks(file, MENTION, ROOT));
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path docs = ROOT.resolve("docs");
        List<String> links = files(".*/docs/[^/]+/[^/]+\\.md").stream()
                .map(page -> "](" + docs.relativize(page) + ")")
                .toList();

        assertThat(Files.readString(docs.resolve("README.md"))).contains(links);
    }

    private static List<Path> files(String names) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            List<Path> found = files.filter(file -> file.toString().matches(names))
                    .filter(file -> !file.toString().matches(".*/(target|\\.git|node_modules|(?<!docs/)data)/.*"))
                    .toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }

    private static List<String> brokenLinks(Path file, Pattern links, Path base) throws IOException {
        List<String> broken = new ArrayList<>();
        Matcher link = links.matcher(Files.readString(file));
        while (link.find()) {
            Path target = link.group(1).isEmpty() ? file : base.resolve(link.group(1));
            String anchor = link.group(2);
            if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
                broken.add(ROOT.relativize(file) + ": " + link.group());
            }
        }
        return broken;
    }

    /** Returns the anchors that GitHub makes of the headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .strip()
                        .replace(' ', '-'))
                .toList();
    }
}
