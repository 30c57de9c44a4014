package io.paddock.server.http.api;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The fields of a JSON object from a request. Not thread-safe. */
final class JsonFields {

    private final Map<?, ?> fields;
    private final Set<Object> unread;

    JsonFields(Map<?, ?> fields) {
        this.fields = fields;
        this.unread = new HashSet<>(fields.keySet());
    }

    private <T> Optional<T> value(String name, Class<T> type, String expected) throws Failure {
        unread.remove(name);
        Object value = fields.get(name);
        if (value != null && !type.isInstance(value)) {
            throw Failure.badRequest(name + " must be " + expected);
        }
        return Optional.ofNullable(type.cast(value));
    }

    /** Returns whether the object has this field, even if it is null. */
    boolean has(String name) {
        return fields.containsKey(name);
    }

    Optional<String> text(String name) throws Failure {
        return value(name, String.class, "a string");
    }

    boolean flag(String name) throws Failure {
        return value(name, Boolean.class, "true or false").orElse(false);
    }

    List<?> list(String name) throws Failure {
        return value(name, List.class, "a list").orElse(List.of());
    }

    Optional<Long> number(String name, long min, long max) throws Failure {
        Optional<Long> number = value(name, Long.class, "a whole number");
        if (number.isPresent() && (number.get() < min || number.get() > max)) {
            throw Failure.badRequest(name + " must be a number from " + min + " to " + max);
        }
        return number;
    }

    /** Fails if the object has fields that were not read. */
    void end() throws Failure {
        if (!unread.isEmpty()) {
            throw Failure.badRequest("unknown field " + unread.iterator().next());
        }
    }
}
