package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration from files: plan, apply, export, rollback, mirror, against a real server. */
@OnAServer
class ProvisionTest {
    /** As release 0.4.0 writes it. */
    private static final String EARLIER_RECORD =
            "{\"source\":\"c.yaml\",\"revision\":\"1\",\"time\":\"2026-01-01T00:00:00Z\",\"by\":\"ann@ci\"}";

    private Transcript transcript = new Transcript();
    private String servers = "";
    private ShellEnvironment.Person person = ShellEnvironment.Person.NOBODY;

    @TempDir
    private Path folder;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
    }

    @Test
    void aQueueContinuesItsNumbersWhereItsExportIsApplied() {
        run("-c", "create /q; create -s /q/n-; create -s /q/n-; create -s /q/n-; create -s /q/n-");
        run("-c", "delete /q/n-0000000000; delete /q/n-0000000001; delete /q/n-0000000002");
        String file = folder.resolve("q.yaml").toString();

        run("export", "/q", file);
        run("apply", file, "--root", "/elsewhere", "--yes", "--no-backup");
        run("create", "-s", "/elsewhere/n-");

        assertThat(transcript.dataLines()).endsWith("Created /elsewhere/n-0000000004");
    }

    @Test
    void anExportDuringWritesShowsOneMomentOrFailsUnlessItMayBeInconsistent(ServerUnderTest.Server server)
            throws Exception {
        run("create", "/busy");
        String busy = servers.substring(servers.indexOf('/')) + "/busy";
        AtomicBoolean isOver = new AtomicBoolean();
        ZooKeeper writer = server.client();
        Thread writing = new Thread(() -> {
            while (!isOver.get()) {
                writer.setData(busy, null, -1, (rc, path, context, stat) -> {}, null);
                LockSupport.parkNanos(100_000);
            }
        });
        writing.start();
        try {
            Path file = folder.resolve("busy.yaml");
            if (CopyTest.isPaddock(server)) {
                assertThat(run("export", "/", file.toString())).isEqualTo(ExitStatus.DONE);
                assertThat(transcript.text()).doesNotContain("kept changing");
                return;
            }
            // Two quick reads may fall between two writes.
            for (int i = 0; i < 100 && run("export", "/", file.toString()).equals(ExitStatus.DONE); i++) {
                Files.delete(file);
            }
            assertThat(file).doesNotExist();
            assertThat(run("export", "/", file.toString(), "--allow-inconsistent"))
                    .isEqualTo(ExitStatus.DONE);
        } finally {
            isOver.set(true);
            writing.join();
            writer.close();
        }
        assertThat(transcript.text()).contains("/ kept changing during 5 reads", "nothing was written");
    }

    @Test
    void aPlanListsTheChangesAndExitsWithTwoUntilTheyAreApplied() throws IOException {
        Path source = file("c.yaml", "db:\n  host: h1\n  port: 5432\nnone: null\nempty: \"\"\n");

        assertThat(run("plan", source.toString(), "--root", "/app").code()).isEqualTo(2);
        assertThat(data())
                .containsExactly(
                        "+ /app null",
                        "+ /app/db null",
                        "+ /app/db/host \"h1\"",
                        "+ /app/db/port \"5432\"",
                        "+ /app/empty \"\"",
                        "+ /app/none null",
                        "6 to create, 0 to change, 0 to delete");
        assertThat(apply(source, "--root", "/app")).isEqualTo(ExitStatus.DONE);
        assertThat(run("plan", source.toString(), "--root", "/app").code()).isZero();
    }

    @Test
    void anApplyWritesOnlyTheDifferences() throws IOException {
        apply(file("c.yaml", "a: 1\nb: 1\n"), "--root", "/app");
        apply(file("c.yaml", "a: 1\nb: 2\n"), "--root", "/app");

        transcript = new Transcript();
        run("-c", "stat /app/a; stat /app/b; get /app/b");
        assertThat(data()).contains("dataVersion = 0", "dataVersion = 1", "2");
    }

    @Test
    void pruningNeedsOwnershipAndLeavesForeignEphemeralAndProtectedZnodes(ServerUnderTest.Server server)
            throws Exception {
        run("-c", "create /app; create /app/old x; create /app/kept; create /app/kept/x y; create /app/other");
        Path source = file("c.yaml", "a: 1\n");

        ExitStatus notOwned = apply(source, "--root", "/app", "--prune", "--protect", "/app/kept");
        assertThat(notOwned).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text()).contains("--adopt");
        apply(file("o.yaml", "b: 1\n"), "--root", "/app/other");
        ZooKeeper other = server.client();
        other.create(
                servers.substring(servers.indexOf('/')) + "/app/mine",
                null,
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL);
        assertThat(apply(source, "--root", "/app", "--prune", "--adopt", "--protect", "/app/kept"))
                .isEqualTo(ExitStatus.DONE);

        transcript = new Transcript();
        run("-c", "ls /app; ls /app/other; ls /app/kept");
        other.close();
        assertThat(data()).containsExactly("[.provisioned, a, kept, mine, other]", "[.provisioned, b]", "[x]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--root /", "--root /app", "--root /app --record /record"})
    void znodesThatWereThereBeforeTheSourceArePrunedOnlyAfterAdopt(String options) {
        String root = options.contains("/app") ? "/app" : "/";
        String kafka = options.contains("/app") ? "/app/kafka" : "/kafka";
        run("create", "-p", kafka + "/topics");
        String text = options.isEmpty() ? "kafka: {}\na: 1" : "kafka: {quota: 1}\na: 1";
        assertThat(applyText(text, options)).isEqualTo(ExitStatus.DONE);

        assertThat(applyText(text, options + " --prune")).isEqualTo(ExitStatus.REFUSED);
        assertThat(applyText("a: 1", options + " --prune --dry-run")).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text()).contains("--prune would remove 1 znodes such as " + kafka + "/topics");
        assertThat(applyText("b: 1", options + " --prune --protect " + kafka)).isEqualTo(ExitStatus.DONE);
        assertThat(run("stat", kafka + "/topics")).isEqualTo(ExitStatus.DONE);

        String named = root.equals("/") ? "--root /" : options;
        assertThat(applyText("b: 1", named + " --adopt")).isEqualTo(ExitStatus.DONE);
        assertThat(applyText("b: 1", named + " --prune")).isEqualTo(ExitStatus.DONE);
        assertThat(run("stat", kafka)).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void anApplyWithoutARootDoesNotOwnWhatOthersCreateLater() {
        applyText("a: 1\nkafka: 1", "");
        assertThat(applyText("a: 1", "--prune")).isEqualTo(ExitStatus.DONE);
        run("create", "/kafka");
        assertThat(applyText("a: 1", "--root . --adopt")).isEqualTo(ExitStatus.DONE);

        for (String options : List.of("--prune", "--prune --adopt", "--prune --root /")) {
            assertThat(applyText("a: 1", options)).as(options).isEqualTo(ExitStatus.REFUSED);
        }
        assertThat(apply(file("kafka.yaml", "b: 1"), "--root", "/kafka")).isEqualTo(ExitStatus.DONE);
        assertThat(apply(file("other.yaml", "b: 1"), "--root", "/a")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void aSourceThatOwnsTheWholeTreePrunesItOnlyWithItsRoot() {
        applyText("a: 1", "--root /");
        run("create", "/kafka");

        assertThat(applyText("a: 1", "--prune")).isEqualTo(ExitStatus.REFUSED);
        assertThat(applyText("a: 1", "--prune --root /")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aRecordOfAnEarlierReleaseAtTheTopOwnsOnlyWhatWasCreatedWithIt() {
        run("-c", "create /older; txn 'create /a; create /.provisioned'; create /newer; create -p /b/old");
        run("set", "/.provisioned", EARLIER_RECORD);

        String options = "--source c.yaml --prune --protect /older";

        assertThat(applyText("b: 1", options + " --protect /newer")).isEqualTo(ExitStatus.REFUSED);
        assertThat(applyText("c: 1", options + " --protect /newer --protect /b"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(applyText("b: 1", options + " --root /")).isEqualTo(ExitStatus.REFUSED);
        assertThat(applyText("b: 1", options + " --root / --adopt")).isEqualTo(ExitStatus.DONE);

        run("-c", "ls /; ls /b");
        assertThat(data()).endsWith("[.provisioned, b, older]", "[]");
    }

    @Test
    void aRecordOfAnEarlierReleaseStillOwnsItsSubtree() {
        run("create", "-p", "/app/old");
        run("create", "/app/.provisioned", EARLIER_RECORD);

        assertThat(applyText("a: 1", "--root /app --prune --source c.yaml")).isEqualTo(ExitStatus.DONE);

        assertThat(run("stat", "/app/old")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void aRollbackKeepsWhatTheSourceOwnsAndWhatItDoesNot() {
        run("create", "-p", "/app/kafka");
        applyText("a: 1", "--root /app");
        String backup = folder.resolve("backup.json").toString();
        String prune = "--root /app --prune --protect /app/kafka";
        run("-c", "apply " + file("c.yaml", "b: 1") + " --yes --backup " + backup + " " + prune);

        assertThat(run("rollback", backup, "--yes", "--no-backup")).isEqualTo(ExitStatus.DONE);

        assertThat(applyText("c: 1", "--root /app --prune")).isEqualTo(ExitStatus.REFUSED);
        assertThat(applyText("c: 1", prune)).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aMirrorPrunesWhatWasInItsTargetBeforeOnlyAfterAdopt() {
        run("-c", "create -p /from/a; create -p /to/kafka; mirror /from /to --yes --no-backup");

        assertThat(run("mirror", "/from", "/to", "--prune", "--yes", "--no-backup"))
                .isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void aSourceOwnsAnEmptyRootAlsoIfItProtectsAPathThere() {
        run("create", "/app");
        applyText("a: 1", "--root /app --protect /app/locks");
        run("create", "/app/stray");

        assertThat(applyText("a: 1", "--root /app --prune")).isEqualTo(ExitStatus.DONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackTakesBackWhatAnApplyHasAdopted(boolean wasAppliedBefore) {
        run("create", "-p", "/app/kafka");
        if (wasAppliedBefore) {
            applyText("a: 1", "--root /app");
        }
        String backup = folder.resolve("backup.json").toString();
        run("-c", "apply " + file("c.yaml", "b: 1") + " --root /app --prune --adopt --yes --backup " + backup);

        assertThat(run("rollback", backup, "--yes", "--no-backup")).isEqualTo(ExitStatus.DONE);

        assertThat(applyText("b: 1", "--root /app --prune")).isEqualTo(ExitStatus.REFUSED);
        assertThat(applyText("b: 1", "--root /app --prune --protect /app/kafka"))
                .isEqualTo(ExitStatus.DONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {" # replaced by", "; ls", ";ls", " && ls", " | grep"})
    void rmDeletesNoZnodeThatACommentOrAnotherCommandNames(String between) {
        run("-c", "create /old; create /app; create '/a;b'");

        assertThat(run("-f", file("slip", "rm -rf /old" + between + " /app").toString()))
                .isEqualTo(ExitStatus.USAGE);
        assertThat(run("-f", file("harmless", "rm -rf /a;b /old # not needed").toString()))
                .isEqualTo(ExitStatus.DONE);

        run("ls", "/");
        assertThat(data()).endsWith("[app]");
    }

    @Test
    void anEmptyRootIsRejected() {
        Path source = file("c.yaml", "a: 1");

        assertThat(apply(source, "--root", "")).isEqualTo(ExitStatus.USAGE);
        assertThat(run("plan", source.toString(), "--root", "").code()).isEqualTo(1);
        assertThat(run("mirror", servers + "/app", "", "--yes")).isEqualTo(ExitStatus.USAGE);
        run("restore", "/app", "--from", source.toString(), "--into", "", "--prune", "--yes");

        assertThat(transcript.text()).contains("--root is empty", "The target is empty", "Path length must be > 0");
        assertThat(run("stat", "/a")).isEqualTo(ExitStatus.REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "plan", "mirror"})
    void theExamplesOfTheHelpNameTheirRootAndAdoptNothing(String command) {
        run("help", command);

        assertThat(data())
                .filteredOn(line -> line.matches(" +" + command + " .*"))
                .isNotEmpty()
                .allMatch(line -> line.contains(" /app") && !line.contains("--adopt"));
    }

    @Test
    void aConcurrentChangeBetweenPlanAndApplyAbortsWithoutAWrite() throws IOException {
        apply(file("c.yaml", "a: 1\nb: 1\n"), "--root", "/app");
        Path next = file("c.yaml", "a: 2\nb: 2\n");
        person = question -> {
            assertThat(run("set", "/app/b", "meanwhile")).isEqualTo(ExitStatus.DONE);
            return true;
        };

        ExitStatus status = run("apply", next.toString(), "--root", "/app", "--no-backup");

        assertThat(status).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text()).contains("/app/b was changed by somebody else", "nothing was changed");
        transcript = new Transcript();
        run("-c", "get /app/a; get /app/b");
        assertThat(data()).containsExactly("1", "meanwhile");
    }

    @Test
    void anApplyWithoutConfirmationChangesNothing() throws IOException {
        Path source = file("c.yaml", "a: 1\n");
        person = question -> false;
        assertThat(run("apply", source.toString())).isEqualTo(ExitStatus.REFUSED);
        person = ShellEnvironment.Person.NOBODY;
        assertThat(run("apply", source.toString())).isEqualTo(ExitStatus.USAGE);

        assertThat(run("stat", "/a")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void aRollbackUndoesAnApplyUnlessTheZnodesHaveChangedSince() throws IOException {
        apply(file("c.yaml", "a: 1\ngone:\n  deep: x\n"), "--root", "/app");
        Path backup = folder.resolve("backup.json");
        Path next = file("c.yaml", "a: 2\nnew: y\n");
        assertThat(run("apply", next.toString(), "--root", "/app", "--prune", "--yes", "--backup", backup.toString()))
                .isEqualTo(ExitStatus.DONE);

        run("set", "/app/a", "3");
        assertThat(run("rollback", backup.toString(), "--yes", "--no-backup")).isEqualTo(ExitStatus.REFUSED);
        run("set", "/app/a", "2");
        assertThat(run("rollback", backup.toString(), "--yes", "--no-backup")).isEqualTo(ExitStatus.DONE);

        transcript = new Transcript();
        run("-c", "get /app/a; get /app/gone/deep; ls /app");
        assertThat(data()).containsExactly("1", "x", "[.provisioned, a, gone]");
    }

    @Test
    void aRollbackOfABackupNamesTheRightCommand() throws Exception {
        Path backup = Files.write(folder.resolve("tree.snapshot"), new byte[] {0x1f, (byte) 0x8b});

        assertThat(run("rollback", backup.toString(), "--yes")).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).contains("restore it with 'snapshot restore'");
    }

    @Test
    void aRollbackIsRefusedOnOtherServersThanThoseOfItsFile(ServerUnderTest.Server server) throws Exception {
        String other = server.addressOfEmptyTree();
        Path source = file("c.yaml", "a: 1\n");
        apply(source, "--root", "/app");
        String applied = folder.resolve("applied.json").toString();
        String mirrored = folder.resolve("mirrored.json").toString();
        run("-s", other, "apply", source.toString(), "--root", "/app", "--yes", "--backup", applied);
        run("mirror", "/app", other + "/copy", "--yes", "--backup", mirrored);

        assertThat(run("rollback", applied, "--yes", "--no-backup")).isEqualTo(ExitStatus.REFUSED);
        assertThat(run("rollback", mirrored, "--yes", "--no-backup")).isEqualTo(ExitStatus.REFUSED);

        assertThat(transcript.text())
                .contains("The rollback file is from " + other + ", but this shell is connected to " + servers);
        assertThat(run("stat", "/app/a")).isEqualTo(ExitStatus.DONE);
        assertThat(run("-s", other, "rollback", applied, "--yes", "--no-backup"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(run("-s", server.address(), "rollback", mirrored, "--yes", "--no-backup"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(run("-s", other, "stat", "/app/a")).isEqualTo(ExitStatus.REFUSED);
        assertThat(run("-s", other, "stat", "/copy/a")).isEqualTo(ExitStatus.REFUSED);
        assertThat(run("rollback", applied, "--yes", "--no-backup", "--here")).isEqualTo(ExitStatus.DONE);
        assertThat(run("stat", "/app/a")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void manyZnodesAreAppliedInSeveralTransactionsAndExportedInEveryFormat() throws IOException {
        StringBuilder yaml = new StringBuilder("bin: {$base64: \"AP8Q\"}\nacl: {$data: x, $acl: \"world:anyone:r\"}\n");
        for (int number = 0; number < 700; number++) {
            yaml.append("n")
                    .append(number)
                    .append(": \"")
                    .append("v".repeat(50))
                    .append("\"\n");
        }
        apply(file("c.yaml", yaml.toString()), "--root", "/app", "--batch-bytes", "20000");

        for (String target : List.of("e.yaml", "e.json", "e.properties", "directory/")) {
            Path file = folder.resolve(target);
            assertThat(run("export", "/app", target.endsWith("/") ? file + "/" : file.toString()))
                    .isEqualTo(ExitStatus.DONE);
            assertThat(run("plan", file.toString(), "--root", "/app"))
                    .as(target)
                    .isEqualTo(ExitStatus.DONE);
            String copy = "/copy-" + target.replaceAll("[^a-z]", "");
            assertThat(apply(file, "--root", copy)).isEqualTo(ExitStatus.DONE);
            assertThat(run("diff", "/app", copy)).as(target).isEqualTo(ExitStatus.DONE);
        }
    }

    @Test
    void overlaysVariablesAndSecretsMakeOneTreeAndNoSecretIsPrinted() throws IOException {
        file("base.yaml", "db: {host: local, user: app}\nold: 1\n");
        file("password", "hunter2\n");
        Path source = file("prod.yaml", """
            $base: base.yaml
            db:
              host: ${DB_HOST}
              port: ${DB_PORT:-5432}
              literal: $${x}
              password: {$secret: "@password", $acl: "world:anyone:r"}
            old: {$delete: true}
            """);

        assertThat(apply(source, "--root", "/app")).isEqualTo(ExitStatus.DONE);

        assertThat(transcript.text()).contains("+ /app/db/password (secret)").doesNotContain("hunter2");
        transcript = new Transcript();
        run("-c", "get /app/db/host; get /app/db/port; get /app/db/literal; get /app/db/password; get /app/db/user");
        assertThat(data()).containsExactly("db1", "5432", "${x}", "hunter2", "app");
        assertThat(run("stat", "/app/old")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void aFalseDirectiveDoesNothingAndANonBooleanOneIsAnError() throws IOException {
        apply(file("c.yaml", "a: {$data: x, b: 1}\n"), "--root", "/app");

        transcript = new Transcript();
        run("plan", file("c.yaml", "$exact: false\na: {b: {$delete: false}}\n").toString(), "--root", "/app");
        run("plan", file("c.yaml", "a: {b: {$delete: no}}\n").toString(), "--root", "/app");

        assertThat(data()).containsExactly("Nothing to do");
        assertThat(transcript.text()).contains("c.yaml:1:18: $delete must be true or false");
    }

    @Test
    void aSecretIsNotPrintedWhenItIsReplacedRemovedOrMirrored() throws IOException {
        file("password", "hunter2\n");
        Path source = file(
                "c.yaml",
                "db: {password: {$secret: '@password', $acl: 'world:anyone:cdrwa'}, token: {$secret: '@password', $acl: 'world:anyone:cdrwa'}, user: app}\n");
        assertThat(apply(source, "--root", "/app")).isEqualTo(ExitStatus.DONE);
        Path next = file("c.yaml", "db: {password: public, user: app}\n");

        run("diff", "/app/db", "/");
        run("mirror", "/app", "/copy", "--yes", "--no-backup");
        run("diff", "/", "/app/db");
        run("plan", next.toString(), "--root", "/app", "--prune");
        run("--output", "json", "plan", next.toString(), "--root", "/app", "--prune");
        assertThat(apply(next, "--root", "/app", "--prune")).isEqualTo(ExitStatus.DONE);
        run("plan", next.toString(), "--root", "/copy", "--prune", "--adopt");

        assertThat(transcript.text())
                .contains(
                        "~ /app/db/password (secret) -> (secret)",
                        "- /app/db/token (secret)",
                        "+ /copy/db/token (secret)")
                .contains("~ /copy/db/password (secret) -> (secret)", "- /copy/db/token (secret)")
                .doesNotContain("hunter2");
        run("get", "/app/.provisioned");
        assertThat(transcript.dataLines().get(transcript.dataLines().size() - 1))
                .doesNotContain("secrets");
    }

    @Test
    void theSubtreeOfAnotherSourceIsChangedOnlyWhenAdopted() throws IOException {
        apply(file("one.yaml", "a: 1\n"), "--root", "/app");
        apply(file("deep.yaml", "x: 1\n"), "--root", "/app/deep");

        assertThat(apply(file("two.yaml", "a: 2\n"), "--root", "/app")).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text())
                .contains("/app is owned by the source '" + folder.resolve("one.yaml") + "', not by '"
                        + folder.resolve("two.yaml") + "'");
        assertThat(apply(file("one.yaml", "deep: {x: 2}\n"), "--root", "/app")).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text()).contains("/app/deep/x is inside /app/deep, which another source owns");
        assertThat(apply(file("two.yaml", "x: 1\n"), "--root", "/app/a")).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text())
                .contains("/app/a is owned by the source '" + folder.resolve("one.yaml") + "', not by '"
                        + folder.resolve("two.yaml") + "'");
        assertThat(apply(file("two.yaml", "a: 2\n"), "--root", "/app", "--adopt"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(apply(file("one.yaml", "a: 3\n"), "--root", "/app")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void anApplyThatChangesNothingStillNotesTheOwnerAndTheSecrets() throws IOException {
        apply(file("one.yaml", "password: hunter2\n"), "--root", "/app");
        file("password", "hunter2\n");
        String secret = "password: {$secret: '@password', $acl: 'world:anyone:cdrwa'}\n";
        transcript = new Transcript();

        assertThat(apply(file("one.yaml", secret), "--root", "/app")).isEqualTo(ExitStatus.DONE);
        assertThat(apply(file("two.yaml", secret), "--root", "/app", "--adopt")).isEqualTo(ExitStatus.DONE);
        assertThat(apply(file("two.yaml", secret), "--root", "/app")).isEqualTo(ExitStatus.DONE);
        assertThat(apply(file("two.yaml", "a: 1\n"), "--root", "/app", "--prune"))
                .isEqualTo(ExitStatus.DONE);

        assertThat(transcript.text())
                .containsOnlyOnce("Recorded that '" + folder.resolve("one.yaml") + "' owns /app")
                .containsOnlyOnce("Recorded that '" + folder.resolve("two.yaml") + "' owns /app")
                .contains("- /app/password (secret)")
                .doesNotContain("hunter2");
    }

    @Test
    void protectedAndEphemeralZnodesAreNeverTouched(ServerUnderTest.Server server) throws Exception {
        run("-c", "create /app; create /app/kept x");
        ZooKeeper other = server.client(servers);
        other.create("/app/mine", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

        assertThat(apply(file("c.yaml", "kept: y\n"), "--root", "/app", "--protect", "/app/kept"))
                .isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).contains("c.yaml:1:7: /app/kept is protected");
        assertThat(apply(file("c.yaml", "mine: y\n"), "--root", "/app")).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).contains("c.yaml:1:7: /app/mine is ephemeral: it belongs to a session");
        assertThat(apply(file("c.yaml", "a: y\n"), "--root", "/zookeeper")).isEqualTo(ExitStatus.REFUSED);
        other.close();

        run("-c", "get /app/kept; ls /app");
        assertThat(data()).contains("x", "[kept]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete /a; create /a new", "set /a new", "create /a/new", "setAcl /a world:anyone:r"})
    void nothingIsDeletedIfOneOfTheZnodesHasChanged(String meanwhile) {
        apply(file("c.yaml", "a: 1\nb: 1\n"));
        person = question -> run("-c", meanwhile).equals(ExitStatus.DONE);

        run("apply", file("c.yaml", "{}").toString(), "--prune", "--no-backup", "--batch-bytes", "150");

        run("ls", "/");
        assertThat(transcript.text()).contains("/a was changed by somebody else", "[.provisioned, a, b]");
    }

    @Test
    void aConcurrentChangeAbortsItsTransactionAndEarlierOnesAreReported() throws IOException {
        StringBuilder first = new StringBuilder();
        StringBuilder next = new StringBuilder();
        for (int number = 100; number < 140; number++) {
            first.append("n").append(number).append(": 1\n");
            next.append("n").append(number).append(": 2\n");
        }
        apply(file("c.yaml", first.toString()), "--root", "/app");
        person = question -> {
            assertThat(run("set", "/app/n135", "meanwhile")).isEqualTo(ExitStatus.DONE);
            return true;
        };

        ExitStatus status = run(
                "apply",
                file("c.yaml", next.toString()).toString(),
                "--root",
                "/app",
                "--no-backup",
                "--batch-bytes",
                "1500");

        assertThat(status).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text())
                .containsPattern("/app/n135 was changed by somebody else since the plan was made;"
                        + " this transaction changed nothing, but \\d+ earlier steps were applied. Plan again.");
        transcript = new Transcript();
        run("-c", "get /app/n100; get /app/n134; get /app/n135; get /app/n136");
        assertThat(data()).containsExactly("2", "1", "meanwhile", "1");
    }

    @Test
    void anAclWithHiddenHashesIsComparedButNeverCopied() throws IOException {
        String acl = "digest:bob:OFnvjNh7yR0bWiQw7idxiC1RRiI=:cdrwa,world:anyone:r";
        run("-c", "create /app; create /app/bobs x " + acl);

        assertThat(run(
                        "plan",
                        file("c.yaml", "bobs: {$data: x, $acl: '" + acl + "'}\n")
                                .toString(),
                        "--root",
                        "/app"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(run("export", "/app")).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(run("cp", "-r", "/app", "/copy")).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(run("mirror", "/app", "/copy", "--yes")).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(apply(file("c.yaml", "a: 1\n"), "--root", "/app", "--prune", "--adopt", "--dry-run"))
                .isEqualTo(ExitStatus.DIFFERENT);
        assertThat(run("apply", folder.resolve("c.yaml").toString(), "--root", "/app", "--prune", "--adopt", "--yes"))
                .isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(transcript.text()).contains("The ACL of /app/bobs hides its digests from this session");
        assertThat(run("cp", "-r", "--open", "/app", "/copy")).isEqualTo(ExitStatus.DONE);
        assertThat(run("export", "--open", "/app")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aMarkerRecordsSourceRevisionTimeAndUser() throws IOException {
        apply(file("c.yaml", "a: 1\n"), "--root", "/app", "--revision", "abc123", "--source", "c.yaml");

        transcript = new Transcript();
        run("get", "/app/.provisioned");
        assertThat(data().get(0))
                .matches(
                        "\\{\"source\":\"c.yaml\",\"revision\":\"abc123\",\"time\":\"20[^\"]*Z\",\"by\":\"[^\"?]+\",\"at\":\"/test-[^\"]+/app\".*}");
    }

    @Test
    void badInputIsNamedBeforeTheFirstWrite() throws IOException {
        file("loop1.yaml", "$base: loop2.yaml\n");
        file("loop2.yaml", "$base: loop1.yaml\n");
        Map<String, String> cases = Map.of(
                "a: 1\nb: [\n",
                ":3:1: not YAML",
                "a: 1\na: 2\n",
                "bad.yaml:2:4: 'a' appears twice",
                "a: ${UNSET}\n",
                "UNSET is not set",
                "'x/y': 1\n",
                "not a valid znode name",
                "..: 1\n",
                "bad.yaml:1:5",
                "a: {$acl: nonsense}\n",
                "does not have the form",
                "a: [1]\n",
                "data must be a string",
                "zookeeper: {x: 1}\n",
                "protected",
                "a: \"" + "x".repeat(2000) + "\"\n",
                "at most 1000",
                "$base: loop1.yaml\n",
                "cycle");
        cases.forEach((text, message) -> {
            transcript = new Transcript();
            Path source = file("bad.yaml", text);
            assertThat(run("plan", source.toString(), "--max-bytes", "1000").code())
                    .as(text)
                    .isEqualTo(1);
            assertThat(transcript.text()).as(text).contains(message);
        });
        assertThat(run("plan", folder.resolve("missing.yaml").toString()).code())
                .isEqualTo(1);
        assertThat(apply(file("c.yaml", "a: {b: {c: x, $subtreeAcl: 'digest:ann:nobodyknows:r'}}\n")))
                .isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(transcript.text()).contains("No permission to create /a/b/c: the ACL of /a/b does not allow it");
        run("create", "/mine", "x", "digest:ann:OFnvjNh7yR0bWiQw7idxiC1RRiI=:cdrwa,world:anyone:r");
        assertThat(apply(file("c.yaml", "a: 1\nmine: y\n"), "--root", "/")).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(run("stat", "/a")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void aMirrorMakesASubtreeEqualToAnother(ServerUnderTest.Server server) throws Exception {
        run("-c", "create /from 1; create /from/a 2; create -e /from/session x; create /to; create /to/much x");
        String target = servers + "/to";

        assertThat(run("mirror", "/from", target, "--prune", "--adopt", "--yes", "--no-backup"))
                .isEqualTo(ExitStatus.DONE);

        assertThat(run("diff", "/from", "/to").code()).isEqualTo(2 - 2);
        ZooKeeper client = server.client();
        assertThat(client.getData(target.substring(target.indexOf('/')) + "/a", false, new Stat()))
                .asString()
                .isEqualTo("2");
        client.close();
    }

    @Test
    void aDiffAlsoListsZnodesThatAnApplyWouldKeepOrCannotChange(ServerUnderTest.Server server) throws Exception {
        run("-c", "create /left; create /right; create /left/above x; create /left/closed x world:anyone:r");
        apply(file("c.yaml", "a: 1\n"), "--root", "/left/owned");
        run("-c", "create /right/closed y");
        ZooKeeper other = server.client(servers);
        other.create("/left/above/mine", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

        transcript = new Transcript();
        ExitStatus status = run("diff", "/left", "/right");
        other.close();

        assertThat(status).isEqualTo(ExitStatus.DIFFERENT);
        assertThat(data())
                .containsExactly(
                        "~ /left/closed \"x\" -> \"y\"",
                        "~ /left/closed acl world:anyone:r -> world:anyone:cdrwa",
                        "- /left/owned/a \"1\"",
                        "- /left/owned null",
                        "- /left/above \"x\"",
                        "0 only right, 2 different, 3 only left");
    }

    private ExitStatus applyText(String yaml, String options) {
        return run("-c", "apply " + file("c.yaml", yaml) + " --yes --no-backup " + options);
    }

    private ExitStatus apply(Path source, String... more) {
        String[] words = new String[more.length + 4];
        words[0] = "apply";
        words[1] = source.toString();
        words[2] = "--yes";
        words[3] = "--no-backup";
        System.arraycopy(more, 0, words, 4, more.length);
        return run(words);
    }

    private Path file(String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> data() {
        return transcript.dataLines();
    }

    private ExitStatus run(String... words) {
        Shell shell = new Shell(
                Map.of("PADDOCK_SERVERS", servers, "DB_HOST", "db1"),
                new ByteArrayInputStream("".getBytes(StandardCharsets.UTF_8)),
                transcript.data(),
                transcript.remarks());
        shell.asking(person);
        return shell.run(words);
    }
}
