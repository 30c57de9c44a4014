package io.paddock.server.takeover;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
record JavaCommand(List<String> options, String classPath, List<String> program) {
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
    private static final Pattern HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,18})([kKmMgGtT]?)");

    /** Reads a file that the command line names. */
    @FunctionalInterface
    interface OptionFiles {
        String read(String name) throws IOException;
    }

    /** Parses the arguments after the name of the binary. */
    static JavaCommand parse(List<String> arguments, Map<String, String> environment, OptionFiles files)
            throws IOException {
        Deque<String> rest = new ArrayDeque<>(words(environment.getOrDefault("JAVA_TOOL_OPTIONS", "")));
        rest.addAll(words(environment.getOrDefault("JDK_JAVA_OPTIONS", "")));
        rest.addAll(arguments);
        List<String> options = new ArrayList<>();
        String classPath = environment.getOrDefault("CLASSPATH", ".");
        while (!rest.isEmpty() && (rest.peek().startsWith("-") || rest.peek().startsWith("@"))) {
            String word = rest.pop();
            if (word.startsWith("@") || word.startsWith(OPTIONS_FILE)) {
                String name = word.substring(word.startsWith("@") ? 1 : OPTIONS_FILE.length());
                // Java does not expand argument files within argument files.
                new ArrayDeque<>(words(files.read(name)).stream()
                                .filter(inner -> !inner.startsWith("@") && !inner.equals(word))
                                .toList())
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
        options.addAll(words(environment.getOrDefault("_JAVA_OPTIONS", "")));
        return new JavaCommand(List.copyOf(options), classPath, List.copyOf(rest));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .filter(word -> !word.group().startsWith("#"))
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toList();
    }

    /** Returns the system properties, sorted. */
    Map<String, String> properties() {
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
    OptionalLong heapBytesMax() {
        OptionalLong bytes = OptionalLong.empty();
        for (String option : options) {
            Matcher heap = HEAP.matcher(option);
            if (heap.matches()) {
                int power = " kmgt".indexOf(heap.group(2).toLowerCase(Locale.ROOT));
                bytes = OptionalLong.of(Long.parseLong(heap.group(1)) << (10 * power));
            }
        }
        return bytes;
    }

    /** Leaves out the options, which may contain passwords. */
    @Override
    public String toString() {
        return "JavaCommand" + program;
    }
}
