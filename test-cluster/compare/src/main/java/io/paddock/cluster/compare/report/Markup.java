package io.paddock.cluster.compare.report;

/** Builds HTML from constant templates, and escapes every value. Owned by one thread. */
final class Markup {
    private final StringBuilder text = new StringBuilder();

    /** Appends a line, with a value in place of each {@code {}}. */
    void add(String template, Object... values) {
        String[] parts = template.split("\\{}", -1);
        if (parts.length != values.length + 1) {
            throw new IllegalArgumentException("expected " + values.length + " placeholders in " + template);
        }
        for (int i = 0; i < values.length; i++) {
            text.append(parts[i]).append(PlainText.forHtml(values[i].toString()));
        }
        text.append(parts[values.length]).append('\n');
    }

    String text() {
        return text.toString();
    }
}
