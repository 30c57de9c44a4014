package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.MachineLoad;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** The time of the CPUs that this process may use, since the boot. */
    record CpuTicks(long busy, long all) {
        static CpuTicks read() throws IOException {
            return ofAllowed(Files.readAllLines(Path.of("/proc/stat")), Files.readString(Path.of("/proc/self/status")));
        }

        /** Takes the whole machine if a sandbox hides the mask, or numbers the CPUs in another way. */
        static CpuTicks ofAllowed(List<String> stat, String status) {
            Matcher mask = Pattern.compile("Cpus_allowed:\\s+([\\p{XDigit},]+)").matcher(status);
            BigInteger allowed = mask.find() ? new BigInteger(mask.group(1).replace(",", ""), 16) : BigInteger.ZERO;
            return stat.stream()
                    .filter(line -> line.matches("cpu\\d+ .*"))
                    .filter(line -> allowed.testBit(Integer.parseInt(line.substring(3, line.indexOf(' ')))))
                    .map(CpuTicks::parse)
                    .reduce((one, other) -> new CpuTicks(one.busy + other.busy, one.all + other.all))
                    .orElseGet(() -> parse(stat.get(0)));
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
