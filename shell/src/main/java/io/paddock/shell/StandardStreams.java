package io.paddock.shell;

import io.paddock.shell.output.Sink;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** Opens standard output and standard error, and finds out for each whether it is a terminal. */
final class StandardStreams {
    private static final int TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 0020000;

    private StandardStreams() {}

    static Sink output() {
        StandardOutput output = new StandardOutput();
        return sink(output, Path.of("/dev/fd/1"), output::hasLostReader);
    }

    static Sink error() {
        return sink(new FileOutputStream(FileDescriptor.err), Path.of("/dev/fd/2"), () -> false);
    }

    /** Returns whether a terminal gives the input, and can show a prompt. */
    static boolean areAtTerminal() {
        return isTerminal(Path.of("/dev/fd/0"))
                && (isTerminal(Path.of("/dev/fd/1")) || isTerminal(Path.of("/dev/fd/2")));
    }

    /** Uses UTF-8 regardless of the locale, because the contents of znodes do not depend on the terminal. */
    private static Sink sink(OutputStream bytes, Path descriptor, BooleanSupplier hasLostReader) {
        return new Sink(new PrintStream(bytes, true, StandardCharsets.UTF_8), isTerminal(descriptor), hasLostReader);
    }

    /**
     * A call of isatty, also through JLine, takes too long to link for a single command. So every character device except
     * for /dev/null and /dev/full counts as a terminal.
     */
    private static boolean isTerminal(Path descriptor) {
        try {
            int type = (int) Files.getAttribute(descriptor, "unix:mode") & TYPE;
            return type == CHARACTER_DEVICE && !isDevice(descriptor, "/dev/null") && !isDevice(descriptor, "/dev/full");
        } catch (IOException | UnsupportedOperationException withoutDescriptorFiles) {
            return Shell.console().isPresent();
        }
    }

    private static boolean isDevice(Path descriptor, String name) throws IOException {
        Path device = Path.of(name);
        return Files.exists(device) && Files.isSameFile(descriptor, device);
    }
}
