package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real nginx with default settings and compression, which serves a port below {@code /zk/}. {@code bin/check --long} unpacks it. */
final class Nginx implements AutoCloseable {
    private static final Path UNPACKED = Path.of("target", "nginx", "usr", "sbin", "nginx");

    private final int port = FreePorts.next();
    private final Process process;

    /** @param folder an empty one for its files */
    Nginx(Path folder, int upstream) throws IOException, InterruptedException {
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(name -> name + "_temp_path " + name + ";")
                .collect(Collectors.joining(" "));
        Path config = Files.writeString(
                folder.resolve("nginx.conf"), String.format(Locale.ROOT, """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                  access_log off;
                  %s
                  gzip on;
                  gzip_types application/json;
                  server {
                    listen 127.0.0.1:%d;
                    location /zk/ { proxy_pass http://127.0.0.1:%d/; }
                  }
                }
                """, temporary, port, upstream));
        process = new ProcessBuilder(program(), "-p", folder + "/", "-e", "stderr", "-c", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        // It writes this file after it has opened its port.
        Deadline.in(Duration.ofMinutes(1))
                .await("nginx runs", () -> Files.exists(folder.resolve("nginx.pid")) || !process.isAlive());
        assertThat(process.isAlive())
                .as(Files.readString(folder.resolve("log")))
                .isTrue();
    }

    /** Skips the test without nginx, or fails if it is required. */
    static void require() throws InterruptedException {
        Clients.require("nginx", List.of(program(), "-v"));
    }

    private static String program() {
        return Files.isExecutable(UNPACKED) ? UNPACKED.toAbsolutePath().toString() : "nginx";
    }

    /** Returns the address of the console under a name of this machine. */
    String address(String host) {
        return "http://" + host + ":" + port + "/zk/";
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
