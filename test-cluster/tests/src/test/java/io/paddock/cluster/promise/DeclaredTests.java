package io.paddock.cluster.promise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The test methods of all modules with their groups, read from the sources. Immutable. */
final class DeclaredTests {
    private static final Pattern TEST_CLASS = Pattern.compile("(?!.*/target/).*/src/(test|it)/.*/\\w+Test\\.java");
    private static final Pattern CLASS_LINE = Pattern.compile("(?m)^(?:\\w+ )*class ");
    /** A method with the annotations before it. Members are separated by empty lines. */
    private static final Pattern METHOD = Pattern.compile("(?m)^ +@(?:.+\\n)+? +(?:\\w+ )*void (\\w+)\\(");

    private static final Pattern TEST = Pattern.compile("@(?:Parameterized|Repeated)?Test\\b|@ArchTest\\b");

    private final List<Declared> all;

    private DeclaredTests(List<Declared> all) {
        this.all = List.copyOf(all);
    }

    static DeclaredTests below(Path root) throws IOException {
        List<Declared> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(
                            path -> TEST_CLASS.matcher(path.toString()).matches())
                    .toList()) {
                all.addAll(in(root.relativize(file), Files.readString(file)));
            }
        }
        return new DeclaredTests(all);
    }

    /** A class whose tests are inherited or generated counts as one test without a name. */
    static List<Declared> in(Path file, String source) {
        Matcher classLine = CLASS_LINE.matcher(source);
        String head = classLine.find() ? source.substring(0, classLine.start()) : "";
        List<Declared> tests = METHOD.matcher(source)
                .results()
                .filter(method -> TEST.matcher(method.group()).find())
                .map(method -> new Declared(file, method.group(1), Group.of(head + method.group())))
                .toList();
        return tests.isEmpty() ? List.of(new Declared(file, "", Group.of(head))) : tests;
    }

    List<Declared> all() {
        return all;
    }

    /** Returns the tests of all classes with this name; only those of one method if {@code method} is not empty. */
    List<Declared> named(String type, String method) {
        return all.stream()
                .filter(test -> test.type().equals(type))
                .filter(test -> method.isEmpty() || test.method().equals(method))
                .toList();
    }

    /** When a test runs. The profiles of the same names in the top pom select by the same tags. */
    enum Group {
        SAFETY,
        SURFACE,
        RELEASE;

        static Group of(String annotations) {
            if (annotations.contains("@Tag(\"release\")")) {
                return RELEASE;
            }
            return annotations.contains("@Tag(\"surface\")") ? SURFACE : SAFETY;
        }
    }

    record Declared(Path file, String method, Group group) {
        String type() {
            return file.getFileName().toString().replace(".java", "");
        }

        @Override
        public String toString() {
            return type() + "." + method;
        }
    }
}
