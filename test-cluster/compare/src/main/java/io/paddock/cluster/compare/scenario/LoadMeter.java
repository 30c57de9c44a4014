package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.MachineLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Measures the load of a Linux machine from its creation on. Owned by one thread. */
final class LoadMeter implements AutoCloseable {
    private final CpuTicks first;
    private final PauseMeter pauses;

    LoadMeter() throws IOException {
        first = CpuTicks.read();
        pauses = new PauseMeter();
    }

    MachineLoad load() throws IOException {
        return new MachineLoad(CpuTicks.read().busyPercentSince(first), pauses.longestMs());
    }

    @Override
    public void close() {
        pauses.close();
    }

    /** The time of all CPUs since the boot. */
    record CpuTicks(long busy, long all) {
        static CpuTicks read() throws IOException {
            return parse(Files.readAllLines(Path.of("/proc/stat")).get(0));
        }

        /** The fields are user, nice, system, idle, iowait, irq, softirq and steal. Later ones repeat a part of these. */
        static CpuTicks parse(String line) {
            long[] ticks = Stream.of(line.split(" +"))
                    .skip(1)
                    .limit(8)
                    .mapToLong(Long::parseLong)
                    .toArray();
            long all = Arrays.stream(ticks).sum();
            return new CpuTicks(all - ticks[3] - ticks[4], all);
        }

        long busyPercentSince(CpuTicks earlier) {
            return 100 * (busy - earlier.busy) / Math.max(1, all - earlier.all);
        }
    }
}
