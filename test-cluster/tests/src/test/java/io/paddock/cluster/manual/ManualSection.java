package io.paddock.cluster.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A section of the manual, from its heading of the second level to the next such heading. */
public final class ManualSection {
    private static final Pattern SECTION = Pattern.compile("(?ms)^## ([^\n]+)\n.*?(?=^## |\\z)");

    private final Path page;
    private final String anchor;

    /** @param link the page's path in the repository and the heading's anchor, with {@code #} between them */
    public ManualSection(String link) {
        int mark = link.indexOf('#');
        page = Path.of("..", "..", link.substring(0, mark));
        anchor = link.substring(mark + 1);
    }

    /** Returns the heading and its text, with all subsections. Fails if the page has no such heading. */
    public String text() throws IOException {
        Matcher section = SECTION.matcher(Files.readString(page));
        while (section.find()) {
            String heading = section.group(1).toLowerCase(Locale.ROOT);
            if (heading.replaceAll("[^\\w -]", "").replace(' ', '-').equals(anchor)) {
                return section.group();
            }
        }
        throw new AssertionError("expected the section " + anchor + " in " + page);
    }

    /** Replaces the section in its page. */
    void rewrite(String replacement) throws IOException {
        Files.writeString(page, Files.readString(page).replace(text(), replacement));
    }
}
