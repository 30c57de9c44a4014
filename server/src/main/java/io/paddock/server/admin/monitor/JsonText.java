package io.paddock.server.admin.monitor;

import io.paddock.json.JsonLayout;
import io.paddock.json.JsonWriter;
import io.paddock.server.process.Printable;
import java.util.Map;
import java.util.Optional;

/** The JSON of the server's replies, with all control characters escaped. {@link JsonWriter} lists the kinds of values. */
public final class JsonText {
    /** Longer answers are refused, because memory holds each of them several times. */
    static final int LENGTH_MAX = 16 << 20;

    private static final JsonWriter WRITER = new JsonWriter(Printable::isControl, Printable::escape);

    private JsonText() {}

    /** Returns a text in ZooKeeper's layout, or nothing if it would be too long. */
    public static Optional<String> of(Map<String, ?> fields) {
        return WRITER.text(fields, JsonLayout.ZOOKEEPER, LENGTH_MAX);
    }

    /** Returns a text of any length without line ends. */
    public static String line(Map<String, ?> fields) {
        return WRITER.text(fields, JsonLayout.COMPACT);
    }
}
