package io.paddock.server.process;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command line as Java's launcher reads it, with argument files and the options from the environment.
 *
 * @param options the JVM options; a later one overrides an earlier one
 * @param classPath the class path as it was given, or the file after {@code -jar}
 * @param program the main class or the jar, followed by its arguments
 */
public record JavaCommand(List<String> options, String classPath, List<String> program) {
    private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");
    private static final Set<String> WITH_VALUE = Set.of(
            "-p",
            "--module-path",
            "--upgrade-module-path",
            "--add-modules",
            "--limit-modules",
            "--add-opens",
            "--add-exports",
            "--add-reads",
            "--patch-module",
            "--enable-native-access");
    private static final String OPTIONS_FILE = "-XX:VMOptionsFile=";
    private static final Pattern WORD = Pattern.compile("#.*|(?:\"[^\"]*+\"|'[^']*+'|[^\\s\"']++)++");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");
    private static final Pattern HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(.+)");
    private static final Pattern SIZE = Pattern.compile("(?i)([0-9]{1,18}) ?([kmgt]?)b?");

    /** In an argument file, quotes contain escapes, and end with their line unless a backslash continues it. */
    private static final Pattern FILE_QUOTED =
            Pattern.compile("([\"'])((?:\\\\[\r\n]\\s*+|\\\\.|(?!\\1)[^\\\\\r\n])*+)\\1?");

    private static final Pattern FILE_WORD = Pattern.compile("(?:" + FILE_QUOTED + "|[^\\s\"'#]++)*+(#.*)?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[\r\n]\\s*+|(.))");
    private static final Map<String, String> ESCAPED = Map.of("n", "\n", "r", "\r", "t", "\t", "f", "\f");

    /** Reads a file that the command line names. */
    @FunctionalInterface
    public interface OptionFiles<E extends Exception> {
        String read(String name) throws E;
    }

    /** Returns a command with only these options, whose files are already expanded. */
    public static JavaCommand of(List<String> options) {
        return new JavaCommand(List.copyOf(options), "", List.of());
    }

    /** Parses the arguments after the name of the binary. */
    public static <E extends Exception> JavaCommand parse(
            List<String> arguments, Map<String, String> environment, OptionFiles<E> files) throws E {
        Deque<String> rest = new ArrayDeque<>(words(environment.getOrDefault("JAVA_TOOL_OPTIONS", "")));
        rest.addAll(words(environment.getOrDefault("JDK_JAVA_OPTIONS", "")));
        rest.addAll(arguments);
        List<String> options = new ArrayList<>();
        String classPath = environment.getOrDefault("CLASSPATH", ".");
        while (!rest.isEmpty() && (rest.peek().startsWith("-") || rest.peek().startsWith("@"))) {
            String word = rest.pop();
            if (namesFile(word)) {
                new ArrayDeque<>(expand(List.of(word), files))
                        .descendingIterator()
                        .forEachRemaining(rest::push);
            } else if (CLASS_PATH.contains(word) && !rest.isEmpty()) {
                classPath = rest.pop();
            } else if (word.startsWith("--class-path=") || word.startsWith("-Djava.class.path=")) {
                classPath = word.substring(word.indexOf('=') + 1);
            } else {
                options.add(WITH_VALUE.contains(word) ? word + "=" + rest.poll() : word);
            }
        }
        if (options.remove("-jar") && !rest.isEmpty()) {
            classPath = rest.peek();
        }
        options.addAll(expand(words(environment.getOrDefault("_JAVA_OPTIONS", "")), files));
        return new JavaCommand(List.copyOf(options), classPath, List.copyOf(rest));
    }

    /** Returns whether an option stands for the options in a file. */
    public static boolean namesFile(String option) {
        return option.startsWith("@") || option.startsWith(OPTIONS_FILE);
    }

    /** Replaces each file by its words. Java allows only one kind of nesting: an options file in an argument file. */
    public static <E extends Exception> List<String> expand(List<String> options, OptionFiles<E> files) throws E {
        List<String> expanded = new ArrayList<>();
        for (String option : options) {
            if (option.startsWith("@")) {
                expanded.addAll(expand(argumentsIn(files.read(option.substring(1))), files));
            } else if (option.startsWith(OPTIONS_FILE)) {
                words(files.read(option.substring(OPTIONS_FILE.length()))).stream()
                        .filter(word -> !namesFile(word))
                        .forEach(expanded::add);
            } else {
                expanded.add(option);
            }
        }
        return expanded;
    }

    /** Java drops a word that a comment follows without a blank. */
    private static List<String> argumentsIn(String text) {
        return FILE_WORD
                .matcher(text)
                .results()
                .filter(word -> !word.group().isEmpty() && word.group(3) == null)
                .map(word -> FILE_QUOTED
                        .matcher(word.group())
                        .replaceAll(quoted -> Matcher.quoteReplacement(unescape(quoted.group(2)))))
                .filter(word -> !word.startsWith("@"))
                .toList();
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> escape.group(1) == null
                        ? ""
                        : Matcher.quoteReplacement(ESCAPED.getOrDefault(escape.group(1), escape.group(1))));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .filter(word -> !word.group().startsWith("#"))
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toList();
    }

    /** Returns the system properties, sorted. */
    public Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>();
        for (String option : options) {
            if (option.startsWith("-D")) {
                String[] parts = option.substring(2).split("=", 2);
                properties.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        return properties;
    }

    /** Returns the maximum heap, if an option sets it in bytes. */
    public OptionalLong heapBytesMax() {
        return heapMax().stream()
                .mapToLong(JavaCommand::bytes)
                .filter(bytes -> bytes > 0)
                .findFirst();
    }

    /** Returns the maximum heap as the last option for it states it, such as {@code 512m}. */
    public Optional<String> heapMax() {
        return options.stream()
                .map(HEAP::matcher)
                .filter(Matcher::matches)
                .map(heap -> heap.group(1))
                .reduce((earlier, later) -> later);
    }

    /** Converts a size such as {@code 512m}. Returns 0 for an invalid one, which Java reports. */
    public static long bytes(String size) {
        Matcher match = SIZE.matcher(size);
        return match.matches()
                ? Long.parseLong(match.group(1))
                        << (10 * " kmgt".indexOf(match.group(2).toLowerCase(Locale.ROOT)))
                : 0;
    }

    /** Leaves out the options, which may contain passwords. */
    @Override
    public String toString() {
        return "JavaCommand" + program;
    }
}
