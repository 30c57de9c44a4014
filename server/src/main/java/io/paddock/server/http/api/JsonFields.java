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
        // A script's missing value often arrives as null. Taking it for absent would drop a version or an ACL.
        if (fields.containsKey(name) && !type.isInstance(value)) {
            throw Failure.badRequest(name + " must be " + expected);
        }
        return Optional.ofNullable(type.cast(value));
    }

    /** Returns whether the object has this field, even if it is null. */
    boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Returns whether a field is null. Only a caller that asks this accepts null. */
    boolean isNull(String name) {
        unread.remove(name);
        return fields.containsKey(name) && fields.get(name) == null;
    }

    Optional<String> text(String name) throws Failure {
        Optional<String> text = value(name, String.class, "a string");
        if (text.isPresent()
                && text.get().codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw Failure.badRequest(name + " has half of a surrogate pair, which UTF-8 cannot store");
        }
        return text;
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
