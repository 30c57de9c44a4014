package io.paddock.server.migration.command;

import io.paddock.server.process.Printable;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.zookeeper.ZooKeeperExport;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets ZooKeeper's own Java and jars load a snapshot, with ZooKeeper's limits.
 *
 * @param record the file from which the profile was read
 */
record LoadProof(ZooKeeperProfile zooKeeper, Path record, ZooKeeperExport.Size size) {
    /*
     * A server would offer the tree on a port, without the authentication of the real one. This tool of ZooKeeper 3.4 to 3.10
     * builds the same tree with the same code, and prints the number of znodes before it lists them.
     */
    private static final String TOOL = "org.apache.zookeeper.server.SnapshotFormatter";
    private static final Pattern LOADED = Pattern.compile("ZNode Details \\(count=(\\d{1,18})\\):");
    private static final Pattern PROBLEM =
            Pattern.compile("(?:Exception in thread \"main\" |(?=Error|setpriv:|timeout:))(.*)");
    private static final int LOAD_SECONDS_MAX = 900;
    /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY_STATUS = 3;
    /** A JVM with a large limit lets its heap grow to a multiple of the live objects. */
    private static final int HEAP_GROWTH = 3;

    /** Writes the snapshot into a directory that is closed to other users. */
    @FunctionalInterface
    interface Snapshot {
        Path write() throws IOException;
    }

    /**
     * Returns a line that reports what is proved.
     *
     * @throws IOException if ZooKeeper cannot load the tree, or cannot be asked and has less heap than an estimate
     */
    String run(Snapshot snapshot) throws IOException {
        RecordedCommand command;
        try {
            command = RecordedCommand.of(zooKeeper, record);
        } catch (IOException unusable) {
            return unproved(SystemErrors.explain(unusable));
        }
        long heapBytes = Math.min(
                HEAP_GROWTH * ZooKeeperProfile.estimatedHeapBytes(size),
                zooKeeper.heapBytesMax().orElse(Long.MAX_VALUE));
        if (new FreeMemory(Path.of("/")).compareWith(heapBytes).level() != MigrationCheck.Level.OK) {
            return unproved("too little memory is free to try it");
        }
        ProcessBuilder builder = loader(command, snapshot.write());
        Process process;
        try {
            process = builder.start();
        } catch (IOException missingTool) {
            return unproved(SystemErrors.explain(missingTool));
        }
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            return judge(process, output, command.userId());
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }

    private ProcessBuilder loader(RecordedCommand command, Path snapshot) throws IOException {
        // Opening /dev/stdin needs the permission for the file, but none for its directory.
        Files.getFileAttributeView(snapshot, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
        // In a session of its own, another user's program cannot type into the operator's terminal.
        List<String> words =
                new ArrayList<>(List.of("setsid", "timeout", "-s", "KILL", Integer.toString(LOAD_SECONDS_MAX)));
        words.addAll(command.words());
        words.addAll(zooKeeper.optionsForLoading());
        // Java knows the second option since 8u92.
        words.addAll(List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+ExitOnOutOfMemoryError"));
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", TOOL, "/dev/stdin"));
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(new File("/"))
                .redirectInput(snapshot.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private String judge(Process process, BufferedReader output, int userId) throws IOException {
        String problem = "";
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher loaded = LOADED.matcher(line);
            if (loaded.matches()) {
                // ZooKeeper counts the root twice.
                return proved(Long.parseLong(loaded.group(1)) - 1, userId);
            }
            if (line.contains("FileSnap.deserialize(") && problem.matches("[\\w.]+Exception\\b.*")) {
                throw rejection(problem);
            }
            Matcher failure = PROBLEM.matcher(line);
            if (problem.isEmpty() && failure.matches()) {
                problem = failure.group(1);
            }
        }
        if (process.onExit().join().exitValue() == OUT_OF_MEMORY_STATUS) {
            throw zooKeeper.needsHeapFor(size);
        }
        return unproved("its Java has ended without a result" + (problem.isEmpty() ? "" : " (" + problem + ")"));
    }

    private String proved(long znodes, int userId) throws IOException {
        if (znodes < size.znodes()) {
            throw rejection("it finds " + znodes + " of " + size.znodes() + " znodes");
        }
        return "Proved: ZooKeeper's Java and jars load a copy with " + znodes + " znodes within its limits, as user "
                + userId + "."
                + (userId == zooKeeper.user().id()
                        ? ""
                        : " Not proved: that user " + zooKeeper.user().id() + " can run them.");
    }

    private IOException rejection(String reason) {
        return new IOException("ZooKeeper could not load the snapshot: " + reason
                + ". If another ZooKeeper will load it, delete the line java= from " + record);
    }

    private String unproved(String reason) throws IOException {
        zooKeeper.requireEstimatedHeap(size);
        return Printable.of("Not proved: that ZooKeeper loads the snapshot: " + reason + ". It needs a heap of about "
                + (ZooKeeperProfile.estimatedHeapBytes(size) >> 20) + " MB.");
    }
}
