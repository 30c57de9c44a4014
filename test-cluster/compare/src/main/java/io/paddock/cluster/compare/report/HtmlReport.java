package io.paddock.cluster.compare.report;

import io.paddock.cluster.ensemble.ClassLocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Formats a report as one page that has no scripts and loads nothing. Owned by one thread; used once. */
final class HtmlReport {
    private static final String BACKGROUND = "docs/zookeeper/compare.md";

    private final Markup page = new Markup();
    private final Report report;

    private HtmlReport(Report report) {
        this.report = report;
    }

    static String of(Report report) throws IOException {
        return new HtmlReport(report).text();
    }

    private String text() throws IOException {
        try (InputStream head = HtmlReport.class.getResourceAsStream("head.html")) {
            page.add(new String(head.readAllBytes(), StandardCharsets.UTF_8), report.title());
        }
        page.add("<body><main><h1>{}</h1>", report.title());
        if (report.load().isPresent()) {
            addSummary();
        }
        addTotals();
        addTable();
        MarginTable margins = new MarginTable(report);
        if (!margins.sections().isEmpty()) {
            addMargins(margins);
        }
        report.sections().forEach(this::addSection);
        page.add("<section><h2>About this run</h2><dl>");
        report.facts().forEach((name, value) -> page.add("<dt>{}</dt><dd>{}</dd>", name, value));
        page.add("</dl></section></main></body></html>");
        return page.text();
    }

    private void addSummary() {
        page.add("<section class=\"summary\">");
        for (Summary.Statement statement : Summary.of(report)) {
            page.add("<h3>{}</h3><ul>", statement.text());
            statement.details().forEach(detail -> page.add("<li>{}", detail));
            page.add("</ul>");
        }
        page.add("<p>A <mark>marked</mark> value in the table is better by more than the noise.");
        page.add("The verdict is only about guarantees and answers.");
        page.add(
                "<a href=\"{}\">ZAB and Raft</a> ({}) explains the differences.</p></section>",
                backgroundLink(),
                BACKGROUND);
    }

    /** The manual has no public address, so the link leads into this checkout or installation. */
    private static String backgroundLink() {
        return Stream.iterate(ClassLocation.of(HtmlReport.class), Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve(BACKGROUND))
                .filter(Files::exists)
                .findFirst()
                .map(file -> file.toUri().toString())
                .orElse(BACKGROUND);
    }

    private void addTotals() {
        page.add("<div class=\"totals\">");
        for (Verdict verdict : Verdict.values()) {
            if (report.count(verdict) > 0 || verdict == Verdict.VIOLATION) {
                page.add("<div><b>{}</b>", report.count(verdict));
                addBadge(verdict);
                page.add("<p>{}</p></div>", verdict.meaning());
            }
        }
        page.add("</div>");
    }

    private void addBadge(Verdict verdict) {
        page.add("<span class=\"badge {}\">{}</span>", verdict.key(), verdict.title());
    }

    private void addTable() {
        List<String> columns = report.columns();
        page.add("<section class=\"wide\"><table><thead><tr><th>comparison<th>verdict<th>system");
        columns.forEach(column -> page.add("<th class=\"number\">{}", column));
        for (Section section : report.sections()) {
            page.add("<tbody><tr><th rowspan=\"0\"><a href=\"#{}\">{}</a>", section.name(), section.name());
            page.add("<td rowspan=\"0\">");
            addBadge(section.verdict());
            for (int i = 0; i < section.sides().size(); i++) {
                Side side = section.sides().get(i);
                page.add(i == 0 ? "<td>{}" : "<tr><td>{}", side.system());
                columns.forEach(column -> addNumber(side.cell(column), report.isBetter(section, side, column)));
            }
        }
        page.add("</table></section>");
    }

    private void addMargins(MarginTable margins) {
        page.add(
                "<section class=\"wide\"><h2>{}</h2><p>{}</p>",
                MarginTable.TITLE,
                MarginTable.LEGEND.strip().replace('\n', ' '));
        page.add("<table><thead><tr><th>comparison<th>system");
        margins.columns().forEach(column -> page.add("<th class=\"number\">{}", column));
        for (Section section : margins.sections()) {
            page.add("<tbody><tr><th rowspan=\"0\"><a href=\"#{}\">{}</a>", section.name(), section.name());
            for (int i = 0; i < section.sides().size(); i++) {
                Side side = section.sides().get(i);
                page.add(i == 0 ? "<td>{}" : "<tr><td>{}", side.system());
                margins.columns()
                        .forEach(timeout -> addNumber(
                                MarginTable.cell(side, timeout), report.hasLargerMargin(section, side, timeout)));
            }
        }
        page.add("</table></section>");
    }

    private void addNumber(String number, boolean isBetter) {
        page.add(isBetter ? "<td class=\"number\"><mark>{}</mark>" : "<td class=\"number\">{}", number);
    }

    private void addSection(Section section) {
        page.add("<section id=\"{}\"><h2>{}", section.name(), section.name());
        addBadge(section.verdict());
        page.add("</h2><p>{}</p>", section.description());
        section.effects().forEach(effect -> page.add("<p class=\"difference\">{}.</p>", effect.text()));
        for (String note : section.notesAndWarnings()) {
            page.add(note.contains("\n") ? "<pre>{}</pre>" : "<p class=\"note\">{}</p>", note);
        }
        TimelineChart.draw(section.sides(), page);
        page.add("</section>");
    }
}
