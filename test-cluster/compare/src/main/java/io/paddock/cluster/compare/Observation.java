package io.paddock.cluster.compare;

import io.paddock.cluster.script.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Something that the client of one session saw.
 *
 * @param session the session's name in the script
 * @param what the kind, such as a reply, an event or the end of the connection
 * @param values its fields, in order
 */
public record Observation(String session, String what, List<Value> values) {
    /** The kind of a watch event. */
    static final String EVENT = "event";

    /** The kind of a reply. */
    static final String REPLY = "reply";

    /** Copies the list. */
    public Observation {
        values = List.copyOf(values);
    }

    /** Returns the value of a field, if the observation has that field. */
    public Optional<String> value(String name) {
        return values.stream()
                .filter(value -> value.name().equals(name))
                .map(Value::text)
                .findFirst();
    }

    Observation without(String field) {
        return new Observation(
                session,
                what,
                values.stream().filter(value -> !value.name().equals(field)).toList());
    }

    /** Formats the observation as one line, for reports and golden files. */
    public String text() {
        return values.stream()
                .map(value -> value.name() + "=" + value.text())
                .collect(Collectors.joining(" ", session + " " + what + " ", ""))
                .trim();
    }
}
