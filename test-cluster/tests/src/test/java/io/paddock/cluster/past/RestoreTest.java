package io.paddock.cluster.past;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.DigestIds;
import io.paddock.clients.OperatorSecret;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.manual.ManualSection;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the shell's commands for the past with the default rule for operators, as a reader of the data directory. */
final class RestoreTest {
    private static final ManualSection RUNBOOK = new ManualSection("docs/recover/undo.md#somebody-deleted-a-subtree");
    private static final Pattern STEP = Pattern.compile("(?m)^\\$ bin/shell.sh (.*)\n((?:(?!\\$ |```).*\n)*)");
    private static final Pattern HEX = Pattern.compile("0x\\p{XDigit}+");

    private static LocalEnsemble ensemble;
    private static OfficialClient client;
    private static EmbeddedShell operator;
    private static EmbeddedShell deploy;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.start(
                EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded().withConfig("paddock.diskReserveBytes", "0"));
        client = OfficialClient.connect(ensemble.connectString(), 40_000);
        operator = new EmbeddedShell(ensemble.connectString(), "ops:secret");
        deploy = new EmbeddedShell(ensemble.connectString(), "deploy:secret");
        Deadline.in(Duration.ofMinutes(1))
                .await(
                        "the server deletes subtrees at once",
                        () -> operator.run("get", "/zookeeper/paddock").contains("delete.tree"));
    }

    /** Gives a raw client the trust that the shell gets by itself. */
    private static PastClient asReader(OfficialClient raw) throws IOException {
        String text = Files.readString(ensemble.server(1).dataFolder().resolve(OperatorSecret.NAME));
        String login = OperatorSecret.credentialIn(text).orElseThrow().substring("digest:".length());
        raw.zookeeper().addAuthInfo("digest", OperatorSecret.proof(login.getBytes(UTF_8), "127.0.0.1"));
        return new PastClient(raw.zookeeper());
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(client).ifPresent(OfficialClient::close);
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    /** Leaves out the progress that a slow machine prints. */
    private static String run(String commands) {
        return operator.run("-c", commands).replaceAll("The server has replayed.*\n", "");
    }

    private static String fail(String command) {
        return operator.run(status -> status != 0, "-c", command);
    }

    private static String now() throws KeeperException, InterruptedException {
        return "0x"
                + Long.toHexString(
                        client.zookeeper().setData("/", new byte[0], -1).getMzxid());
    }

    @Test
    void everyCommandOfTheRunbookPrintsTheOutputOnThePage() throws Exception {
        deploy.run(
                "-c",
                "create /shop; create /shop/db 10.0.0.7; create /shop/orders; create -s /shop/orders/o- book; rm -r /shop");
        List<MatchResult> steps = STEP.matcher(RUNBOOK.text()).results().toList();
        Map<String, String> actual = new HashMap<>();

        for (MatchResult step : steps) {
            String command = HEX.matcher(step.group(1))
                    .replaceAll(hex -> actual.get(hex.group()))
                    .replace("undo.json", directory + "/undo.json");
            String printed = run(command).replace(directory + "/", "");

            assertThat(masked(printed)).as(command).isEqualTo(masked(step.group(2)));
            Iterator<MatchResult> numbers = HEX.matcher(printed).results().iterator();
            HEX.matcher(step.group(2))
                    .results()
                    .forEach(hex -> actual.put(hex.group(), numbers.next().group()));
        }
        assertThat(steps).hasSizeGreaterThan(3);
    }

    private static String masked(String output) {
        return HEX.matcher(output)
                .replaceAll("HEX")
                .replaceAll(", \\w+day \\d{4}-.* ago", ", MOMENT")
                .replaceAll("\\d{4}-\\d\\d-\\S+", "TIME")
                .replaceAll(" +", " ");
    }

    @Test
    void eachCommandPrintsThePastAsItPrintedThePresent() throws Exception {
        run("create -p /same/a/x/z 1; create /same/a-b; create /same/a-b/c ''; create -c /same/b; set /same v");
        List<String> commands = List.of("get -s /same", "ls -s /same", "ls -R /same", "export /same");
        String then = run(String.join(";", commands));
        String zxid = now();
        long timeMs = client.zookeeper().exists("/", false).getMtime();
        while (client.zookeeper().exists("/", false).getMtime() == timeMs) {
            now();
        }

        run("set /same w; rm -r /same/a");

        assertThat(run(commands.stream()
                        .map(command -> command + " --at " + zxid)
                        .collect(Collectors.joining(";"))))
                .isEqualTo(then);
        assertThat(run("get /same --at " + Instant.ofEpochMilli(timeMs))).isEqualTo("v\n");
        assertThat(fail("diff /same --at " + zxid)).contains("~ /same \"v\" -> \"w\"", "- /same/a/x/z \"1\"");
        assertThat(new EmbeddedShell(ensemble.connectString() + "/same", "ops:secret")
                        .run("-c", "log -n 1; restore /a --yes --no-backup --at " + zxid))
                .contains(" /a\n", "+ /a/x/z")
                .doesNotContain("/same");
        assertThat(run("status -l")).contains("reaches back to the first transaction");
        assertThat(fail("get /same --at 1d")).contains("Node did not exist");
        assertThat(fail("get /same --at 2999-01-01T00:00Z")).contains("is in the future");
        assertThat(fail("get /same --at 15")).contains("--at takes an age");
    }

    @ParameterizedTest
    @ValueSource(strings = {"at", "from"})
    void aRestoredQueueContinuesAfterItsLastNumberAndHasNoEphemeral(String source) throws Exception {
        String queue = "/queue-" + source;
        run("create %1$s; create -s %1$s/n".formatted(queue));
        client.zookeeper().create(queue + "/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        run("snapshot save " + directory + "/backup");
        String state = source.equals("at") ? now() : directory + "/backup";
        run("create -s %1$s/n; create -s %1$s/n; rm -r %1$s".formatted(queue));

        run("restore %s --%s %s --yes --no-backup".formatted(queue, source, state));

        assertThat(client.zookeeper().getChildren(queue, false)).containsExactly("n0000000000");
        assertThat(run("create -s " + queue + "/n")).endsWith("n0000000004\n");
        assertThat(client.isExpired()).isFalse();
    }

    @Test
    void aNumberThatIsUsedDuringTheQuestionIsNotRepeated() throws Exception {
        run("create /asked");
        String zxid = now();

        operator.confirmAfter(
                () -> run("create /asked; create -s /asked/n; rm -r /asked"),
                "-c",
                "delete /asked; restore /asked --no-backup --at " + zxid);

        assertThat(run("create -s /asked/n")).endsWith("n0000000001\n");
    }

    @Test
    void theFirstTransactionOfARestoreAlreadyRaisesTheNumber() throws Exception {
        run("create /parts" + "; create -s /parts/n".repeat(10));
        String zxid = now();
        run("rm -r /parts; restore /parts --yes --no-backup --batch-bytes 500 --at " + zxid);
        String first = "0x"
                + Long.toHexString(client.zookeeper().exists("/parts", false).getCzxid());

        PastRecord.Found parent = (PastRecord.Found)
                asReader(client).records("znode," + first + "/parts").get(0);

        assertThat(parent.children()).isLessThan(10);
        assertThat(parent.znode().stat().childCreates()).isEqualTo(10);
    }

    @Test
    void theNumberOfABusyLockReturnsWithOneWriteAlsoBelowAChroot() throws Exception {
        run("create -p /busy/lock; set /zookeeper/paddock/sequence/busy/lock 100000000");
        String zxid = now();

        new EmbeddedShell(ensemble.connectString() + "/busy", "")
                .run(
                        "-c",
                        "delete /lock; restore /lock --yes --no-backup --at " + zxid
                                + "; cp -r /lock /copy; mv /copy /moved");

        assertThat(run("log /busy/lock --since " + zxid).lines()).hasSize(3);
        assertThat(run("create -s /busy/lock/n; create -s /busy/moved/n"))
                .contains("lock/n0100000000", "moved/n0100000000");
    }

    @Test
    void theNewJobOfARecreatedQueueIsOverwrittenOnlyOnRequest() throws Exception {
        run("create /again; create -s /again/job- old");
        String restore = "restore /again --yes --no-backup --at " + now();
        run("rm -r /again; create /again; create -s /again/job- new");

        assertThat(fail(restore)).contains("/again/job-0000000000; nothing was changed");
        assertThat(run(restore + " --into /both; get /both/job-0000000000; get /again/job-0000000000"))
                .endsWith("old\nnew\n");
        assertThat(run(restore + " --recreated overwrite"))
                .contains("job-0000000000 was created again: its present data is lost");
    }

    @Test
    void aNewJobDoesNotGetTheChildrenOfAnEarlierOne() throws Exception {
        run("create -p /tasks/job-0000000000/done");
        String restore = "restore /tasks --yes --no-backup --prune --at " + now();
        run("rm -r /tasks; create -p /tasks/job-0000000000/new");

        assertThat(fail(restore)).contains("/tasks/job-0000000000; nothing was changed");
        assertThat(run(restore + " --recreated keep; ls /tasks/job-0000000000")).endsWith("[new]\n");
        assertThat(run(restore + " --recreated overwrite; ls /tasks/job-0000000000"))
                .endsWith("[done]\n");
    }

    @Test
    void aScriptGivesRestoredDataNewReadersOnlyOnRequest() throws Exception {
        operator.run("--operator", "-c", "create -p /read/gone x; create /read/taken x ip:10.0.0.1:r");
        try {
            String restore = "restore /read --no-backup --at " + now();
            operator.run("--operator", "-c", "delete /read/gone; set /read/taken y; setAcl -R /read ip:10.0.0.2:r");

            assertThat(operator.run(status -> status == 2, "--operator", "-c", restore + " --dry-run"))
                    .contains(
                            "everybody can read the restored data of /read/gone",
                            "ip:10.0.0.2 can read the restored data of /read/taken");
            assertThat(operator.run(status -> status == 1, "--operator", "-c", restore + " --yes"))
                    .contains("/read/gone", "/read/taken", "nothing was changed", "--new-readers");
            assertThat(operator.run("--operator", "ls", "/read")).doesNotContain("gone");
            assertThat(operator.run("--operator", "-c", restore + " --yes --new-readers; get /read/gone"))
                    .endsWith("x\n");
        } finally {
            operator.run("--operator", "rm", "-r", "/read");
        }
    }

    @Test
    void aReplacedPasswordStaysInvalidOnChangedAndOnReturningZnodes() throws Exception {
        String fresh = DigestIds.idOf("deploy:fresh", DigestIds.DEFAULT_ALGORITHM);
        deploy.run("-c", "create /leak good auth::cdrwa; create /leak/gone good auth::cdrwa");
        try {
            String restore = "restore /leak --yes --no-backup --at " + now();
            deploy.run("-c", "set /leak bad; delete /leak/gone; setAcl /leak digest:" + fresh + ":cdrwa");

            assertThat(operator.run(status -> status == 1, "--operator", "-c", restore))
                    .contains("would return with a password of digest:deploy");
            deploy.run("--operator", "-c", "create /leak/planted bad auth::cdrwa");
            assertThat(operator.run(status -> status == 2, "--operator", "-c", restore + " --dry-run"))
                    .contains("the earlier password of digest:deploy");
            assertThat(operator.run(status -> status == 1, "--operator", "-c", restore + " --new-passwords"))
                    .contains("several passwords");
            assertThat(operator.run("--operator", "-c", restore + " --prune --new-passwords; get /leak"))
                    .contains("ACLs of /leak stay")
                    .endsWith("good\n");
            deploy.run(status -> status == 4, "get", "/leak");
            deploy.run(status -> status == 4, "get", "/leak/gone");
            assertThat(operator.run("--operator", "-c", restore + " --acls"))
                    .contains("digest:deploy:x:cdrwa -> digest:deploy:x(other password):cdrwa");
            assertThat(operator.run(
                            status -> status == 1,
                            "--operator",
                            "-c",
                            "set /leak bad; setAcl /leak world:anyone:cdrwa; " + restore))
                    .contains("Everybody could read");
        } finally {
            operator.run("--operator", "rm", "-r", "/leak");
        }
    }

    @Test
    void aMomentBeforeTheFirstTransactionIsNamedAndRejected() {
        assertThat(operator.run(status -> status == 1, "--operator", "-c", "restore / --prune --dry-run --at 23h"))
                .containsPattern("no transaction yet at zxid 0x0, \\w+day .*, 23h.* ago");
    }

    @Test
    void theNumbersAfterABackupThatIsOlderThanTheEnsembleAreReportedAsUnknown() throws Exception {
        PastClient past = asReader(client);
        PastStatus older = past.await("numbers,1d/lost");
        past.result(older);
        PastStatus newer = past.await("numbers," + now() + "/lost");
        past.result(newer);

        assertThat(older.message()).startsWith("this ensemble began after");
        assertThat(newer.message()).isEmpty();
    }

    @Test
    void aParentReturnsFromABackupBeyondTheArchiveOnlyIfItsNumbersMayRepeat() throws Exception {
        Path backup = directory.resolve("backup");
        run("create -p /old/settings/port 80; create /old/queue; create -s /old/queue/n; create /old/lock");
        run("create -s -e /old/lock/n; delete /old/lock/n0000000000; snapshot save " + backup);
        run("rm -r /old; create /old");
        long yesterdayMs = Instant.now().minus(Duration.ofDays(1)).toEpochMilli();
        Path older = EditedBackup.of(
                backup,
                description -> description.replaceFirst("(?m)^time=\\d+", "time=" + yesterdayMs),
                znode -> znode);
        String restore = "restore --yes --no-backup --from " + older + " ";

        assertThat(run(restore + "/old/settings; get /old/settings/port")).endsWith("80\n");
        for (String parent : List.of("/old/queue", "/old/lock")) {
            assertThat(fail(restore + parent)).contains(parent + " could repeat", "add --reuse-numbers");
            assertThat(fail(restore + parent + " --into " + parent)).contains("add --reuse-numbers");
            assertThat(client.zookeeper().exists(parent, false)).isNull();
            assertThat(run(restore + parent + " --reuse-numbers; create -s " + parent + "/n"))
                    .endsWith("n0000000001\n");
        }
    }

    @Test
    void theSizeOfTheDataDirectoryLeavesOutThePast() throws Exception {
        Path past = Files.createDirectories(ensemble.server(1).dataFolder().resolve("past"));
        try (RandomAccessFile sparse =
                new RandomAccessFile(past.resolve("sparse").toFile(), "rw")) {
            sparse.setLength(1L << 30);

            assertThat(Long.parseLong(ensemble.server(1).words().monitor().get("zk_data_dir_bytes")))
                    .isBetween(1L, sparse.length() - 1);
        }
    }

    @Test
    void newerZnodesStayUnlessPrunedAndEphemeralsAlwaysStay() throws Exception {
        run("create /prune old; create /prune-not old");
        String restore = "restore /prune --yes --no-backup --at " + now();
        run("set /prune new; set /prune-not new; create /prune/new; create /prune/locks");
        client.zookeeper().create("/prune/locks/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

        assertThat(run(restore + "; ls /prune")).endsWith("[locks, new]\n");
        assertThat(run(restore + " --prune; ls /prune; get /prune; get /prune-not"))
                .endsWith("[locks]\nold\nnew\n");
        assertThat(run(restore + " --prune")).endsWith("Nothing to do\n");
    }

    @Test
    void aProvisionedSubtreeReturnsWithItsOwnMarkerAndItsSecretsStayHidden() throws Exception {
        Path source = Files.writeString(
                directory.resolve("app.yaml"),
                "db: {key: {$data: hunter2, $sensitive: true, $acl: 'world:anyone:cdrwa'}}");
        run("apply " + source + " --root /owned --yes --no-backup");
        String marker = run("get /owned/.provisioned");
        String zxid = now();
        run("rm -r /owned");

        assertThat(fail("diff /owned/db --at " + zxid)).contains("- /owned/db/key (secret)");
        assertThat(fail("restore /owned/db --yes --at " + zxid)).contains("The parent /owned does not exist");
        assertThat(run("restore /owned --yes --backup %s/undo.json --at %s; get /owned/.provisioned"
                        .formatted(directory, zxid)))
                .doesNotContain("hunter2")
                .endsWith(marker);
        run("rollback " + directory + "/undo.json --yes --no-backup");
        assertThat(client.zookeeper().exists("/owned", false)).isNull();
    }

    @Test
    void aRecordThatIsRestoredElsewhereOwnsNothingThatWasThere() throws Exception {
        Path source = Files.writeString(directory.resolve("base.yaml"), "a: 1");
        String apply = "apply " + source + " --yes --no-backup --root ";
        run(apply + "/recorded; create -p /foreign/theirs");

        assertThat(run("restore /recorded --into /foreign --yes --no-backup --at " + now()))
                .contains("owns only those that are copied with its record");

        assertThat(fail(apply + "/foreign --prune")).contains("such as /foreign/theirs");
    }

    @Test
    void anOpenTreeDoesNotOpenTheZnodesThatWereProtected() throws Exception {
        deploy.run(
                "-c",
                "create /vault; create /vault/closed hunter2 auth::cdrwa; create /vault/closed/name; create /vault/late hunter2");
        String zxid = now();
        deploy.run("-c", "setAcl /vault/late auth::cdrwa; rm -r /vault");

        for (String command : List.of("get /vault/closed", "get /vault/late", "ls -R /vault", "export /vault")) {
            assertThat(fail(command + " --at " + zxid))
                    .contains("An ACL has protected")
                    .doesNotContain("hunter2", "name");
        }
        assertThat(run("log /vault"))
                .contains("ACLs hide some changes", "setAcl")
                .doesNotContain("closed");
        assertThat(deploy.run("get", "/vault/closed", "--at", zxid)).endsWith("hunter2\n");
    }

    @Test
    void queriesAreLimitedInNumberAndBelongToTheirClient() throws Exception {
        try (OfficialClient owner = OfficialClient.connect(ensemble.connectString(), 40_000)) {
            owner.zookeeper().addAuthInfo("digest", "owner:secret".getBytes(UTF_8));
            PastClient past = asReader(owner);
            List<Long> ids = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                ids.add(PastStatus.parse(past.get("log,1h")).id());
            }

            assertThatThrownBy(() -> past.get("log,1h")).isInstanceOf(KeeperException.ThrottledOpException.class);
            assertThatThrownBy(() -> asReader(client).get(ids.get(0) + "/0"))
                    .isInstanceOf(KeeperException.NoNodeException.class);
            assertThatThrownBy(() -> past.get("log,soon")).isInstanceOf(KeeperException.BadArgumentsException.class);
            for (long id : ids) {
                past.get(id + "/end");
            }
            assertThat(past.records("znode," + now())).hasSize(1);
            assertThat(ensemble.server(1).dataFolder().resolve("past-replay")).isEmptyDirectory();
        }
    }
}
