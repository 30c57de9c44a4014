package io.paddock.cluster.past;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Draws writers that recreate znodes and change ACLs, and then limits, backups, a full disk or a later clock. A restore
 * with random options must change only what its plan lists. The model consists of copies of the tree.
 */
final class UndoModelTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int ROUNDS = Integer.getInteger("paddock.past.rounds", 18);
    private static final List<String> PATHS = List.of("/m/a", "/m/a", "/m/a/x", "/m/b", "/m/q", "/m/q");
    private static final List<String> CHOICES = List.of("", " --recreated keep", " --recreated overwrite");
    private static final String NO_RESERVE = "-Dpaddock.diskReserveBytes=0";

    private enum Event {
        NONE,
        LIMIT,
        BACKUP,
        FULL_DISK,
        LATER_CLOCK
    }

    private record Copy(String data, List<ACL> acl, long czxid, int next) {}

    private final Random random = new Random(SEED);
    private final Map<String, Integer> usedNumbers = new HashMap<>();

    @TempDir
    private Path directory;

    private ServerProcess server;

    @Test
    void aRestoreLosesNoLaterWriteUnlessItsPlanListsIt() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded())) {
            server = ensemble.server(1);
            start(NO_RESERVE);
            run("create /m");
            List<Event> events = new ArrayList<>(List.of(Event.values()));
            while (events.size() < ROUNDS) {
                events.add(List.of(Event.NONE, Event.LIMIT, Event.BACKUP).get(random.nextInt(3)));
            }
            Collections.shuffle(events, random);
            for (Event event : events) {
                round(event);
            }
        } catch (AssertionError failed) {
            throw new AssertionError("seed " + SEED + ": " + failed, failed);
        }
    }

    private void round(Event event) throws Exception {
        Map<String, Copy> earlier = write(10);
        String source = "--at " + run("set -s / mark").replaceFirst("(?s).*mZxid = (\\w+).*", "$1");
        if (event == Event.BACKUP) {
            Path file = directory.resolve("backup" + random.nextLong());
            run("snapshot save " + file);
            source = "--from " + file;
        }
        usedNumbers.clear();
        Map<String, Copy> before = write(20);
        disturb(event);
        String options = CHOICES.get(random.nextInt(CHOICES.size()))
                + (random.nextBoolean() ? " --prune" : "")
                + (random.nextBoolean() ? " --acls" : "")
                + (random.nextBoolean() ? " --batch-bytes 600" : "");

        String plan = EmbeddedShell.outputOf(
                server.connectString(), "-c", "restore /m --yes --no-backup " + source + options);

        Map<String, Copy> after = write(0);
        boolean mustAsk = !options.contains("--recreated")
                && earlier.keySet().stream()
                        .filter(before::containsKey)
                        .anyMatch(path ->
                                earlier.get(path).czxid() != before.get(path).czxid()
                                        && !earlier.get(path)
                                                .data()
                                                .equals(before.get(path).data()));
        if (event == Event.LATER_CLOCK || mustAsk) {
            assertThat(plan).contains(event == Event.LATER_CLOCK ? "reaches back only to" : "nothing was changed");
            assertThat(after).isEqualTo(before);
        } else {
            before.forEach((path, znode) -> checkKept(plan, options, path, znode, after));
            earlier.forEach((path, znode) -> {
                boolean staysNew = options.contains("keep")
                        && before.getOrDefault(path, znode).czxid() != znode.czxid();
                assertThat(after).as(plan).containsKey(path);
                assertThat(after.get(path).data()).as(plan).isEqualTo((staysNew ? before.get(path) : znode).data());
                assertThat(after.get(path).next())
                        .as(plan)
                        .isGreaterThanOrEqualTo(Math.max(znode.next(), usedNumbers.getOrDefault(path, 0)));
            });
        }
    }

    private static void checkKept(String plan, String options, String path, Copy before, Map<String, Copy> after) {
        if (!after.containsKey(path)) {
            assertThat(options + plan).contains("--prune", "- " + path + " \"" + before.data() + "\"");
            return;
        }
        if (!after.get(path).data().equals(before.data())) {
            assertThat(plan).contains("~ " + path + " \"" + before.data() + "\" ->");
        }
        if (!after.get(path).acl().equals(before.acl())) {
            assertThat(options).contains("--acls");
            assertThat(plan).contains("~ " + path + " acl ");
        }
    }

    private void disturb(Event event) throws Exception {
        switch (event) {
            case NONE, BACKUP -> {}
            case LIMIT -> run("limit slow ip:127.0.0.1 --rate 5000 --for 2s");
            case FULL_DISK -> {
                // Giving up so small a past would not help.
                server.stop();
                List<Path> checkpoints = checkpoints();
                start("-Dpaddock.diskReserveBytes=" + (directory.toFile().getUsableSpace() + (64L << 30)));
                soon().await("an attempt to free space", () -> !checkpoints.containsAll(checkpoints()));
                server.stop();
                start(NO_RESERVE);
            }
            case LATER_CLOCK -> {
                server.stop();
                start(NO_RESERVE, "-Dio.paddock.pastHourMs=0");
                soon().await(
                                "the expiry",
                                () -> !EmbeddedShell.outputOf(server.connectString(), "log", "/m")
                                        .contains(" /m"));
                server.stop();
                start(NO_RESERVE);
            }
        }
    }

    private List<Path> checkpoints() {
        return Stream.of(server.dataFolder().resolve("checkpoints").toFile().listFiles())
                .map(File::toPath)
                .toList();
    }

    /** Makes so many random writes, and returns the tree. */
    private Map<String, Copy> write(int count) throws Exception {
        try (OfficialClient session = OfficialClient.connect(server.connectString(), 40_000)) {
            for (int i = 0; i < count; i++) {
                write(session.zookeeper(), PATHS.get(random.nextInt(PATHS.size())));
            }
            Map<String, Copy> tree = new TreeMap<>();
            for (String path : ZKUtil.listSubTreeBFS(session.zookeeper(), "/m")) {
                Stat stat = new Stat();
                byte[] data = session.zookeeper().getData(path, false, stat);
                tree.put(
                        path,
                        new Copy(
                                data == null ? "" : new String(data, UTF_8),
                                session.zookeeper().getACL(path, stat),
                                stat.getCzxid(),
                                (stat.getCversion() + stat.getNumChildren()) / 2));
            }
            return tree;
        }
    }

    private void write(ZooKeeper client, String path) throws Exception {
        byte[] data = ("v" + random.nextInt(1000)).getBytes(UTF_8);
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        acl.add(new ACL(ZooDefs.Perms.READ, new Id("ip", "10.0.0." + random.nextInt(3))));
        if (client.exists(path, false) == null) {
            if (client.exists(path.substring(0, path.lastIndexOf('/')), false) != null) {
                client.create(path, data, acl, CreateMode.PERSISTENT);
            }
            return;
        }
        switch (random.nextInt(5)) {
            case 0 -> ZKUtil.deleteRecursive(client, path);
            case 1 -> client.setData(path, data, -1);
            case 2 -> client.setACL(path, acl, -1);
            default -> {
                String job = client.create(path + "/", data, acl, CreateMode.PERSISTENT_SEQUENTIAL);
                usedNumbers.merge(path, Integer.parseInt(job.substring(path.length() + 1)) + 1, Math::max);
            }
        }
    }

    private void start(String... settings) throws Exception {
        server.startWith(List.of(settings));
        server.awaitServing(soon());
    }

    private String run(String commands) {
        return new EmbeddedShell(server.connectString(), "").run("-c", commands);
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
