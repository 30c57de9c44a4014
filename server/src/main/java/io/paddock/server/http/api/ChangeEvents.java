package io.paddock.server.http.api;

import io.paddock.server.admin.monitor.JsonText;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.server.storage.changes.EventFormat;
import io.paddock.server.storage.changes.TreeChange;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes the change feed as Server-Sent Events. Changes are events without a name, so that browsers pass them to
 * {@code onmessage}. The id of each event is the place from which a reader resumes.
 */
public final class ChangeEvents implements EventFormat {

    private static final int RETRY_MS = 1000;

    @Override
    public byte[] change(TreeChange change) {
        return encoded("id: " + change.at(), fields(change));
    }

    static Map<String, Object> fields(TreeChange change) {
        Map<String, Object> fields = fieldsWithoutData(change);
        if (change.kind() == TreeChange.Kind.CREATED || change.kind() == TreeChange.Kind.CHANGED) {
            Json.putData(fields, change.data(), "auto");
        }
        return fields;
    }

    static Map<String, Object> fieldsWithoutData(TreeChange change) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("change", change.kind().text());
        fields.put("path", change.path());
        fields.put("zxid", Json.hex(change.at().zxid()));
        fields.put("time", change.timeMs());
        if (change.kind() != TreeChange.Kind.DELETED) {
            fields.put("version", change.version());
        }
        if (change.kind() == TreeChange.Kind.CREATED) {
            fields.put("ephemeralOwner", Json.hex(change.owner()));
        }
        return fields;
    }

    @Override
    public byte[] position(Cursor cursor) {
        return encoded("event: position\nretry: " + RETRY_MS + "\nid: " + cursor, Map.of("position", cursor));
    }

    @Override
    public byte[] end(End reason) {
        Failure failure = switch (reason) {
            case LOST -> ChangeStream.lost();
            case UNAVAILABLE -> ChangeStream.unavailable();
        };
        return end("", failure);
    }

    /**
     * Returns all events of a stream that cannot begin now. A standard {@code EventSource} never reconnects after a status
     * other than 200, but does after the end of a stream.
     *
     * @param last the place of the reader, which an event without an id would make it forget
     */
    static byte[] postponement(Failure failure, Optional<Cursor> last) {
        return end("\nretry: " + RETRY_MS + last.map(place -> "\nid: " + place).orElse(""), failure);
    }

    private static byte[] end(String lines, Failure failure) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("error", failure.error());
        fields.put("message", failure.getMessage());
        return encoded("event: end" + lines, fields);
    }

    private static byte[] encoded(String head, Map<String, ?> fields) {
        return (head + "\ndata: " + JsonText.line(fields) + "\n\n").getBytes(StandardCharsets.UTF_8);
    }
}
