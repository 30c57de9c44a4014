package io.paddock.raft.adversary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Derives a seed from the sources that the simulator runs. Each change to them explores other runs, and equal sources
 * get the same runs in any checkout.
 */
final class SourceSeed {

    private static final String SERVER = "server/src/main/java/io/paddock/server/";
    private static final String STATE_MACHINE = "state-machine/src/main/java/io/paddock/";

    /** Files and directories, from the top of the repository. */
    static final List<String> SOURCES = List.of(
            "raft/adversary/src/test/java",
            "raft/ratis/changes.txt",
            "raft/ratis/src/main/java",
            "raft/src/main/java",
            SERVER + "ensemble/admission",
            SERVER + "ensemble/leader/SessionIds.java",
            SERVER + "ensemble/lease",
            SERVER + "ensemble/protocol/ExchangeTicks.java",
            SERVER + "ensemble/protocol/LeaseGrant.java",
            SERVER + "ensemble/protocol/LeaseRequest.java",
            SERVER + "ensemble/protocol/SessionReport.java",
            SERVER + "process/LoopPulse.java",
            SERVER + "process/RestartHandler.java",
            SERVER + "storage/PrivateFiles.java",
            STATE_MACHINE + "session/Owner.java",
            STATE_MACHINE + "session/Session.java",
            STATE_MACHINE + "tree/Bytes.java");

    private SourceSeed() {}

    /** Returns the first of so many consecutive seeds. Each value of {@code paddock.seed} gets its own range. */
    static long first(Path root, long paddockSeed, int runs) throws IOException {
        return of(root) + paddockSeed * runs;
    }

    /** Returns the seed of the repository in this directory. Fails if one of the {@link #SOURCES} is missing. */
    static long of(Path root) throws IOException {
        CRC32 checksum = new CRC32();
        for (Map.Entry<String, Path> file : files(root).entrySet()) {
            // Git may convert the line endings in a checkout.
            String text = Files.readString(file.getValue()).replace("\r\n", "\n");
            checksum.update((file.getKey() + '\0' + text + '\0').getBytes(UTF_8));
        }
        return checksum.getValue();
    }

    /** Returns the files that count, by their names from the top of the repository. */
    static SortedMap<String, Path> files(Path root) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        for (String source : SOURCES) {
            Path top = root.resolve(source);
            try (Stream<Path> paths = Files.walk(top)) {
                paths.filter(path -> Files.isRegularFile(path) && (path.equals(top) || isCode(path)))
                        .forEach(path ->
                                files.put(root.relativize(path).toString().replace(File.separatorChar, '/'), path));
            }
        }
        return files;
    }

    /** Leaves out tests, package descriptions, and what editors leave in a directory. */
    private static boolean isCode(Path file) {
        String name = file.getFileName().toString();
        return name.matches("[A-Z]\\w*\\.java") && !name.endsWith("Test.java");
    }
}
