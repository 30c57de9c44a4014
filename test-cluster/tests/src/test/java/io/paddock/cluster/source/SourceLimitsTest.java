package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks in all modules, including tests, that a method has at most 60 lines. */
@Tag("short")
final class SourceLimitsTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final int METHOD_LINES_MAX = 60;

    @Test
    void methodsAreShort() throws IOException {
        List<Path> sources = sources();
        List<String> tooLong = new ArrayList<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null,
                    files,
                    problem -> {},
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                measure(unit, Trees.instance(task).getSourcePositions(), tooLong);
            }
        }

        assertThat(sources).hasSizeGreaterThan(500);
        assertThat(tooLong).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file ->
                            file.toString().endsWith(".java") && file.toString().contains("/src/"))
                    .filter(file -> !file.toString().contains("/target/"))
                    .toList();
        }
    }

    private static void measure(CompilationUnitTree unit, SourcePositions positions, List<String> tooLong) {
        String file =
                Path.of(unit.getSourceFile().getName()).getFileName().toString().replace(".java", "");
        LineMap lines = unit.getLineMap();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void unused) {
                long end = positions.getEndPosition(unit, method);
                long size = end < 0
                        ? 0
                        : lines.getLineNumber(end) - lines.getLineNumber(positions.getStartPosition(unit, method)) + 1;
                String name = file + "." + method.getName();
                if (size > METHOD_LINES_MAX) {
                    tooLong.add(name + " has " + size + " lines");
                }
                return super.visitMethod(method, null);
            }
        }.scan(unit, null);
    }
}
