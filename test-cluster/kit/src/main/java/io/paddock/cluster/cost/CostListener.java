package io.paddock.cluster.cost;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends the {@link Cost} of each test class and method to the file that {@code -Dcluster.costs} names. JUnit finds it
 * as a service. Any thread.
 */
public final class CostListener implements TestExecutionListener {
    private final Optional<Path> file =
            Optional.ofNullable(System.getProperty("cluster.costs")).map(Path::of);
    private final Map<TestIdentifier, Cost> begun = new ConcurrentHashMap<>();

    /** For JUnit's service loader. */
    public CostListener() {}

    @Override
    public void executionStarted(TestIdentifier test) {
        // The invocations of a parameterized class or method have its source, and count as its parts.
        if (!test.getUniqueIdObject().getLastSegment().getType().endsWith("-invocation")) {
            begun.put(test, Cost.now());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Cost start = begun.remove(test);
        Optional<String> name = test.getSource().flatMap(CostListener::name);
        if (start != null && name.isPresent() && file.isPresent()) {
            append(file.get(), Cost.now().since(start).columns() + "\t" + name.get() + "\n");
        }
    }

    private static Optional<String> name(TestSource source) {
        if (source instanceof MethodSource method) {
            return Optional.of(method.getClassName() + "#" + method.getMethodName());
        }
        return source instanceof ClassSource type ? Optional.of(type.getClassName()) : Optional.empty();
    }

    /** Several JVMs share the file, so each line is one write. */
    private static void append(Path file, String line) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
