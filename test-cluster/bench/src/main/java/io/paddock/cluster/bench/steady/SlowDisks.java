package io.paddock.cluster.bench.steady;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Delays the fsyncs of servers with {@code slow-disks.c}, which needs Linux and a C compiler. Owned by one thread. */
final class SlowDisks implements AutoCloseable {
    private final Path directory;

    /** The behaviour of a disk, with its line for the library. */
    enum Speed {
        CLOUD("2000 2000 1"),
        HICCUPS("2000 100000 200"),
        SLOW("50000 50000 1");

        private final String line;

        Speed(String line) {
            this.line = line;
        }
    }

    SlowDisks() throws IOException {
        directory = Files.createTempDirectory("paddock-disks-");
    }

    /** Compiles the library, and returns the variables that load it. */
    Map<String, String> compile() throws IOException, InterruptedException {
        Path source = directory.resolve("slow-disks.c");
        String library = directory.resolve("slow-disks.so").toString();
        try (InputStream in = SlowDisks.class.getResourceAsStream("slow-disks.c")) {
            Files.copy(Objects.requireNonNull(in), source);
        }
        Process compiler = new ProcessBuilder("cc", "-O2", "-shared", "-fPIC", "-o", library, source.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (compiler.waitFor() != 0) {
            throw new IOException("cc failed: " + output);
        }
        return Map.of("LD_PRELOAD", library, "BENCH_DISKS", directory.toString());
    }

    void set(ProcessHandle server, Speed speed) {
        try {
            Files.writeString(directory.resolve(Long.toString(server.pid())), speed.line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
