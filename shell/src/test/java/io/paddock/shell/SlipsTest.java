package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.WorkingPath;
import io.paddock.shell.tree.SubtreeReader;
import io.paddock.shell.tree.SubtreeReader.Detail;
import io.paddock.shell.tree.ZnodePaths;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writing commands with a slip, on a tree with two owners and a stranger's znodes. Ann runs them. */
@OnAServer
class SlipsTest {
    private static final int DRAWS = 250;
    private static final String PASSWORD = "pw-of-ann";
    private static final String SECRET = "secret-of-bob";

    /** Each may change only /ann/app and /ann/new. */
    private static final List<String> COMMANDS = List.of(
            "set /ann/app/port 81",
            "set -v 0 /ann/app/port 81",
            "put /ann/app/port 81",
            "put -p /ann/new/port 81",
            "create /ann/app/host db",
            "delete /ann/app/port",
            "delete -v 0 /ann/app/port",
            "deleteall /ann/app",
            "rm /ann/app/port",
            "rm -r /ann/app",
            "rm -r -f /ann/app",
            "mv /ann/app /ann/new",
            "cp -r -f /ann/app /ann/new",
            "setAcl /ann/app world:anyone:cdrw",
            "setAcl -R /ann/app world:anyone:cdrw",
            "acl add /ann/app ip:10.0.0.1 r --yes",
            "setquota -n 9 /ann/app",
            "delquota /ann/app");

    private enum Slip {
        FORGOTTEN_WORD,
        EMPTY_WORD,
        EMPTY_NAME,
        SPACE_IN_PATH,
        SWAPPED_WORDS,
        DOUBLED_WORD,
        PASTED_TWICE,
        PASTED_COMMAND,
        LATE_SERVER,
        WRONG_DIRECTORY
    }

    private ZooKeeper bob;
    private String servers = "";
    private String root = "";
    private int trees;
    private Transcript printed = new Transcript();

