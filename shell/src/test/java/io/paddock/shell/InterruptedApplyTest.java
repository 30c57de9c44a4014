package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An apply ends at each of its requests. A rollback then gives the earlier tree, plus the write of another client. */
@OnAServer
@Tag("long")
class InterruptedApplyTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final String OPEN = " world:anyone:cdrwa";
    private static final String OTHER_ACL = "$acl: 'world:anyone:cdrwa,ip:192.0.2.1:r'";
    private static final String READ_ONLY = "world:anyone:ra";

    /** Enough for more than three transactions of deletions. */
    private static final int CHILDREN = 1_600;

    /** Room for three steps. */
    private static final String SMALL = "450";

    private final Random random = new Random(SEED);
    private final AtomicInteger requests = new AtomicInteger();
    private String chroot = "";
    private Relay relay;

    @TempDir
    private Path directory;

    /** How an apply ends. */
    enum End {
        /** Ctrl-C, while a request is lost. */
        INTERRUPTED,
        /** The rollback file stays as it was when a request left that the server then applied. */
        KILLED,
        /** The other client writes between two requests, which may stop the apply. */
        OVERTAKEN
    }

    @BeforeEach
    void startARelay(ServerUnderTest.Server server) throws IOException {
        relay = new Relay(server.address());
    }

    @AfterEach
    void closeTheRelay() throws IOException {
        relay.close();
    }

    @ParameterizedTest
    @CsvSource({"INTERRUPTED, false", "INTERRUPTED, true", "KILLED, false", "KILLED, true", "OVERTAKEN, true"})
    void aRollbackUndoesWhatWasWrittenAndNothingElse(End end, boolean hasWriter, ServerUnderTest.Server server)
            throws Exception {
        random.setSeed(SEED * 31 + (end.name() + hasWriter).hashCode());
        String first = source("1");
        String second = source("2");
        int at = 0;
        do {
            at++;
            ZooKeeper client = emptyTree(server);
            try {
                run(0, "apply", file(first), "--root", "/app", "--yes", "--no-backup");
                check(client, second, end, at, hasWriter);
            } finally {
                client.close();
            }
        } while (requests.get() >= at);
        assertThat(at).as("requests of an apply").isGreaterThan(3);
    }

    private void check(ZooKeeper client, String source, End end, int at, boolean hasWriter) throws Exception {
        NavigableMap<String, String> expected = PlainTree.read(client);
        Path backup = directory.resolve(chroot.substring(1) + ".json");
        Path image = directory.resolve("killed.json");
        Thread command = Thread.currentThread();
        requests.set(0);
        relay.beforeEachWrite(() -> {
            if (!Files.exists(backup)) {
                // The plan asks the server whether it accepts an ACL.
                return true;
            }
            int request = requests.incrementAndGet();
            if (request == at && end == End.KILLED) {
                unchecked(() -> Files.copy(backup, image, StandardCopyOption.REPLACE_EXISTING));
            } else if (request == at && end == End.OVERTAKEN) {
                unchecked(() -> writeOnce(client, expected, false));
            } else if (request >= at && end != End.OVERTAKEN) {
                command.interrupt();
                return false;
            }
            return true;
        });
        ShellUnderTest shell = shell();
        String apply = "apply " + file(source) + " --root /app --prune --yes --batch-bytes " + SMALL + " --backup ";
        ExitStatus status = shell.run("-c", apply + backup);
        relay.beforeEachWrite(() -> true);
        // The reply may have overtaken the interrupt.
        var _ = Thread.interrupted();
        boolean isReached = requests.get() >= at;
        String write = hasWriter && end != End.OVERTAKEN ? writeOnce(client, expected, true) : "";
        String story = "seed " + SEED + ", request " + at + ", " + write + "\n"
                + shell.transcript().text();
        if (isReached && end == End.INTERRUPTED) {
            assertThat(story).contains("Incomplete: ", "To undo them, run: rollback " + backup);
        }

        boolean isImage = isReached && end == End.KILLED;
        String choice = status.equals(ExitStatus.DONE) && !isImage ? " --keep-changed" : "";
        story += run(0, "-c", "rollback " + (isImage ? image : backup) + " --yes --no-backup" + choice);

        NavigableMap<String, String> after = PlainTree.read(client);
        after.remove("/app/.provisioned");
        expected.remove("/app/.provisioned");
        assertThat(after).as(story).isEqualTo(expected);
    }

    /** Returns a tree of two levels, in which each znode may be missing, have new data, or have another ACL. */
    private String source(String version) {
        StringBuilder yaml = new StringBuilder();
        for (int parent = 0; parent < 6; parent++) {
            if (version.equals("1") ? parent == 0 : parent == 1) {
                continue;
            }
            yaml.append("p" + parent + ": {$data: " + version + (random.nextInt(4) == 0 ? ", " + OTHER_ACL : ""));
            for (int child = 0; child < 3; child++) {
                if (random.nextInt(3) > 0) {
                    yaml.append(", c" + child + ": " + (random.nextBoolean() ? version : "same"));
                }
            }
            yaml.append("}\n");
        }
        return yaml.toString();
    }

    /**
     * Makes a random write, and makes it in the expected tree too.
     *
     * @param isUnanswered whether the rollback must infer the last request, for which a deletion could be mistaken
     */
    private String writeOnce(ZooKeeper client, NavigableMap<String, String> expected, boolean isUnanswered)
            throws KeeperException, InterruptedException {
        NavigableMap<String, String> now = PlainTree.read(client);
        List<String> paths =
                now.keySet().stream().filter(path -> path.startsWith("/app/p")).toList();
        String path = paths.get(random.nextInt(paths.size()));
        int kind = random.nextInt(5);
        if (kind == 0 && !isUnanswered && client.getChildren(path, false).isEmpty()) {
            client.delete(path, -1);
            expected.keySet().removeIf(other -> ZnodePaths.isWithin(path, other));
            return "delete " + path;
        }
        for (String above = path; !above.equals("/"); above = ZnodePaths.parent(above)) {
            expected.putIfAbsent(above, now.get(above));
        }
        if (kind == 2) {
            String acl = "world:anyone:cdrwa,ip:192.0.2.2:r";
            client.setACL(path, AclText.parse(acl), -1);
            expected.compute(path, (same, old) -> old.substring(0, old.indexOf(' ') + 1) + acl);
            return "setAcl " + path;
        }
        if (kind == 1) {
            PlainTree.create(client, path + "/theirs", "new");
            expected.put(path + "/theirs", "new" + OPEN);
            return "create below " + path;
        }
        client.setData(path, "hotfix".getBytes(StandardCharsets.UTF_8), -1);
        expected.compute(path, (same, old) -> "hotfix" + old.substring(old.indexOf(' ')));
        return "set " + path;
    }

    @ParameterizedTest
    @CsvSource({"cdrwa, ''", "ra, ''", "ra, --force"})
    void aRollbackUndoesTheAclsAroundAFailedOneAndLeavesThatOne(
            String permissions, String option, ServerUnderTest.Server server) throws Exception {
        emptyTree(server).close();
        String values = "a: {%1$s}\nb: {%1$s}\nc: {%1$s}\n";
        String hotfix = "setAcl /app/b world:anyone:" + permissions;
        run(0, "apply", file(values.formatted("")), "--root", "/app", "--yes", "--no-backup");
        run(0, "-c", "cp -r /app /expected; " + hotfix.replace("/app", "/expected"));
        Path backup = directory.resolve("backup.json");
        relay.beforeEachWrite(() -> !Files.exists(backup)
                || requests.incrementAndGet() != 1
                || new ShellUnderTest(Map.of())
                        .run("-s", server.address() + chroot, "-c", hotfix)
                        .equals(ExitStatus.DONE));
        String apply = "apply " + file(values.formatted(OTHER_ACL)) + " --root /app --yes --backup " + backup;

        assertThat(run(1, "-c", apply)).contains("/app/b was changed by somebody else", "and perhaps the next 3");
        run(0, "-c", "rollback " + backup + " --yes --no-backup " + option);

        run(0, "diff", "/app", "/expected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--force"})
    void aRollbackDoesNotOpenWhatAnotherClientClosedJustBeforeTheApply(String option, ServerUnderTest.Server server)
            throws Exception {
        Path backup = directory.resolve("backup.json");
        String apply = closingApply(server, backup);
        relay.beforeEachWrite(() -> !Files.exists(backup)
                || requests.incrementAndGet() != 1
                || new ShellUnderTest(Map.of())
                        .run("-s", server.address() + chroot, "setAcl", "/app/b", READ_ONLY)
                        .equals(ExitStatus.DONE));
        run(1, "-c", apply);

        run(0, "-c", "rollback " + backup + " --yes --no-backup " + option);

        run(0, "-c", "set /app/a x; set /app/c x");
        run(4, "-c", "set /app/b x");
    }

    @Test
    void aRollbackOpensAnAclWithoutAReplyOnlyByForce(ServerUnderTest.Server server) throws Exception {
        Path backup = directory.resolve("backup.json");
        Path image = directory.resolve("image.json");
        String apply = closingApply(server, backup);
        relay.beforeEachWrite(() -> {
            // The first request writes the record, and the second one begins the ACLs.
            if (Files.exists(backup) && requests.incrementAndGet() == 2) {
                unchecked(() -> Files.copy(backup, image));
            }
            return true;
        });
        run(0, "-c", apply);

        String kept = run(0, "-c", "rollback " + image + " --yes --no-backup");

        assertThat(kept).contains("may have set the same ACL on /app/b");
        run(4, "-c", "set /app/b x");
        run(0, "-c", "rollback " + image + " --yes --no-backup --force; set /app/b x");
    }

    @Test
    void aRollbackDoesNotOpenWhatAnotherClientClosedAgainAfterTheApply(ServerUnderTest.Server server) throws Exception {
        Path backup = directory.resolve("backup.json");
        run(0, "-c", closingApply(server, backup) + "; setAcl /app/b " + READ_ONLY);
        String rollback = "rollback " + backup + " --yes --no-backup";

        assertThat(run(1, "-c", rollback)).contains("may have set the same ACL on /app/b");

        run(0, "-c", rollback + " --keep-changed; set /app/a x; set /app/c x");
        run(4, "-c", "set /app/b x");
    }

    /** The stats of the children with long names do not fit into one page. */
    @ParameterizedTest
    @ValueSource(ints = {0, 400})
    void aMoveKeepsAZnodeWhoseAclChangesAfterItsFirstDeletions(int padding, ServerUnderTest.Server server)
            throws Exception {
        ZooKeeper client = emptyTree(server);
        try {
            String prefix = "x".repeat(padding);
            String yaml = IntStream.range(0, CHILDREN)
                    .mapToObj(child -> prefix + child + ": 1\n")
                    .collect(Collectors.joining());
            run(0, "apply", file(yaml), "--root", "/from", "--yes", "--no-backup");
            String deletedLast = "/from/" + prefix + 0;
            relay.beforeEachWrite(() -> {
                unchecked(() -> client.exists("/from", false).getNumChildren() < CHILDREN
                        ? client.setACL(deletedLast, AclText.parse(READ_ONLY), -1)
                        : null);
                return true;
            });

            assertThat(run(1, "mv", "/from", "/to")).contains(deletedLast + " was changed by somebody else");

            assertThat(client.exists(deletedLast, false)).isNotNull();
        } finally {
            client.close();
        }
    }

    /** Creates three open znodes, and returns the command that makes them read-only. */
    private String closingApply(ServerUnderTest.Server server, Path backup) throws Exception {
        emptyTree(server).close();
        String values = "a: {%1$s}\nb: {%1$s}\nc: {%1$s}\n";
        run(0, "apply", file(values.formatted("")), "--root", "/app", "--yes", "--no-backup");
        return "apply " + file(values.formatted("$acl: '" + READ_ONLY + "'")) + " --root /app --yes --backup " + backup;
    }

    @ParameterizedTest
    @ValueSource(strings = {"set /app/e hotfix", "set /app/e 2", "delete /app/z", "create /app/n 2"})
    void aForcedRollbackLeavesTheZnodesThatTheApplyNeverWrote(String hotfix, ServerUnderTest.Server server)
            throws Exception {
        emptyTree(server).close();
        String values = "a: %1$s\nb: %1$s\nc: %1$s\nd: %1$s\ne: %1$s\n";
        run(0, "apply", file(values.formatted(1) + "z: 1"), "--root", "/app", "--yes", "--no-backup");
        run(0, "-c", "cp -r /app /expected; " + hotfix.replace("/app", "/expected"));
        Path backup = directory.resolve("backup.json");
        relay.beforeEachWrite(() -> requests.incrementAndGet() != 1
                || new ShellUnderTest(Map.of())
                        .run("-s", server.address() + chroot, "-c", hotfix)
                        .equals(ExitStatus.DONE));
        String apply = "apply " + file(values.formatted(2) + "n: 2") + " --root /app --prune --yes --batch-bytes ";

        assertThat(run(1, "-c", apply + SMALL + " --backup " + backup)).contains("run: rollback " + backup);
        run(0, "rollback", backup.toString(), "--force", "--yes", "--no-backup");

        run(0, "diff", "/app", "/expected");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSignalDuringTheFirstApplyLeavesAFileThatUndoesIt(boolean isKill, ServerUnderTest.Server server)
            throws Exception {
        emptyTree(server).close();
        Path backup = directory.resolve("backup.json");
        Path log = directory.resolve("log");
        String apply = "apply " + file(source("1")) + " --root /new/app --yes --batch-bytes " + SMALL + " --backup ";
        CompletableFuture<Process> started = new CompletableFuture<>();
        relay.beforeEachWrite(() -> {
            if (!Files.exists(backup)
                    || requests.incrementAndGet() != 3
                    || !started.join().isAlive()) {
                return true;
            }
            ProcessHandle handle = started.join().toHandle();
            assertThat(isKill ? handle.destroyForcibly() : handle.destroy()).isTrue();
            handle.onExit().join();
            return false;
        });

        started.complete(new ProcessBuilder(JavaCommand.ofShell("-s", relay.address() + chroot, "-c", apply + backup))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());

        assertThat(started.join().waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(log))
                .contains(isKill ? "is saved in " + backup : "To undo them, run: rollback " + backup)
                .doesNotContain("Applied");
        assertThat(run(0, "ls", "/")).contains("[new]");
        run(0, "rollback", backup.toString(), "--yes", "--no-backup");
        assertThat(run(0, "ls", "/")).contains("[]");
    }

    private ZooKeeper emptyTree(ServerUnderTest.Server server) throws Exception {
        String servers = server.addressOfEmptyTree();
        chroot = servers.substring(server.address().length());
        return server.client(servers);
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(directory.resolve("c.yaml"), yaml).toString();
    }

    private ShellUnderTest shell() {
        return new ShellUnderTest(Map.of("PADDOCK_SERVERS", relay.address() + chroot));
    }

    private String run(int status, String... words) {
        ShellUnderTest shell = shell();
        assertThat(shell.run(words).code())
                .as("seed %d: %s", SEED, shell.transcript().text())
                .isEqualTo(status);
        return shell.transcript().text();
    }

    private static void unchecked(Callable<?> work) {
        try {
            work.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
