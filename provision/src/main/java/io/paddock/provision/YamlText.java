package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import java.util.List;

/** Writes YAML. Texts with several lines remain as such, so that version control shows changes line by line. */
final class YamlText {
    /** YAML finds the colon only within 1024 characters, so a longer key needs a question mark before it. */
    private static final int SIMPLE_KEY_CHARS_MAX = 1000;

    private final StringBuilder out = new StringBuilder("$exact: true\n");

    private YamlText() {}

    static String of(Export.Node root) {
        YamlText text = new YamlText();
        text.directives(root, "");
        text.children(root.children(), "");
        return text.out.toString();
    }

    private void children(List<Export.Node> children, String margin) {
        for (Export.Node child : children) {
            String key = Export.key(child.name());
            String written = Export.isPlain(key) ? key : Json.string(key).toString();
            out.append(margin)
                    .append(written.length() > SIMPLE_KEY_CHARS_MAX ? "? " + written + "\n" + margin : written)
                    .append(":");
            Content content = child.znode().content();
            boolean isText = content.isNull() || content.printable().isPresent();
            if (child.isOnlyData() && isText) {
                value(content, margin);
            } else {
                out.append("\n");
                directives(child, margin + "  ");
                children(child.children(), margin + "  ");
            }
        }
    }

    private void directives(Export.Node node, String margin) {
        node.withEscapedAcl()
                .forEach((name, value) -> out.append(margin)
                        .append(name)
                        .append(": ")
                        .append(value)
                        .append("\n"));
        Content content = node.znode().content();
        if (content.isNull()) {
            return;
        }
        if (content.printable().isPresent()) {
            out.append(margin).append("$data:");
            value(content, margin);
        } else {
            out.append(margin)
                    .append("$base64: ")
                    .append(Json.string(content.base64()))
                    .append("\n");
        }
    }

    private void value(Content content, String margin) {
        if (content.isNull()) {
            out.append(" null\n");
            return;
        }
        String text = Export.escapeVariables(content.printable().orElseThrow());
        if (isBlock(text)) {
            String end = text.endsWith("\n\n") ? "|+" : text.endsWith("\n") ? "|" : "|-";
            out.append(" ").append(end).append("\n");
            text.lines()
                    .forEach(line -> out.append(line.isEmpty() ? "" : margin + "  " + line)
                            .append("\n"));
        } else {
            out.append(" ").append(Json.string(text)).append("\n");
        }
    }

    /** Returns whether a text has several lines and its first line shows the indentation. */
    private static boolean isBlock(String text) {
        boolean isSeveral = text.indexOf('\n') >= 0;
        boolean hasMargin = !text.startsWith(" ") && !text.startsWith("\t") && !text.startsWith("\n");
        boolean hasBlankLine = text.lines().anyMatch(line -> !line.isEmpty() && line.isBlank());
        return isSeveral && hasMargin && !hasBlankLine;
    }
}
