package io.paddock.server.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The limits that the operating system sets for this process.
 *
 * @param fileDescriptors the maximum number of open files ({@code ulimit -n})
 * @param openAtStart the number of open files before the first client connects
 * @param threads the maximum number of threads, or {@link #UNLIMITED} if unknown
 * @param heapBytes the maximum heap
 * @param directBytes the maximum of off-heap buffers
 */
public record ProcessLimits(long fileDescriptors, long openAtStart, long threads, long heapBytes, long directBytes) {

    /** There is no limit, or it is unknown. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** Log and store need more files as the data grows, also while files are being replaced. */
    private static final int OWN_FILES_MIN = 400;

    private static final int OWN_PARTS = 4;

    /** Enough to keep the tables of 32 GB open. Beyond it, log and store get a smaller share. */
    private static final int OWN_FILES_AMPLE = 2_048;

    private static final int AMPLE_PARTS = 16;
    private static final int STORE_FILES_MIN = 40;
    private static final int SCRATCH_FILES_MIN = 32;
    /** These descriptors stay for the log, transfers and checks. */
    private static final int OTHER_FILES = 256;

    private static final Path CONTAINER_LIMIT = Path.of("/sys/fs/cgroup/pids.max");
    private static final Path SYSTEM_LIMITS = Path.of("/proc/self/limits");
    private static final String THREADS = "Max processes";
    private static final String FILES = "Max open files";

    /** Java's beans fail without {@code /proc}, without a free descriptor, and with some cgroups. */
    private static final OptionalWork READING = new OptionalWork("read the limits of this process from Java");

    /** Returns the current limits of this process. */
    public static ProcessLimits ofThisProcess() {
        return of(
                ManagementFactory::getOperatingSystemMXBean, text(SYSTEM_LIMITS).orElse(""));
    }

    /** @param limits the kernel's table, which also replaces a bean that fails */
    static ProcessLimits of(Supplier<OperatingSystemMXBean> system, String limits) {
        long most = READING.get(() -> system.get() instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : UNLIMITED)
                .orElseGet(() -> limitIn(limits, FILES));
        long open = READING.get(() ->
                        system.get() instanceof UnixOperatingSystemMXBean unix ? unix.getOpenFileDescriptorCount() : 0L)
                .orElse(0L);
        long threads = Math.min(firstNumber(text(CONTAINER_LIMIT).orElse("")), threadsIn(limits));
        long heap = Runtime.getRuntime().maxMemory();
        return new ProcessLimits(
                most > 0 ? most : UNLIMITED,
                open,
                threads,
                heap,
                READING.get(ProcessLimits::directBytesMax).orElse(heap));
    }

    /** Equals the maximum heap unless a flag sets it. */
    private static long directBytesMax() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        long flag = Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
        return flag > 0 ? flag : Runtime.getRuntime().maxMemory();
    }

    /** Returns an empty value if the system does not have this file. */
    private static Optional<String> text(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException notThere) {
            return Optional.empty();
        }
    }

    static long threadsIn(String limits) {
        return limitIn(limits, THREADS);
    }

    private static long limitIn(String limits, String name) {
        return limits.lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> firstNumber(line.substring(name.length())))
                .findFirst()
                .orElse(UNLIMITED);
    }

    private static long firstNumber(String text) {
        String first = text.strip().split("\\s+", 2)[0];
        return first.matches("\\d{1,18}") ? Long.parseLong(first) : UNLIMITED;
    }

    /** Returns how many files the store may keep open. It closes files when it needs more. */
    public int storeFilesMax() {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(STORE_FILES_MIN, ownFiles() / 2));
    }

    /** Returns the same for the store that replays the past. Opening a table costs far more than a lookup in it. */
    public int scratchFilesMax() {
        return Math.max(SCRATCH_FILES_MIN, storeFilesMax() - OTHER_FILES);
    }

    /** Returns how many client connections leave enough file descriptors for log and store. */
    public int connectionsMax() {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, fileDescriptors - openAtStart - ownFiles()));
    }

    /** Returns a share of the limit, but at most half of what remains. */
    private long ownFiles() {
        long left = Math.max(0, fileDescriptors - openAtStart);
        long share = Math.max(Math.min(OWN_FILES_AMPLE, fileDescriptors / OWN_PARTS), fileDescriptors / AMPLE_PARTS);
        return Math.min(left / 2, Math.max(OWN_FILES_MIN, share));
    }

    @Override
    public String toString() {
        return text(fileDescriptors) + " file descriptors, which is enough for " + text(connectionsMax())
                + " connections; " + text(threads) + " threads; " + (heapBytes >> 20) + " MB of heap and "
                + (directBytes >> 20) + " MB of direct memory";
    }

    private static String text(long limit) {
        return limit >= Integer.MAX_VALUE ? "any number of" : String.valueOf(limit);
    }
}
