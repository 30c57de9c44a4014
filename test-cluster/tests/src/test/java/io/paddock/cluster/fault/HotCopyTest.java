package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

/**
 * Copies the directory of a standalone server as {@code tar} does, but in a random order, and with writes between any two
 * steps. Those roll segments, flush the store and replace checkpoints.
 */
final class HotCopyTest {
    private static final int COPIES = Integer.getInteger("paddock.copies", 10);
    private static final int SESSION_TIMEOUT_MS = 40_000;

    private final Random random = new Random(Long.getLong("paddock.seed", 1));
    private int written;
    private int bytesMax;
    private boolean hasMissedSegment;
    private long checkpoint;

    /**
     * @param least the number of writes that it must have, unless its log has a gap
     * @param checkpoint the last entry of its newest complete checkpoint, or 0
     */
    private record Copy(Path directory, int least, int most, long checkpoint) {}

    @Test
    void eachCopyOfARunningStandaloneServerStartsWithAPrefixOfItsWrites() throws Exception {
        EnsembleSettings settings =
                EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded().withConfig("paddock.snapshotLogBytes", "2m");
        FaultTrial.run(settings, ensemble -> {
            ServerProcess server = ensemble.server(1);
            createAt(server, "/writes", new byte[0]);
            List<Copy> copies = new ArrayList<>();
            try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
                for (int i = 0; i < COPIES; i++) {
                    Path target = ensemble.folder().resolve("copy-" + i);
                    int before = written;
                    hasMissedSegment = false;
                    checkpoint = 0;
                    bytesMax = i % 3 == 0 ? 100 : 40_000;
                    copy(server.dataFolder(), target, client.zookeeper());
                    copies.add(new Copy(target, hasMissedSegment ? 0 : before, written, checkpoint));
                }
            }
            long otherEntries = Long.parseLong(server.words().digests().get("applied_index")) - written;
            for (Copy copy : copies) {
                server.stop();
                server.putBack(copy.directory());
                server.start();
                assertStarted(server, copy, Math.toIntExact(copy.checkpoint() - otherEntries));
            }
            server.stop();
            server.start();
            server.awaitServing(soon());

            assertThat(logOf(server).split("is a copy that was made while the server ran", -1))
                    .hasSize(COPIES + 1);
        });
    }

    @Test
    void aCopyThatLacksAcknowledgedWritesIsReportedAsARollback() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded(), ensemble -> {
            ServerProcess server = ensemble.server(1);
            Path incomplete = ensemble.folder().resolve("incomplete");
            createAt(server, "/writes", new byte[0]);
            bytesMax = 100;
            try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
                copy(server.dataFolder(), incomplete, client.zookeeper());
                client.zookeeper().create("/lost", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            Path mark = LogDamage.openSegment(server).orElseThrow().resolveSibling("flushed");
            server.stop();
            Files.write(incomplete.resolve(server.dataFolder().relativize(mark)), Files.readAllBytes(mark));
            server.putBack(incomplete);

            for (int start = 0; start < 2; start++) {
                server.start();
                createAt(server, "/later" + start, new byte[0]);

                assertThat(EmbeddedShell.outputOf(server.connectString(), "health", "-p"))
                        .contains("was rolled back to entry");
                server.stop();
            }
            assertThat(logOf(server)).containsOnlyOnce("the ensemble was rolled back");
        });
    }

    private void copy(Path from, Path to, ZooKeeper client) throws Exception {
        try {
            if (Files.isDirectory(from)) {
                List<Path> files;
                try (Stream<Path> listed = Files.list(from)) {
                    files = new ArrayList<>(listed.sorted().toList());
                }
                Collections.shuffle(files, random);
                Files.createDirectory(to);
                for (Path file : files) {
                    write(client);
                    copy(file, to.resolve(file.getFileName()), client);
                }
                // A checkpoint does not change, and loses its name before it loses a file.
                String name = from.getFileName().toString();
                if (from.getParent().endsWith("checkpoints") && name.matches("\\d+_\\d+") && Files.exists(from)) {
                    checkpoint = Math.max(checkpoint, Long.parseLong(name.substring(name.indexOf('_') + 1)));
                }
            } else if (from.endsWith("server.lock") || from.endsWith("in_use.lock") || from.endsWith("LOCK")) {
                // Closing a file would release the locks that the server in this process holds on it.
                Files.createFile(to);
            } else {
                // The size is from an earlier moment than the content.
                int size = Math.toIntExact(Files.size(from));
                write(client);
                Files.write(to, Arrays.copyOf(Files.readAllBytes(from), size));
            }
        } catch (NoSuchFileException vanished) {
            hasMissedSegment |= from.getFileName().toString().startsWith("log_");
        }
    }

    private void write(ZooKeeper client) throws Exception {
        if (random.nextBoolean()) {
            byte[] data = new byte[random.nextInt(bytesMax)];
            random.nextBytes(data);
            client.create("/writes/" + written++, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    /** That needs a checkpoint and a purge of the log between the copies of two directories, and one of the store. */
    private static boolean hasGap(ServerProcess server) throws IOException {
        try (Stream<Path> files =
                Files.list(LogDamage.openSegment(server).orElseThrow().getParent())) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("unused-"));
        }
    }

    private static void assertStarted(ServerProcess server, Copy copy, int inCheckpoint) throws Exception {
        createAt(server, "/later", new byte[0]);
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            List<String> found = client.zookeeper().getChildren("/writes", false);
            System.out.println(copy + " has " + found.size() + " writes, its checkpoint at least " + inCheckpoint);
            assertThat(found)
                    .as("%s", copy)
                    .hasSizeGreaterThanOrEqualTo(inCheckpoint)
                    .hasSizeBetween(hasGap(server) ? 0 : copy.least(), copy.most())
                    .containsExactlyInAnyOrderElementsOf(IntStream.range(0, found.size())
                            .mapToObj(String::valueOf)
                            .toList());
        }
    }
}
