package io.paddock.shell.command;

import io.paddock.shell.line.CommandOption;
import io.paddock.shell.line.ParsedWords;
import io.paddock.shell.line.UsageText;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * A builder for the options and parameters of a command.
 *
 * <p>A thin layer over Picocli's programmatic model (no annotations, no reflection: the shell starts faster) that adds
 * zkCli's rule for negative numbers: {@code set /x -5} sets -5, while {@code set /x -q} is an unknown option. It
 * builds that model only for help, completion, errors and lines that are not {@linkplain ParsedWords#ofPlain plain}.
 */
public final class Syntax {
    /** The label of an argument that is a path of a znode; such arguments are completed. */
    public static final String PATH = "path";

    /** The end of the message about an unknown option. */
    public static final String DASH_ADVICE = " (put -- before arguments that start with a dash)";

    /** The labels of words that are completed as local files. */
    private static final Set<String> FILES = Set.of("backup", "command", "file", "folder", "source", "target");

    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-\\.?\\d.*");
    private static final String REST = "..*";
    private static final int UNMATCHED_SHOWN_MAX = 10;
    private static final int EXAMPLE_WIDTH = 36;
    private static final int HELP_WIDTH = 80;

    private final String name;
    private final String summary;
    private final List<CommandOption> options = new ArrayList<>();
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<Example> examples = new ArrayList<>();
    private final Map<String, List<String>> choices = new HashMap<>();
    private final Map<String, String> statuses = new TreeMap<>();
    private boolean hasRest;
    private boolean hasProgram;
    private boolean isTwoForDifferences;

    private Syntax(String name, String summary) {
        this.name = name;
        this.summary = summary;
    }

    /** Begins a command with its name and a summary of one sentence. */
    public static Syntax named(String name, String summary) {
        return new Syntax(name, summary);
    }

    /** Adds an option without a value. */
    public Syntax flag(String description, String... names) {
        options.add(CommandOption.flag(escape(description), names));
        return this;
    }

    /** Adds an option with a value. */
    public Syntax value(String label, String description, String... names) {
        options.add(CommandOption.value(label, escape(description), names));
        return this;
    }

    /** Adds an option with a value that may be given several times. */
    public Syntax values(String label, String description, String... names) {
        options.add(new CommandOption(CommandOption.Kind.VALUES, label, escape(description), List.of(names)));
        return this;
    }

    /** Adds an argument that must be there. */
    public Syntax argument(String label, String description) {
        return positional(label, description, "1");
    }

    /** Adds an argument that may be left out. */
    public Syntax optional(String label, String description) {
        return positional(label, description, "0..1");
    }

    /** Lets any number of arguments follow. */
    public Syntax rest(String label, String description) {
        hasRest = true;
        return positional(label, description, "0" + REST);
    }

    /** Lets a program follow the arguments, but only after {@code --}, so that no stray word is run. */
    public Syntax program(String description) {
        hasProgram = true;
        return rest("command", description);
    }

    /** Names the words that complete the argument or value with this label. */
    public Syntax choices(String label, List<String> words) {
        choices.put(label, List.copyOf(words));
        return this;
    }

    /** Explains in the help a status that has a special meaning for this command. */
    public Syntax status(ExitStatus status, String meaning) {
        statuses.put(Integer.toString(status.code()), meaning);
        return this;
    }

    /** Explains in the help that the command passes on the status of a program. */
    public Syntax statusOfProgram(String meaning) {
        statuses.put("any", meaning);
        return this;
    }

    /** Reserves status 2 for differences; an invalid command line then exits with status 1. */
    public Syntax twoIsForDifferences(String meaning) {
        isTwoForDifferences = true;
        return status(ExitStatus.REFUSED, "an error, also an invalid command line")
                .status(ExitStatus.DIFFERENT, meaning);
    }

    /** Returns whether status 2 reports differences. */
    public boolean isTwoForDifferences() {
        return isTwoForDifferences;
    }

    /** Adds an example to the help. */
    public Syntax example(String line, String meaning) {
        examples.add(new Example(line, meaning));
        return this;
    }

    /** The command's name. */
    public String name() {
        return name;
    }

    /** Returns the summary of the command. */
    public String summary() {
        return summary;
    }

    /** Returns the examples of the help. */
    public List<Example> examples() {
        return List.copyOf(examples);
    }

    /** Returns the kind of the word that begins with {@code typed} and follows these options and arguments. */
    public ExpectedWord expectedAfter(List<String> words, String typed) {
        if (typed.startsWith("@")) {
            return ExpectedWord.FILE;
        }
        CommandSpec spec = spec();
        List<String> labels = parameters.stream().map(Parameter::label).toList();
        int position = 0;
        boolean hasOptions = true;
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            OptionSpec option = spec.optionsMap().get(word);
            if (!hasOptions || !word.startsWith("-") || word.equals("-")) {
                position++;
            } else if (word.equals("--")) {
                hasOptions = false;
            } else if (option != null && option.arity().max() > 0) {
                i++;
                if (i == words.size()) {
                    return expected(option.paramLabel());
                }
            }
        }
        if (hasOptions && typed.startsWith("-")) {
            return ExpectedWord.oneOf(spec.optionsMap().keySet());
        }
        boolean isArgument = position < labels.size() || hasRest;
        return isArgument ? expected(labels.get(Math.min(position, labels.size() - 1))) : ExpectedWord.TEXT;
    }

    private ExpectedWord expected(String label) {
        if (choices.containsKey(label)) {
            return ExpectedWord.oneOf(choices.get(label));
        }
        if (label.startsWith(PATH)) {
            return ExpectedWord.ZNODE;
        }
        return FILES.contains(label) ? ExpectedWord.FILE : ExpectedWord.TEXT;
    }

    /** The first line of the help, which a usage error shows. */
    public String synopsis() {
        return UsageText.synopsisOf(spec()).strip();
    }

    /** The whole help with the examples. */
    public String help() {
        CommandSpec spec = spec();
        if (!examples.isEmpty()) {
            List<String> footer = new ArrayList<>();
            footer.add("");
            footer.add("Examples:");
            examples.forEach(example -> example.helpLines().forEach(line -> footer.add(escape(line))));
            spec.usageMessage().footer(footer.toArray(String[]::new));
        }
        return UsageText.of(new CommandLine(spec)).stripTrailing();
    }

    /** Reads the words after the command's name, or fails and shows the synopsis. */
    public ParsedWords parse(List<String> words) {
        ParsedWords parsed = parsePlain(words).orElseGet(() -> parseWithPicocli(words));
        if (hasProgram && !parsed.has("--help")) {
            int programWords = parsed.arguments().size() - (parameters.size() - 1);
            int dashes = words.indexOf("--");
            boolean isStray = programWords > (dashes < 0 ? 0 : words.size() - dashes - 1);
            if (isStray || dashes == words.size() - 1) {
                throw usage("Expected one path, and optionally -- and a program");
            }
        }
        if (!parsed.has("--help")) {
            Contradictions.find(name, parsed).ifPresent(contradiction -> {
                throw usage(contradiction);
            });
        }
        return parsed;
    }

    private CommandLine parser() {
        return new CommandLine(spec())
                .setExpandAtFiles(false)
                .setUnmatchedOptionsArePositionalParams(true)
                .setUnmatchedArgumentsAllowed(true)
                .setOverwrittenOptionsAllowed(true);
    }

    Optional<ParsedWords> parsePlain(List<String> words) {
        return ParsedWords.ofPlain(options, words, ParsedWords.OptionsEnd.AT_DASHES)
                .filter(plain -> accepts(plain.arguments()));
    }

    private boolean accepts(List<String> arguments) {
        boolean isComplete = parameters.stream().skip(arguments.size()).noneMatch(Parameter::isRequired);
        boolean hasRoom = hasRest || arguments.size() <= parameters.size();
        return isComplete && hasRoom;
    }

    ParsedWords parseWithPicocli(List<String> words) {
        CommandLine parser = parser();
        try {
            ParseResult result = parser.parseArgs(words.toArray(String[]::new));
            if (!result.isUsageHelpRequested()) {
                refuseUnknownOptions(words, result);
                refuseTooMany(parser, result.unmatched());
                refuseRepeats(result);
            }
            return ParsedWords.of(result);
        } catch (ParameterException e) {
            throw usage(e.getMessage());
        }
    }

    /** A usage error of this command, with its synopsis. */
    public ShellFailure usage(String message) {
        return ShellFailure.usage(message + System.lineSeparator() + "Usage: " + synopsis());
    }

    private void refuseUnknownOptions(List<String> words, ParseResult result) {
        int dashes = words.indexOf("--");
        int afterDashes = dashes < 0 ? 0 : words.size() - dashes - 1;
        List<String> arguments = ParsedWords.of(result).arguments();
        int beforeDashes = arguments.size() + result.unmatched().size() - afterDashes;
        for (String word : arguments.subList(0, Math.clamp(beforeDashes, 0, arguments.size()))) {
            if (word.length() > 1
                    && word.startsWith("-")
                    && !NEGATIVE_NUMBER.matcher(word).matches()) {
                throw usage("Unknown option: '" + word + "'" + DASH_ADVICE);
            }
        }
    }

    private void refuseRepeats(ParseResult result) {
        for (OptionSpec option : result.matchedOptionsSet()) {
            if (option.type() == String.class
                    && Set.copyOf(option.originalStringValues()).size() > 1) {
                throw usage(option.longestName() + " is given twice, with different values; leave one out");
            }
        }
    }

    /** Picocli's own check takes quadratic time for many words, and its message repeats them all. */
    private void refuseTooMany(CommandLine parser, List<String> unmatched) {
        if (!unmatched.isEmpty()) {
            List<String> first = unmatched.subList(0, Math.min(UNMATCHED_SHOWN_MAX, unmatched.size()));
            String more = first.size() == unmatched.size() ? "" : " and " + (unmatched.size() - first.size()) + " more";
            throw usage(new UnmatchedArgumentException(parser, first).getMessage() + more);
        }
    }

    private Syntax positional(String label, String description, String arity) {
        parameters.add(new Parameter(label, description, arity));
        return this;
    }

    /** Returns Picocli's model of the command, without the examples. */
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name(name).interpolateVariables(false);
        spec.usageMessage().description(escape(summary)).synopsisHeading("Usage: ");
        if (!statuses.isEmpty()) {
            spec.usageMessage()
                    .exitCodeListHeading("%nSpecial exit statuses:%n")
                    .exitCodeList(statuses);
        }
        spec.addOption(OptionSpec.builder("-?", "--help")
                .usageHelp(true)
                .description("print this help")
                .build());
        options.forEach(option -> spec.addOption(option.spec()));
        for (int i = 0; i < parameters.size(); i++) {
            spec.addPositional(parameters.get(i).spec(i));
        }
        return spec;
    }

    /** Picocli formats its texts; ours are plain. */
    private static String escape(String text) {
        return text.replace("%", "%%");
    }

    /** A command line of the help, and what it does. */
    public record Example(String line, String meaning) {
        /** The meaning gets a line of its own if the example is long. */
        private List<String> helpLines() {
            String row = String.format(Locale.ROOT, "  %-" + EXAMPLE_WIDTH + "s %s", line, meaning);
            return line.length() <= EXAMPLE_WIDTH && row.length() <= HELP_WIDTH
                    ? List.of(row)
                    : List.of("  " + line, "      " + meaning);
        }
    }

    private record Parameter(String label, String description, String arity) {
        boolean isRequired() {
            return arity.equals("1");
        }

        PositionalParamSpec spec(int index) {
            PositionalParamSpec.Builder builder =
                    PositionalParamSpec.builder().arity(arity).paramLabel(label).description(escape(description));
            if (arity.endsWith(REST)) {
                return builder.index(index + REST)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .build();
            }
            return builder.index(Integer.toString(index))
                    .required(isRequired())
                    .type(String.class)
                    .build();
        }
    }
}
