package io.paddock.shell.line;

import java.util.List;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An option of the shell or of a command.
 *
 * @param label names the value in the help; empty for a flag
 * @param description the text in the help, as a format string
 */
public record CommandOption(Kind kind, String label, String description, List<String> names) {
    /** Copies the list. */
    public CommandOption {
        names = List.copyOf(names);
    }

    /** Returns an option without a value. */
    public static CommandOption flag(String description, String... names) {
        return new CommandOption(Kind.FLAG, "", description, List.of(names));
    }

    /** Returns an option with a value. */
    public static CommandOption value(String label, String description, String... names) {
        return new CommandOption(Kind.VALUE, label, description, List.of(names));
    }

    /** Returns Picocli's model of this option. */
    public OptionSpec spec() {
        OptionSpec.Builder builder =
                OptionSpec.builder(names.toArray(String[]::new)).description(description);
        return switch (kind) {
            case FLAG -> builder.type(boolean.class).build();
            case VALUE -> builder.type(String.class).paramLabel(label).build();
            case VALUES ->
                builder.type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .paramLabel(label)
                        .build();
        };
    }

    /** Whether an option has no value, one, or one for each time that it is given. */
    public enum Kind {
        FLAG,
        VALUE,
        VALUES
    }
}
