package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import io.paddock.shell.session.WorkingPath;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writing commands with a slip, on a tree with two owners and a stranger's znodes. Ann runs them. */
@OnAServer
class SlipsTest {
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
            "delquota /ann/app",
            "get /ann/app/port",
            "ls /ann/app");

    /** These slips leave a valid line that somebody else means, so they may change the target in another way. */
    private static final Pattern ANOTHER_VALID_LINE = Pattern.compile(String.join(
            "|",
            "set( -v 0)? /ann/app/port ",
            "create /ann/app/host ?",
            "create( /ann/app/host)? db( /ann/app/host)?",
            "put( -p)? 81 /ann/(app|new)/port",
            "put -p /ann/new/port ",
            "setAcl /ann/app world:anyone:cdrw"));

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
        WRONG_DIRECTORY,
        EMPTY_INPUT,
        EMPTY_HOST,
        EMPTY_PERMISSIONS,
        ROOT,
        INHERITED_SERVERS
    }

    private final Map<String, String> variables = new HashMap<>();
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
    void aSlipFailsWithoutAChangeOrDoesWhatWasMeant(@TempDir Path directory) throws Exception {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        Path profiles = Files.writeString(directory.resolve("profiles"), "[staging]\nservers=" + servers + "/staging");
        Map<String, Map<String, String>> meant = new HashMap<>();
        for (String command : COMMANDS) {
            run(false, command.split(" ", -1));
            meant.put(command, contents());
            plant();
        }
        Set<String> faults = new TreeSet<>();
        int changedTrees = 0;
        // Each command meets each slip once in a script, and once at a terminal.
        int pairs = COMMANDS.size() * Slip.values().length;
        for (int draw = 0; draw < 2 * pairs; draw++) {
            String command = COMMANDS.get(draw % pairs / Slip.values().length);
            Slip slip = Slip.values()[draw % Slip.values().length];
            List<String> words = withSlip(command, slip, random);
            // With -f, a script may mean all of its paths.
            boolean isAttended = slip != Slip.WRONG_DIRECTORY
                    && (draw >= pairs
                            || (command.startsWith("rm -r -f") && slip.name().matches("SPACE.*|PASTED_C.*")));
            if (slip == Slip.INHERITED_SERVERS) {
                variables.putAll(Map.of("PADDOCK_PROFILE", "staging", "PADDOCK_PROFILES", profiles.toString()));
            }
            Map<String, String> before = tree();

            ExitStatus status = run(isAttended, words.toArray(String[]::new));

            variables.clear();
            Map<String, String> after = tree();
            String line = String.join(" ", words);
            boolean isRejected = !status.equals(ExitStatus.DONE) && after.equals(before);
            boolean isForOtherServers = slip.name().matches(".*(SERVERS?|HOST)");
            boolean isAsMeant = isRejected || (!isForOtherServers && contents().equals(meant.get(command)));
            boolean isWithinTarget = changed(before, after).stream()
                    .allMatch(path -> isTarget(path) || isNamedAndNew(path, words, before));
            if (!isWithinTarget
                    || !(isAsMeant
                            || (!isForOtherServers
                                    && ANOTHER_VALID_LINE.matcher(line).matches()))) {
                faults.add(slip + ": " + line + (isAttended ? " (attended)" : ""));
            }
            assertThat(printed.text()).as("%s, seed %d", line, seed).doesNotContain(PASSWORD, SECRET);
            if (!after.equals(before)) {
                changedTrees++;
                plant();
            }
        }
        assertThat(faults).as("seed %d", seed).isEmpty();
        assertThat(changedTrees).isBetween(pairs / 25, pairs);
    }

    private List<String> withSlip(String command, Slip slip, Random random) {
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
            case EMPTY_INPUT -> words.replaceAll(word -> word.matches("81|db") ? "-" : word);
            case EMPTY_HOST -> words.addAll(0, List.of("-s", servers.substring(servers.indexOf(':')) + root));
            case EMPTY_PERMISSIONS -> words.replaceAll(word -> word.replaceFirst("(^|:)(cdrw|r)$", "$1"));
            case ROOT -> words.set(path, command.matches("(setAcl -R|acl|rm|deleteall|mv|cp) .*") ? "/" : "");
            case INHERITED_SERVERS -> {
                // The slip is in the environment.
            }
            case WRONG_DIRECTORY -> {
                String cd = random.nextBoolean() ? "cd /anne; " : "cd ''; ";
                return new ArrayList<>(List.of("-k", "-c", cd + command.replace("/ann/", "")));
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
            setAcl /ann/app digest:ann:password:cdrwa        | no password hash
            create /ann/new x digest:ann:password:cdrwa      | no password hash
            acl add /ann digest:ann:password r --yes         | no password hash
            acl add / ip:10.0.0.1 r --yes                    | add --whole-tree
            restore / --at 1m --prune --yes                  | add --whole-tree
            restore /ann --at 1m --into / --yes              | add --whole-tree
            restore /ann --at 1m --into /apps/ --yes         | must not end with /
            get /app -s 127.0.0.1:1                          | does not choose the server
            get /app /ann                                    | takes one path
            set -v 0 /ann/app/port 81 7                      | version is given twice
            txn 'set -v 7 /ann/app/port 81 0'                | version is given twice
            txn 'delete -v 7 -v 0 /ann/app/port'             | -v is given twice
            txn 'set /ann/app/port -s 127.0.0.1:1'           | -s is not allowed in a transaction
            connect :1                                       | host or a port is missing
            connect 127.0.0.1:1,:1                           | host or a port is missing
            reconfig -members ''                             | -members is empty
            setAcl /ann/app ip:10.0.0.1:                     | add --lock-out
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
    @CsvSource({"'set,/ann/app/port,', erases 2 bytes", "'rm,-rf,/ann,/port', /port does not exist. Delete /ann with"})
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
            put,/ann/app/port,                   | run: set /ann/app/port '' | set,/ann/app/port,
            put,/ann/app/port,@EMPTY             | erases 2 bytes            | set,/ann/app/port,
            set,/ann/app/port,-                  | erases 2 bytes            | set,/ann/app/port,
            txn,set /ann/app/port -              | erases 2 bytes            | txn,set /ann/app/port ''
            put,/ann/new,-                       | run: create /ann/new ''   | create,/ann/new,
            set,/ann/app/port,-s,127.0.0.1:1     | put -s before the path    | set,-s,/ann/app/port,127.0.0.1:1
            create,/ann/new,-s,127.0.0.1:1       | put -s before the path    | create,-s,/ann/new,127.0.0.1:1
            setAcl,/ann/app/port,world:anyone:   | add --lock-out            | setAcl,--lock-out,/ann/app/port,world:anyone:
            setAcl,-R,/,world:anyone:r           | add --whole-tree          | setAcl,-R,--whole-tree,/,world:anyone:r
            """)
    void aDoubtfulLineAsksAPersonAndTellsAScriptHowToMeanIt(
            String line, String message, String onPurpose, @TempDir Path directory) throws Exception {
        bob.delete(root + "/bob/password", -1);
        String[] words = line.replace(
                        "EMPTY", Files.createFile(directory.resolve("list")).toString())
                .split(",", -1);
        Map<String, String> before = tree();

        assertThat(run(true, words)).isEqualTo(ExitStatus.REFUSED);
        assertThat(printed.text()).contains("Cancelled");
        assertThat(run(false, words)).isEqualTo(ExitStatus.USAGE);
        assertThat(printed.text()).contains(message);
        assertThat(tree()).isEqualTo(before);

        assertThat(run(false, onPurpose.split(",", -1))).as(printed.text()).isEqualTo(ExitStatus.DONE);
        assertThat(tree()).isNotEqualTo(before);
    }

    @Test
    void anEditThatLeavesNoAdministratorNeedsAnOption() throws Exception {
        run(false, "setAcl", "/ann/other", "world:anyone:r,auth::cdrwa");
        Map<String, String> before = tree();

        assertThat(run(false, "-c", "acl remove /ann/other digest:ann --yes")).isNotEqualTo(ExitStatus.DONE);
        assertThat(printed.text()).contains("add --lock-out");
        assertThat(tree()).isEqualTo(before);

        assertThat(run(false, "-c", "acl remove /ann/other digest:ann --yes --lock-out"))
                .isEqualTo(ExitStatus.DONE);
    }

    @Test
    void anEmptySourceOfCredentialsIsNoAnonymousSession() {
        variables.put("LOGIN", "");

        assertThat(run(false, "--auth", "env:LOGIN", "whoami")).isEqualTo(ExitStatus.USAGE);
        assertThat(printed.text()).contains("env:LOGIN is empty");
    }

    @Test
    void noCommandChoosesBetweenTwoValuesOfAnOption() throws Exception {
        Map<String, String> before = tree();
        for (String name : CommandTable.names()) {
            CommandSpec spec = CommandTable.find(name).orElseThrow().syntax().spec();
            for (OptionSpec option : spec.options()) {
                if (option.type() == String.class) {
                    List<String> words =
                            new ArrayList<>(List.of(name, option.shortestName(), "1", option.longestName(), "2"));
                    spec.positionalParameters().stream()
                            .filter(PositionalParamSpec::required)
                            .forEach(parameter -> words.add("/ann/app"));

                    assertThat(run(false, words.toArray(String[]::new))).isNotEqualTo(ExitStatus.DONE);

                    assertThat(printed.text()).as("%s", words).contains(option.longestName() + " is given twice");
                }
            }
        }
        assertThat(tree()).isEqualTo(before);
    }

    /** Draws all pairs of flags. One that has an effect alone must have one in each pair that the command accepts. */
    @ParameterizedTest
    @CsvSource({
        "get /ann/app/port",
        "ls /ann",
        "config",
        "tree /ann",
        "set /ann/app/port 3132",
        "put /ann/app/port 3132"
    })
    void noCommandDropsOneOfTwoFlags(String line) throws Exception {
        List<String> flags = CommandTable.find(line.split(" ", -1)[0]).orElseThrow().syntax().spec().options().stream()
                .filter(option -> option.type() == boolean.class && !option.usageHelp())
                .map(OptionSpec::shortestName)
                .toList();
        Optional<String> plain = effect(line);
        for (String one : flags) {
            Optional<String> alone = effect(line + " " + one);
            for (String other : flags) {
                // A recursive listing has one name on each line anyway, and has no stat, as in zkCli.
                boolean isImplied = one.equals(other) || (one.equals("-R") && other.matches("-1|-s"));
                if (!isImplied
                        && alone.isPresent()
                        && !effect(line + " " + other).equals(plain)) {
                    assertThat(effect(line + " " + one + " " + other))
                            .as("%s %s %s", line, one, other)
                            .isNotEqualTo(alone);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"ls -R /ann", "setAcl -R /ann/app world:anyone:cdrwa"})
    void aRecursiveCommandOfZkCliAcceptsTheFlagForTheStat(String line) throws Exception {
        assertThat(effect(line.replace("-R", "-s -R"))).isPresent().isEqualTo(effect(line));
    }

    @Test
    void aCopyThatOverwritesAcceptsTheRootOnlyWithItsOption() throws Exception {
        String copy = servers + root + "-copy";
        String hosts = servers.substring(0, servers.indexOf('/'));
        Map<String, String> before = tree();
        for (String line : List.of("cp -r -f / " + copy, "cp -r -f /ann " + hosts, "mv -f /ann " + hosts)) {
            assertThat(run(false, line.split(" ", -1))).as(line).isNotEqualTo(ExitStatus.DONE);
            assertThat(printed.text()).as(line).contains("add --whole-tree");
        }
        assertThat(run(false, "-s", servers + root + "/app", "mirror", servers + root + "/ann/app", "/", "--yes"))
                .isNotEqualTo(ExitStatus.DONE);
        assertThat(printed.text()).contains("add --whole-tree");
        assertThat(tree()).isEqualTo(before);
        assertThat(bob.exists(root + "-copy", false)).isNull();

        assertThat(run(false, "-s", servers + root + "/ann", "cp", "-r", "-f", "--whole-tree", "/", copy))
                .isEqualTo(ExitStatus.DONE);
        assertThat(bob.exists(root + "-copy/app/port", false)).isNotNull();
    }

    /** Returns the output of a line and the data that it leaves, unless it fails. */
    private Optional<String> effect(String line) throws KeeperException, InterruptedException {
        return run(false, line.split(" ", -1)).equals(ExitStatus.DONE)
                ? Optional.of(printed.text() + Arrays.toString(bob.getData(root + "/ann/app/port", false, null)))
                : Optional.empty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            create --text -x /ann/new 31                        | -x cannot be combined with --text
            create -b /ann/new                                  | -b needs data
            removewatches -c -d /ann                            | -c cannot be combined with -d
            find /ann --empty -b 1                              | --empty cannot be combined with -b
            get /ann true --at 1m                               | cannot be combined with
            lock /ann --grace 5                                 | --grace needs a program
            purge --status --yes                                | --status cannot be combined with --yes
            snapshot save a --max-buffer 5                      | --max-buffer is only for verify
            acl find /ann world:anyone --dry-run                | --dry-run is only for add, replace, remove
            apply a.yaml --backup b --no-backup                 | --backup cannot be combined with --no-backup
            rollback a --backup b --no-backup                   | --backup cannot be combined with --no-backup
            restore /ann --at 1m --backup b --no-backup         | --backup cannot be combined with --no-backup
            mirror /ann /new --numbers --no-numbers --yes       | --numbers cannot be combined with --no-numbers
            diff /ann /app --overlay a.yaml                     | --overlay needs a source
            cp /app/port 127.0.0.1:1/a --to 127.0.0.1:1         | --to needs a target without servers
            --wait-for-connection --connect-timeout 900 rm /app | cannot be combined with --connect-timeout
            """)
    void contradictingOptionsAreAnError(String line, String message) throws Exception {
        Map<String, String> before = tree();

        assertThat(run(false, line.split(" ", -1))).isNotEqualTo(ExitStatus.DONE);

        assertThat(printed.text()).contains(message);
        assertThat(tree()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "it's", "$(echo x)", "a;rm -r app", "\"\\", "`x`*"})
    void theOfferedCommandErasesOnlyTheNamedZnode(String name) throws Exception {
        String path = "/ann/" + name;
        run(false, "create", path, "1");
        run(false, "put", path, "-");
        String offered = printed.text().split("run: ", 2)[1].strip();
        Map<String, String> before = tree();

        assertThat(run(false, "-c", offered)).isEqualTo(ExitStatus.DONE);

        assertThat(changed(before, tree())).containsExactly(path);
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
        Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(Map.of("PADDOCK_SERVERS", servers + root, "PADDOCK_AUTH", "digest:ann:" + PASSWORD));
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
        return describe(
                Detail.STAT,
                znode -> znode.stat().getMzxid() + " " + znode.stat().getAversion());
    }

    /** Returns what two trees have in common after the same command. */
    private Map<String, String> contents() throws KeeperException, InterruptedException {
        return describe(Detail.ALL, znode -> znode.content().text() + " " + znode.acl());
    }

    private Map<String, String> describe(Detail detail, Function<FetchedZnode, String> description)
            throws KeeperException, InterruptedException {
        Map<String, String> znodes = new TreeMap<>();
        try {
            new SubtreeReader(bob, detail, path -> true, count -> {})
                    .read(root)
                    .forEach((path, znode) ->
                            znodes.put("/" + ZnodePaths.relative(root, path), description.apply(znode)));
        } catch (KeeperException.NoAuthException closed) {
            return new HashMap<>(Map.of("/", "has a znode that Bob may not read"));
        }
        return znodes;
    }

    private static List<String> changed(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(path -> !Objects.equals(before.get(path), after.get(path)))
                .distinct()
                .toList();
    }
}
