package io.paddock.cluster.bench.steady;

import io.paddock.cluster.bench.servers.JvmProbe;
import io.paddock.cluster.bench.servers.OwnServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Measures the resources that the average server uses. Owned by one thread. It leaves out the measurements that the
 * operating system does not provide.
 */
final class ResourceMeter {
    private static final double BYTES_PER_KIB = 1024;
    private static final int SECTOR_BYTES = 512;
    private static final int SECTORS_WRITTEN_FIELD = 6;
    private static final String WRITTEN = "write_bytes: ";

    private final OwnServers servers;
    private final Counters cpuMs = new Counters();
    private final Counters processBytes = new Counters();
    private final Counters diskBytes = new Counters();
    private final OptionalLong diskBytesAtStart = bytesWrittenToDisk();

    /** Create it before the servers start. */
    ResourceMeter(OwnServers servers) {
        this.servers = servers;
    }

    /** Reads the counters of a server. Call it before you stop the server, because they vanish with its process. */
    void sample(int server) {
        ProcessHandle process = servers.process(server);
        process.info().totalCpuDuration().ifPresent(used -> cpuMs.update(process.pid(), used.toMillis()));
        for (String line : lines(Path.of("/proc", Long.toString(process.pid()), "io"))) {
            if (line.startsWith(WRITTEN)) {
                processBytes.update(process.pid(), Long.parseLong(line.substring(WRITTEN.length())));
            }
        }
    }

    /** Returns the current memory and the other resources used since the previous call, by their labels. */
    Map<String, Double> take() {
        int size = servers.setup().size();
        IntStream.range(0, size).forEach(this::sample);
        diskBytesAtStart.ifPresent(
                start -> diskBytes.update(0, bytesWrittenToDisk().orElseThrow() - start));
        Map<String, Double> values = new LinkedHashMap<>();
        cpuMs.take(size).ifPresent(value -> values.put("CPU time, ms", value));
        IntStream.range(0, size)
                .mapToObj(server -> JvmProbe.memoryMib(servers.process(server)))
                .flatMapToDouble(OptionalDouble::stream)
                .average()
                .ifPresent(value -> values.put("resident memory, MB", value));
        processBytes.take(size * BYTES_PER_KIB).ifPresent(value -> values.put("written by the process, KB", value));
        diskBytes.take(size * BYTES_PER_KIB).ifPresent(value -> values.put("written to disk, KB", value));
        return values;
    }

    /** Reads the counter of the device with the temporary directory, in which all servers keep their data. */
    private static OptionalLong bytesWrittenToDisk() {
        try {
            Path device = Path.of(Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir")))
                    .name());
            if (!device.startsWith("/dev") || !Files.exists(device)) {
                return OptionalLong.empty();
            }
            return lines(Path.of("/sys/class/block")
                            .resolve(device.toRealPath().getFileName())
                            .resolve("stat"))
                    .stream()
                    .mapToLong(
                            line -> SECTOR_BYTES * Long.parseLong(line.strip().split(" +", -1)[SECTORS_WRITTEN_FIELD]))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
