package io.paddock.upstream;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the tests of a package, and writes the outcome of each to a properties file. */
final class OutcomeRecorder implements TestExecutionListener {
    static final String PASSED = "passed";

    private static final String PARALLEL = "junit.jupiter.execution.parallel.";

    private final Properties outcomes = new Properties();

    /** Takes the package and the file. */
    public static void main(String[] arguments) throws IOException {
        OutcomeRecorder recorder = new OutcomeRecorder();
        // The tests mostly wait.
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectPackage(arguments[0]))
                .configurationParameter(PARALLEL + "enabled", "true")
                .configurationParameter(PARALLEL + "mode.classes.default", "concurrent")
                .configurationParameter(PARALLEL + "config.strategy", "fixed")
                .configurationParameter(PARALLEL + "config.fixed.parallelism", "6");
        LauncherFactory.create().execute(request.build(), recorder);
        try (OutputStream out = Files.newOutputStream(Path.of(arguments[1]))) {
            recorder.outcomes.store(out, null);
        }
        // A fault can leave threads of Ratis behind.
        System.exit(0);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable().ifPresent(Throwable::printStackTrace);
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            String name = method.getJavaClass().getSimpleName() + "#" + method.getMethodName();
            outcomes.setProperty(
                    name, result.getThrowable().map(OutcomeRecorder::reason).orElse(PASSED));
        }
    }

    /** Returns the message of a failed assertion without the values that JUnit appends. */
    private static String reason(Throwable failure) {
        return failure instanceof AssertionError
                ? String.valueOf(failure.getMessage()).split(" ==> ", -1)[0]
                : failure.toString();
    }
}
