package io.paddock.shell.line;

import java.util.Comparator;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Picocli's help without colours, and with the same order of options in every locale. In Turkish, its own puts i last. */
public final class UsageText extends CommandLine.Help {
    private static final Comparator<OptionSpec> BY_NAME = Comparator.comparing(
            option -> option.shortestName().replaceFirst("^-+(?=\\w)", ""),
            Comparator.comparing((String name) -> name.toUpperCase(Locale.ROOT))
                    .thenComparing(Comparator.reverseOrder()));

    private static final Comparator<OptionSpec> FLAGS_FIRST = Comparator.comparingInt(
                    (OptionSpec option) -> option.arity().max())
            .thenComparingInt(option -> option.arity().min())
            .thenComparing(OptionSpec::isMultiValue)
            .thenComparing(BY_NAME);

    private UsageText(CommandSpec spec) {
        super(spec, defaultColorScheme(Ansi.OFF));
    }

    /** Returns the line that shows how to call a command. */
    public static String synopsisOf(CommandSpec spec) {
        return new UsageText(spec).synopsis(0);
    }

    /** Returns the whole help of a command. */
    public static String of(CommandLine command) {
        return command.setHelpFactory((spec, colours) -> new UsageText(spec)).getUsageMessage(Ansi.OFF);
    }

    @Override
    public String detailedSynopsis(int headingLength, Comparator<OptionSpec> order, boolean joinsFlags) {
        return super.detailedSynopsis(headingLength, FLAGS_FIRST, joinsFlags);
    }

    @Override
    public Comparator<OptionSpec> createDefaultOptionSort() {
        return BY_NAME;
    }
}
