package io.paddock.testing;

import java.io.Closeable;
import java.io.IOException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store.CloseableResource;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Passes a running {@link TestingServer}, or a {@link TestingCluster} of three, to the test methods or the constructor
 * of a class. All tests of the class share it. It stops after the last one.
 */
public final class PaddockExtension implements ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(PaddockExtension.class);
    private static final int CLUSTER_SIZE = 3;

    /**
     * The servers of a test class, which JUnit closes after its last test. JUnit before 5.13 closes only a
     * {@code CloseableResource}.
     */
    @SuppressWarnings("deprecation")
    private record Running(Closeable servers) implements CloseableResource, AutoCloseable {
        @Override
        public void close() throws IOException {
            servers.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestingServer.class || type == TestingCluster.class;
    }

    @Override
    @SuppressWarnings("deprecation") // JUnit 5 lacks computeIfAbsent.
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        ExtensionContext ofClass =
                context.getTestMethod().isPresent() ? context.getParent().orElse(context) : context;
        return ofClass.getStore(NAMESPACE)
                .getOrComputeIfAbsent(type, PaddockExtension::start, Running.class)
                .servers();
    }

    private static Running start(Class<?> type) {
        try {
            if (type == TestingServer.class) {
                return new Running(new TestingServer());
            }
            TestingCluster cluster = new TestingCluster(CLUSTER_SIZE);
            cluster.start();
            return new Running(cluster);
        } catch (Exception failed) {
            throw new ParameterResolutionException("cannot start Paddock", failed);
        }
    }
}
