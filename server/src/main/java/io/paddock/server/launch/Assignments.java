package io.paddock.server.launch;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A plan as Bash assignments, which the calling script evaluates. Every value is quoted. Not thread-safe. */
final class Assignments {
    private final StringBuilder text = new StringBuilder();

    Assignments set(String name, Object value) {
        text.append(name).append('=').append(quoted(value)).append('\n');
        return this;
    }

    Assignments array(String name, List<?> values) {
        text.append(name)
                .append(values.stream().map(Assignments::quoted).collect(Collectors.joining(" ", "=(", ")\n")));
        return this;
    }

    /** Exports the variables, and removes the empty ones. */
    Assignments export(Map<String, String> variables) {
        variables.forEach((name, value) -> text.append(
                        value.isEmpty() ? "unset " + quoted(name) : "export " + quoted(name + "=" + value))
                .append('\n'));
        return this;
    }

    private static String quoted(Object value) {
        return "'" + value.toString().replace("'", "'\\''") + "'";
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
