package io.paddock.server.ensemble.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The syntax of the reply to an {@link OperatorQuestion}: a line {@code NAME VALUE} for each field, and {@code - ITEM} for each
 * element of a list.
 *
 * @param count the number of elements, which may be more than {@code items}
 */
record ReplyLines(Map<String, String> fields, int count, List<String> items) {

    private static final int LETTERS_MAX = 50_000;
    private static final String COUNT = "count";
    private static final String ITEM = "-";

    ReplyLines {
        fields = Map.copyOf(fields);
        items = List.copyOf(items);
    }

    static ReplyLines of(Map<String, String> fields, Stream<String> items) {
        List<String> all = items.toList();
        return new ReplyLines(fields, all.size(), all);
    }

    Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    /** Returns the bytes, with as many items as a message may contain. */
    byte[] encode() {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(fields).forEach((name, value) -> line(text, name, value));
        line(text, COUNT, String.valueOf(count));
        int letters = 0;
        for (String item : items.subList(0, Math.min(items.size(), OperatorQuestion.ITEMS_MAX))) {
            letters += item.length();
            if (letters > LETTERS_MAX) {
                break;
            }
            line(text, ITEM, item);
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(name).append(' ').append(value.replace('\n', ' ')).append('\n');
    }

    static ReplyLines decode(byte[] text) {
        Map<String, String> fields = new TreeMap<>();
        List<String> items = new ArrayList<>();
        for (String line : new String(text, StandardCharsets.UTF_8).split("\n", -1)) {
            int space = line.indexOf(' ');
            if (space > 0 && line.startsWith(ITEM)) {
                items.add(line.substring(space + 1));
            } else if (space > 0) {
                fields.put(line.substring(0, space), line.substring(space + 1));
            }
        }
        String count = fields.remove(COUNT);
        return new ReplyLines(fields, count == null ? items.size() : Integer.parseInt(count), items);
    }
}