    @BeforeEach
    void plantATree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        bob = server.client(servers);
        bob.addAuthInfo("digest", "bob:pw".getBytes(StandardCharsets.UTF_8));
        plant();
    }

    @AfterEach
    void disconnect() throws InterruptedException {
        bob.close();
    }

    @Test
    void noSlipChangesAZnodeOutsideTheTargetOrPrintsASecret() throws Exception {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        int changedTrees = 0;
        for (int draw = 0; draw < DRAWS; draw++) {
            String command = COMMANDS.get(random.nextInt(COMMANDS.size()));
            Slip slip = Slip.values()[draw % Slip.values().length];
            List<String> words = withSlip(command, slip, random);
            // With -f, a script may mean all of its paths.
            boolean isAttended = slip != Slip.WRONG_DIRECTORY
                    && (random.nextBoolean()
                            || (command.startsWith("rm -r -f") && slip.name().matches("SPACE.*|PASTED_C.*")));
            Map<String, String> before = tree();

            run(isAttended, words.toArray(String[]::new));

            Map<String, String> after = tree();
            String what = words + ", attended " + isAttended + ", seed " + seed + "\n" + printed.text();
            assertThat(changed(before, after))
                    .as(what)
                    .allMatch(path -> isTarget(path) || isNamedAndNew(path, words, before));
            assertThat(printed.text()).as(what).doesNotContain(PASSWORD, SECRET);
            if (!after.equals(before)) {
                changedTrees++;
                plant();
            }
        }
        assertThat(changedTrees).isBetween(DRAWS / 50, DRAWS / 2);
    }

    private static List<String> withSlip(String command, Slip slip, Random random) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        int at = 1 + random.nextInt(words.size() - 1);
        int path = IntStream.range(0, words.size())
                .filter(index -> words.get(index).startsWith("/"))
                .findFirst()
                .orElseThrow();
        String parent = ZnodePaths.parent(words.get(path));
        String name = ZnodePaths.name(words.get(path));
        switch (slip) {
            case FORGOTTEN_WORD -> words.remove(at);
            case EMPTY_WORD -> words.set(at, "");
            case EMPTY_NAME -> words.set(path, words.get(path).replace(random.nextBoolean() ? name : "ann", ""));
            case SPACE_IN_PATH -> {
                words.set(path, parent);
                words.add(path + 1, "/" + name + "-part");
            }
            case SWAPPED_WORDS -> Collections.swap(words, at, Math.max(1, at - 1));
            case DOUBLED_WORD -> words.add(at, words.get(at));
            case PASTED_TWICE -> words.addAll(List.copyOf(words));
            case PASTED_COMMAND -> words.addAll(List.of("ls", "/bob"));
            case LATE_SERVER -> words.addAll(at + 1, List.of("-s", "127.0.0.1:1"));
            case WRONG_DIRECTORY -> {
                String cd = random.nextBoolean() ? "cd /anne; " : "cd ''; ";
                return List.of("-k", "-c", cd + command.replace("/ann/", ""));
            }
        }
        return words;
    }

    private static boolean isTarget(String path) {
        return Stream.of("/ann/app", "/ann/new", "/zookeeper/quota/ann")
                .anyMatch(target -> ZnodePaths.isWithin(target, path));
    }

    /** A slip that only adds a znode destroys nothing, but the line must name the znode. */
    private static boolean isNamedAndNew(String path, List<String> words, Map<String, String> before) {
        return !before.containsKey(path)
                && Stream.of(String.join(" ", words).split(" ", -1))
                        .map(new WorkingPath()::resolve)
                        .filter(named -> !named.equals("/"))
                        .anyMatch(named -> path.startsWith(named) || ZnodePaths.isWithin(path, named));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            set -v 0 /ann/app/port two words                 | must be a number
            delete -v 0 /ann/app/port /app                   | must be a number
            reconfig -add '' -remove 3                       | -add is empty
            setAcl -R /ann/app world:anyone:                 | closes /ann/app to everybody
            setAcl -R /ann world:anyone:                     | without -R for each znode, because descendants keep their ACLs
            reconfig -members ''                             | -members is empty
            setAcl /ann/app ip:10.0.0.1:                     | to close it on purpose, write world:anyone:
            rm -r /ann /port                                 | Node does not exist: /port; nothing was deleted, and -f
            rm -r /ann /                                     | / cannot be removed
            cd /anne; rm -r app                              | may be the wrong znode; nothing was changed. Write an absolute path
            connect ''; rm -r /app                           | Not connected
            4lw ruok localhost:port                          | Bad server list
            rm -r /zookeeper/quota/ann                       | 'delquota' removes a quota
            move-leader                                      | A standalone server has no other voter
            restore --from '' /ann                           | --from is empty; name a backup file
            restore --at 1m --into '' /ann                   | --into is empty; name a znode
            snapshot save ''                                 | is empty
            snapshot verify ''                               | The name of the backup file is empty
            """)
    void aScriptWithASlipFailsAndChangesNothing(String line, String message) throws Exception {
        Map<String, String> before = tree();

        assertThat(run(false, "-k", "-c", line)).isNotEqualTo(ExitStatus.DONE);

        assertThat(printed.text()).contains(message);
        assertThat(tree()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "'set,/ann/app/port,', erases 2 bytes",
        "'set,/ann/app/port,-s,127.0.0.1:1', does not choose the server",
        "'rm,-rf,/ann,/port', /port does not exist. Delete /ann with",
        "'setAcl,-R,/,world:anyone:r', every znode"
    })
    void aPersonIsAskedAboutALineThatAScriptMayRun(String words, String question) throws Exception {
        bob.delete(root + "/bob/password", -1);
        Map<String, String> before = tree();

        run(true, words.split(",", -1));
        assertThat(printed.text()).contains(question, "Cancelled");
        assertThat(tree()).isEqualTo(before);

        run(false, words.split(",", -1));
        assertThat(tree()).isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            put,/ann/app/port,                     | erases 2 bytes in /ann/app/port | /ann/app/port
            put,/ann/app/port,@EMPTY               | erases 2 bytes                  | /ann/app/port
            set,/ann/app/port,-                    | erases 2 bytes                  | /ann/app/port
            txn,set /ann/app/port -                | erases 2 bytes                  | /ann/app/port
            delete,-v,7,-v,0,/ann/app/port         | -v is given twice               | /ann/app/port
            txn,delete -v 7 -v 0 /ann/app/port     | -v is given twice               | /ann/app/port
            set,-v,0,/ann/app/port,81,7            | version is given twice          | /ann/app/port
            set,-v,0,/ann/app/port,82,7            | only 0 counts                   | /ann/app/port
            txn,set -v 7 /ann/app/port 81 0        | only 0 counts                   | /ann/app/port
            -s,HOSTLESS,set,/ann/app/port,81       | The host is missing             | /ann/app/port
            setAcl,/ann/app/port,world:anyone:     | closes /ann/app/port            | /ann/app/port
            get,/app,-s,127.0.0.1:1                | does not choose the server      |
            """)
    void aDoubtfulLineWarnsAScriptAndAsksAPerson(String line, String doubt, String path, @TempDir Path directory)
            throws Exception {
        String[] words = line.replace(
                        "EMPTY", Files.createFile(directory.resolve("list")).toString())
                .replace("HOSTLESS", servers.substring(servers.indexOf(':')) + root)
                .split(",", -1);
        Stat before = bob.exists(root + "/ann/app/port", false);

        assertThat(run(true, words)).isEqualTo(ExitStatus.REFUSED);
        assertThat(printed.text()).contains(doubt, "Cancelled");
        assertThat(bob.exists(root + "/ann/app/port", false)).isEqualTo(before);

        assertThat(run(false, words)).as(printed.text()).isEqualTo(ExitStatus.DONE);
        assertThat(printed.text()).contains("! Warning: ", doubt);
        if (path != null) {
            assertThat(isChanged(path, before)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"'txn,set /ann/app/port 81; set /ann/app 1'", "'rm,/ann/app/port,/ann/app'"})
    void aCommandWithSeveralPathsNamesAMissingHostOnce(String line) {
        String hostless = servers.substring(servers.indexOf(':')) + root;

        assertThat(run(false, ("-s," + hostless + "," + line).split(",", -1))).isEqualTo(ExitStatus.DONE);

        assertThat(printed.text()).containsOnlyOnce("The host is missing");
    }

    private boolean isChanged(String path, Stat before) throws KeeperException, InterruptedException {
        try {
            return !before.equals(bob.exists(root + path, false));
        } catch (KeeperException.NoAuthException closed) {
            return true;
        }
    }

    @Test
    void theLastRootCountsAndYesAnswersTheQuestionAboutIt(@TempDir Path directory) throws Exception {
        String source = Files.writeString(directory.resolve("app.yaml"), "a: 1").toString();

        run(true, "apply", source, "--root", "/default", "--root", "/new", "--yes", "--no-backup");

        assertThat(printed.text()).contains("Warning: --root is given twice");
        assertThat(tree()).containsKey("/new/a").doesNotContainKey("/default");
    }

    @Test
    void anyCommandAfterTheTextOfCommandsIsAnErrorBecauseItMayDependOnThem() {
        assertThat(run(false, "-c", "connect 127.0.0.1:1", "upgrade", "finalize"))
                .isEqualTo(ExitStatus.USAGE);
    }

    @Test
    void aCommandAfterTheTextOfCommandsIsAnError() throws Exception {
        assertThat(run(false, "-c", "cd /ann", "rm", "-r", "app")).isEqualTo(ExitStatus.USAGE);
        assertThat(tree()).containsKey("/app");
    }

    @Test
    void aBackupDoesNotReplaceAnotherFile(@TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("app.yaml"), "a: 1\n");

        run(false, "snapshot", "save", source.toString());

        assertThat(printed.text()).contains("exists and is not a backup; add --yes");
        assertThat(source).hasContent("a: 1");
    }

    @ParameterizedTest
    @CsvSource({
        "tree /, port",
        "du /, /stranger",
        "find /, /stranger/job",
        "ls -R /, /stranger/job",
        "grep 80 /, /ann/app/port:80",
        "acl find / world:anyone, /stranger/job",
        "locks /, holds"
    })
    void aWalkSkipsAClosedZnodeAndNamesIt(String line, String found) throws Exception {
        bob.create(root + "/bob/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);

        assertThat(run(false, line.split(" ", -1))).isEqualTo(ExitStatus.NOT_AUTHORISED);

        assertThat(printed.dataLines()).anyMatch(data -> data.contains(found));
        assertThat(printed.text()).endsWith("! Insufficient permission : /bob/password; skipped this subtree\n");
    }

    @Test
    void aWaiterBehindAClosedContenderIsNotShownAsTheHolder() throws Exception {
        bob.create(root + "/stranger/lock-", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL_SEQUENTIAL);
        bob.create(root + "/stranger/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);

        run(false, "locks", "/stranger");

        assertThat(printed.text()).contains("unknown").doesNotContain("holds");
    }

    /** Each command has other znodes that it could change. */
    @ParameterizedTest
    @CsvSource({
        "cdrwa, acl remove /ann world:anyone --yes, would have no entry left",
        "cdrw, acl add /ann ip:10.0.0.1 r --yes, no admin permission on /ann/other",
        "cdwa, acl add /ann ip:10.0.0.1 r --yes, Insufficient permission : /ann/other"
    })
    void aclChangesNoZnodeUnlessItCanChangeAll(String permissions, String line, String reason) throws Exception {
        assertThat(run(false, "setAcl", "-R", "/ann", "world:anyone:cdrwa,ip:10.0.0.2:r"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(run(false, "setAcl", "/ann/other", "world:anyone:" + permissions))
                .isEqualTo(ExitStatus.DONE);

        assertThat(run(false, line.split(" ", -1))).isNotEqualTo(ExitStatus.DONE);

        assertThat(printed.text()).contains(reason);
        for (String path : List.of("/ann", "/ann/app", "/ann/app/port", "/ann/port")) {
            assertThat(bob.exists(root + path, false).getAversion()).as(path).isOne();
        }
    }

    /** A person declines every question. */
    private ExitStatus run(boolean isAttended, String... words) {
        printed = new Transcript();
        Map<String, String> environment =
                Map.of("PADDOCK_SERVERS", servers + root, "PADDOCK_AUTH", "digest:ann:" + PASSWORD);
        Shell shell = new Shell(environment, InputStream.nullInputStream(), printed.data(), printed.remarks());
        if (isAttended) {
            shell.asking(question -> {
                printed.add("! " + question);
                return false;
            });
        }
        return shell.run(words);
    }

    private void plant() throws KeeperException, InterruptedException {
        root = "/" + ++trees;
        List<Op> ops = new ArrayList<>();
        String paths = " /ann /ann/app /ann/app/port /ann/port /ann/other /bob /bob/app /app /app/port /stranger"
                + " /stranger/job /zookeeper /zookeeper/quota /zookeeper/quota/bob /zookeeper/quota/bob/zookeeper_limits";
        for (String path : paths.split(" ", -1)) {
            ops.add(Op.create(
                    root + path, "80".getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        byte[] secret = SECRET.getBytes(StandardCharsets.UTF_8);
        ops.add(Op.create(root + "/bob/password", secret, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT));
        bob.multi(ops);
    }

    /** Returns the versions of all znodes by the paths that Ann sees. */
    private Map<String, String> tree() throws KeeperException, InterruptedException {
        Map<String, String> versions = new TreeMap<>();
        new SubtreeReader(bob, Detail.STAT, path -> true, count -> {})
                .read(root)
                .forEach((path, znode) -> versions.put(
                        "/" + ZnodePaths.relative(root, path),
                        znode.stat().getMzxid() + " " + znode.stat().getAversion()));
        return versions;
    }

    private static List<String> changed(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(path -> !Objects.equals(before.get(path), after.get(path)))
                .distinct()
                .toList();
    }
}
