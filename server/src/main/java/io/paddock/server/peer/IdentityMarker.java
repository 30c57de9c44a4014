package io.paddock.server.peer;

import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.Properties;

/**
 * The identity of this server, in a file of its data directory: the ensemble, the id, the incarnation, which increases
 * with each start, and whether the server ever had a log. It allows the server to refuse the directory of another
 * server, and to distinguish a lost log from a new server. See docs/decisions/0001-wiped-servers.md.
 *
 * <p>Guarded by this.
 */
public final class IdentityMarker {

    private static final String FILE = "identity";
    private static final String FORMAT = "1";

    private final Path file;
    private final String cluster;
    private final int server;
    private final long previousIncarnation;
    private volatile long incarnation;
    private boolean hadHistory;

    private IdentityMarker(
            Path file, String cluster, int server, long previousIncarnation, long incarnation, boolean hadHistory) {
        this.file = file;
        this.cluster = cluster;
        this.server = server;
        this.previousIncarnation = previousIncarnation;
        this.incarnation = incarnation;
        this.hadHistory = hadHistory;
    }

    /** Returns the id of the server whose data is in this directory, if there is any. */
    public static OptionalInt serverAt(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(FILE);
        return Files.exists(file)
                ? OptionalInt.of(Integer.parseInt(read(file).getProperty("server")))
                : OptionalInt.empty();
    }

    private static Properties read(Path file) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Files.readString(file)));
        return properties;
    }

    /**
     * Reads the file without changing it.
     *
     * @param nowMs the current time, which is the minimum for the new incarnation, so that it increases even if the
     *     file was lost
     * @throws IOException if the directory belongs to another server or ensemble
     */
    public static IdentityMarker open(Path dataDirectory, String cluster, int server, long nowMs) throws IOException {
        Path file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return new IdentityMarker(file, cluster, server, 0, Math.max(1, nowMs), false);
        }
        Properties properties = read(file);
        check(file, properties, "format", FORMAT);
        check(file, properties, "cluster", cluster);
        check(file, properties, "server", String.valueOf(server));
        long previous = Long.parseLong(properties.getProperty("incarnation", "0"));
        boolean hadHistory = Boolean.parseBoolean(properties.getProperty("hadHistory"));
        return new IdentityMarker(file, cluster, server, previous, Math.max(previous + 1, nowMs), hadHistory);
    }

    private static void check(Path file, Properties properties, String key, String expected) throws IOException {
        String found = properties.getProperty(key, "");
        if (!found.equals(expected)) {
            throw new IOException("the data directory belongs to another server: " + file + " has " + key + "=" + found
                    + " but this is " + key + "=" + expected);
        }
    }

    /** Returns the name of the ensemble. */
    public String cluster() {
        return cluster;
    }

    /** Returns the id. */
    public int server() {
        return server;
    }

    /** Returns the incarnation of the previous start, or 0. */
    public long previousIncarnation() {
        return previousIncarnation;
    }

    /** Returns the incarnation of this start. It does not change after the server was admitted. */
    public long incarnation() {
        return incarnation;
    }

    /** Returns whether the server ever had a log. */
    public synchronized boolean hadHistory() {
        return hadHistory;
    }

    /**
     * Increases the incarnation beyond what other servers have seen, for a server that continues after losing its data.
     */
    synchronized void riseAbove(long seen) {
        incarnation = Math.max(incarnation, seen + 1);
    }

    /** Ensures that the next start has an incarnation above {@code newer}. This start must end. */
    public synchronized void prepareStartAbove(long newer) throws IOException {
        riseAbove(newer);
        write();
    }

    /** Writes the incarnation to disk, before another server learns it. */
    synchronized void write() throws IOException {
        String text = "format=" + FORMAT + "\ncluster=" + cluster.replace("\\", "\\\\") + "\nserver=" + server
                + "\nincarnation=" + incarnation + "\nhadHistory=" + hadHistory + "\n";
        DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Records that there is a log. From now on, an empty log is a lost one. */
    synchronized void noteHistory() throws IOException {
        if (!hadHistory) {
            hadHistory = true;
            write();
        }
    }
}
