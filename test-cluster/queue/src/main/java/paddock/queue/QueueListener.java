package paddock.queue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Delays each test class until the queue at the socket {@code -Dtests.queue} starts it. JUnit finds it as a service.
 * Owned by the thread that runs the tests.
 *
 * <p>A class has one connection. This side sends a line with the process id, the module, the class and its claim on
 * the machine. The queue answers with one byte when the class may start. This side ends its output after the class, and the
 * queue closes the connection when it has measured the process.
 */
public final class QueueListener implements TestExecutionListener {
    /** The tags by which a class claims the machine, the strongest first. */
    private static final List<String> CLAIMS = List.of("alone", "timed");
    /** Nested classes, and tests that launch other tests, run within the turn of the outer class. */
    private static final Semaphore OUTER_CLASS = new Semaphore(1);

    private Optional<Turn> turn = Optional.empty();

    /** For JUnit's service loader. */
    public QueueListener() {}

    @Override
    public void executionStarted(TestIdentifier test) {
        String socket = System.getProperty("tests.queue");
        if (socket != null && test.getSource().orElse(null) instanceof ClassSource type && OUTER_CLASS.tryAcquire()) {
            String request = String.join(
                    "\t",
                    Long.toString(ProcessHandle.current().pid()),
                    System.getProperty("basedir"),
                    type.getClassName(),
                    claimOf(test));
            turn = Optional.of(new Turn(test, awaitStart(socket, request)));
        }
    }

    private static String claimOf(TestIdentifier test) {
        return CLAIMS.stream()
                .filter(claim -> test.getTags().contains(TestTag.create(claim)))
                .findFirst()
                .orElse("untimed");
    }

    private static SocketChannel awaitStart(String socket, String request) {
        try {
            SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
            channel.write(StandardCharsets.UTF_8.encode(request + "\n"));
            channel.read(ByteBuffer.allocate(1));
            return channel;
        } catch (IOException e) {
            throw new UncheckedIOException("expected the queue to listen at " + socket, e);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (turn.isEmpty() || !turn.get().test().equals(test)) {
            return;
        }
        try (SocketChannel channel = turn.get().channel()) {
            channel.shutdownOutput();
            channel.read(ByteBuffer.allocate(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            turn = Optional.empty();
            OUTER_CLASS.release();
        }
    }

    private record Turn(TestIdentifier test, SocketChannel channel) {}
}
