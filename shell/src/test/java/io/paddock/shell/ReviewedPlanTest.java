package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan shows what a reviewer needs and nothing secret, and its file is applied exactly or not at all. */
@OnAServer
class ReviewedPlanTest {
    private static final String YES = " --yes --no-backup";
    private static final String PROTECTED = """
        db:
          $subtreeAcl: "auth::cdrwa,digest:bob:Ym9ic2hhc2g=:r"
          password: {$secret: "env:PW"}
          url: "postgres://app:${PW}@db"
          user: ${NAME}
        own: {$acl: "auth::cdrwa"}
        """;

    private final Map<String, String> environment =
            new HashMap<>(Map.of("PADDOCK_AUTH", "digest:ann:pw", "PW", "hunter2", "NAME", "carol"));
    private String plan = "";

    @TempDir
    private Path directory;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        environment.put("PADDOCK_SERVERS", server.addressOfEmptyTree());
        plan = directory.resolve("app.plan").toString();
    }

    @Test
    void theRevisionInTheRecordConfirmsNoGuessOfProtectedData() throws IOException {
        String yaml = "open: %s\npin: {$data: '%s', $acl: 'auth::cdrwa,digest:bob:%s=:r'}";
        String hash = "A".repeat(27);

        String revision = revisionAfter(yaml.formatted(1, 4711, hash));

        assertThat(revisionAfter(yaml.formatted(1, 4712, hash))).isEqualTo(revision);
        assertThat(revisionAfter(yaml.formatted(1, 4712, "E".repeat(27)))).isEqualTo(revision);
        assertThat(revisionAfter(yaml.formatted(2, 4712, hash))).isNotEqualTo(revision);
    }

    private String revisionAfter(String yaml) throws IOException {
        run(0, "apply " + source(yaml) + " --root /app" + YES);
        return run(0, "get /app/.provisioned").split("\"revision\":|,\"time\"", -1)[1];
    }

    @Test
    void aSavedPlanIsAppliedOnceAndWithoutItsSource() throws IOException {
        run(0, "apply " + source("a: 1\nold: 1\nq: 1") + " --root /app --revision own" + YES);
        String yaml = """
            a: {$data: 2, $acl: 'world:anyone:rwa'}
            q: {$sequence: 7}
            n: null
            e: ''
            b: {$base64: AP8}
            s: {$secret: 'env:PW', $acl: 'world:anyone:cdrwa'}
            c: {$container: true}
            """;
        run(2, "plan " + source(yaml) + " --root /app --prune --revision abc --out " + plan);
        Files.delete(Path.of(source("")));

        run(0, "apply " + plan + " --no-backup");

        assertThat(run(0, "plan " + source(yaml) + " --root /app --prune; get /app/.provisioned"))
                .contains("Nothing to do", "\"revision\":\"abc\"", "\"secrets\":[\"s\"]");
        assertThat(run(1, "apply " + plan + YES)).contains("The plan is out of date");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "set /app/z hotfix | | 1",
                "set /app/same hotfix | | 1",
                "setAcl /app/z world:anyone:rwa | | 1",
                "delete /app/z; create /app/z 1 | | 1",
                "create /app/new | | 1",
                "create /app/theirs | --prune | 1",
                "create /app/theirs | | 0",
                "create /neighbour | --prune | 0"
            })
    void aSavedPlanFailsBeforeItsFirstWriteIfWhatItReadHasChanged(String meanwhile, String prune, int status)
            throws IOException {
        run(0, "apply " + source("a: 1\nsame: 1\nz: 1") + " --root /app" + YES);
        run(
                2,
                "plan " + source("a: 2\nnew: 2\nsame: 1\nz: 2") + " --root /app --out " + plan + " "
                        + Objects.toString(prune, ""));
        run(0, meanwhile);

        run(status, "apply " + plan + YES + " --batch-bytes 1");

        assertThat(run(0, "get /app/a")).isEqualTo(status == 0 ? "2\n" : "1\n");
    }

    @Test
    void aSavedPlanBelongsToItsEnsembleAndRoot(ServerUnderTest.Server server) throws Exception {
        run(2, "plan " + source("a: 1") + " --root /app --out " + plan);

        assertThat(run(2, "apply " + plan + " --root /other" + YES)).contains("is a saved plan for /app");
        assertThat(run(2, "apply " + plan + " --prune" + YES)).contains("--prune cannot change");
        assertThat(run(2, "rollback " + plan + YES)).contains("is a saved plan");
        environment.put("PADDOCK_SERVERS", server.addressOfEmptyTree());
        assertThat(run(1, "apply " + plan + YES)).contains("The plan is for ");
    }

    @Test
    void aPlanOrAnExportReplacesNoSourceAndAFailedPlanLeavesNoEarlierOne() throws IOException {
        String source = source("a: 1");
        run(0, "apply " + source + " --root /app" + YES + "; plan " + source + " --root /app --out " + plan);

        run(1, "plan " + source + " --root /app --out " + source);
        run(1, "export /app " + source);
        run(2, "export /app ''");
        run(1, "plan missing.yaml --root /app --out " + plan);

        assertThat(Path.of(source)).hasContent("a: 1");
        assertThat(Path.of(plan)).doesNotExist();
        run(0, "export /app " + source + " --force; export /app " + source);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a long key"})
    void aPlanAndItsFileHideWhatAnApplyHidesAndNoticeAChange(String key) throws Exception {
        environment.put("PADDOCK_PLAN_KEY", key);
        String planning = "plan " + source(PROTECTED) + " --root /app";
        String hash = DigestAuthenticationProvider.generateDigest("ann:pw");

        String printed = run(2, planning + " --out " + plan) + run(2, planning + " --markdown");

        assertThat(printed + Files.readString(Path.of(plan)))
                .contains("env:PW")
                .doesNotContain("hunter2", "carol", "Y2Fyb2", "Ym9ic2hhc2g", hash);
        assertThat(run(2, planning + " --show-protected"))
                .contains("carol", hash)
                .doesNotContain("hunter2");
        // Without a key, one change in 65,536 goes unnoticed.
        for (String name : key.isEmpty() ? List.<String>of() : List.of("PW", "NAME", "PADDOCK_PLAN_KEY")) {
            String right = environment.put(name, "other");
            assertThat(run(1, "apply " + plan + YES)).contains("a secret from env:PW");
            environment.put(name, right);
        }
        assertThat(run(0, "apply " + plan + YES + "; " + planning + "; get /app/db/url"))
                .contains("Nothing to do", "postgres://app:hunter2@db");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{$secret: 'env:PW', $acl: 'world:anyone:cdrwa'}",
                "'${PW}'",
                "{$data: 'app:${PW}', $sensitive: true, $acl: 'world:anyone:cdrwa'}",
                "{$data: 'app:${PW}', $acl: 'auth::cdrwa'}"
            })
    void anEmptyVariableErasesNoPassword(String value) throws IOException {
        String apply = "apply " + source("password: " + value) + " --root /app" + YES;
        run(0, apply);
        environment.put("PW", "");

        assertThat(run(2, apply)).contains("the environment variable PW is empty");

        assertThat(run(0, "get /app/password")).contains("hunter2");
        run(0, "apply " + source("password: '${PW:-}'") + " --root /app" + YES);
    }

    @Test
    void anEmptySecretIsAnErrorOnlyIfItIsWritten() throws IOException {
        String base = source("password: {$secret: 'env:PW', $acl: 'world:anyone:cdrwa'}");
        Path overlay = Files.writeString(directory.resolve("test.yaml"), "password: plain");
        run(2, "plan " + base + " --root /new --out " + plan);
        run(0, "create /unused; create /unused/password ''");
        environment.put("PW", "");

        run(0, "apply " + base + " --overlay " + overlay + " --root /test" + YES);
        run(0, "apply " + base + " --root /unused" + YES);

        assertThat(run(2, "apply " + base + " --root /new" + YES)).contains("PW is empty");
        assertThat(run(2, "apply " + plan + YES)).contains("PW is empty");
    }

    @Test
    void repeatedPlansRevealNoMoreOfASecretAndNothingOfAStoredOne() throws IOException {
        String app = source("password: {$secret: 'env:PW', $acl: 'world:anyone:cdrwa'}") + " --root /app";
        run(2, "plan " + app + " --out " + plan);
        String first = Files.readString(Path.of(plan));
        run(2, "plan " + app + " --out " + plan);
        assertThat(Files.readString(Path.of(plan))).isEqualTo(first);
        run(0, "apply " + plan + YES);

        run(
                2,
                "plan " + source("password: {$secret: 'env:PW', $acl: 'world:anyone:cdrwa'}\na: 1")
                        + " --root /app --out " + plan);

        assertThat(Files.readString(Path.of(plan))).contains("\"check\":{\"salt\":\"\",\"value\":\"\"");
        environment.put("PW", "other");
        assertThat(run(1, "apply " + plan + YES)).contains("a secret from env:PW has changed");
        environment.put("PW", "hunter2");
        run(0, "apply " + plan + YES);
    }

    @Test
    void aPlanAndADiffShowTheChangedLinesOfALongValue() throws IOException {
        String lines =
                IntStream.range(1, 30).mapToObj(n -> "  line " + n + "\n").collect(Collectors.joining());
        run(0, "apply " + source("text: |-\n" + lines + "  old") + " --root /app" + YES);
        String next = source("text: |-\n" + lines + "  ```new");
        String changed =
                "      (26 unchanged lines)\n      line 27\n      line 28\n      line 29\n    - old\n    + ```new\n";

        assertThat(run(2, "plan " + next + " --root /app")).contains(changed).doesNotContain("line 1");
        assertThat(run(2, "diff /app @" + next)).contains(changed);
        assertThat(run(2, "plan " + next + " --root /app --markdown"))
                .startsWith(
                        "### Plan of `" + next + "` for `/app`\n\n0 to create, 1 to change, 0 to delete\n\n````diff\n")
                .endsWith("-     old\n+     ```new\n````\n");
    }

    @Test
    void aShorterListLosesItsSurplusElementsWithoutPrune() throws IOException {
        String first = "$lists: children\nl: [a, {x: 1, y: 2}, c]\ne: [a]\nother: 1";
        run(0, "apply " + source(first) + " --root /app" + YES);
        run(0, "create /app/l/lock x");

        run(2, "plan " + source("$lists: children\nl: [{x: 1}, {x: 3}]\ne: []") + " --root /app --out " + plan);
        run(0, "apply " + plan + YES);

        assertThat(run(0, "export /app --format properties"))
                .contains("e$null=\n", "l/[0]/x=1\n", "l/[1]/x=3\nl/lock=x\nother=1\n")
                .doesNotContain("[0]=", "/y=", "[2]");
    }

    @Test
    void listsAreStoredAsTheSourceStates() throws IOException {
        String yaml = """
            $lists: json
            a: [1, "2", 1.10, 010, true, no, null, "${NAME}", {k: [x]}]
            b: {$lists: {join: ", "}, c: [x, y], d: []}
            """;

        assertThat(run(0, "apply " + source(yaml) + " --root /app" + YES + "; get /app/a"))
                .contains("[1,\"2\",1.10,\"010\",true,\"no\",null,\"carol\",{\"k\":[\"x\"]}]")
                .contains("+ /app/b/c \"x, y\"", "+ /app/b/d \"\"");
        assertThat(run(1, "plan " + source("$lists: {join: ','}\na: ['x,y']"))).contains("contains the separator");
        assertThat(run(1, "plan " + source("$lists: json\na: [{$secret: 'env:PW'}]")))
                .contains("no directives");
        assertThat(run(1, "plan " + source("$lists: csv"))).contains("$lists must be json");
    }

    @Test
    void aDirectoryNeverStoresItsOwnPlansAndRollbackFiles() throws IOException {
        Path top = Files.createDirectories(directory.resolve("app/sub")).getParent();
        String source = top + " --root /app --prune";
        Files.writeString(top.resolve("password"), "first");
        run(0, "apply " + source + YES);
        Files.writeString(top.resolve("password"), "second");
        run(2, "plan " + source + " --out " + top.resolve("next"));
        run(0, "apply " + top.resolve("next") + " --backup " + top.resolve("sub/undo"));

        assertThat(run(0, "apply " + source + YES)).contains("leaving out " + top.resolve("next") + " and 1 more");

        assertThat(run(0, "tree /app")).doesNotContain("next", "undo");
        run(0, "diff /app @" + top);
    }

    @Test
    void aStoredRollbackFileIsReportedAndPrunedWithoutPrintingIt() throws IOException {
        Path undo = directory.resolve("undo");
        String source = source("password: first") + " --root /app";
        run(0, "apply " + source + " --yes --backup " + undo + "; put /app/undo @" + undo);

        assertThat(run(0, "plan " + source)).contains("Warning: /app/undo holds a rollback file");
        assertThat(run(0, "apply " + source + " --prune" + YES)).contains("- /app/undo (secret)");
        assertThat(run(0, "plan " + source)).doesNotContain("Warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            e.yaml       | '# a: 1>'                  | FILE
            e.yaml       | --->                       | FILE
            e.yaml       | '%YAML 1.1>--- # a>...>'   | FILE
            e.yaml       | null                       | FILE
            e.yaml       | ~>                         | FILE
            e.yaml       | 'a: 1>--->'                | FILE --document 2
            e.yaml       | 'b: 1>--->--->a: 1'        | FILE --document 1 --document 2
            e.yaml       | '# a: 1>'                  | BASE --overlay FILE
            e.yaml       | '# a: 1>'                  | FILE --overlay BASE
            e.yaml       | '# a: 1>'                  | ABOVE
            e.json       | null>                      | FILE
            e.properties | '# a=1>! b=1>'             | FILE
            e.txt        | '#App Config Dashboard>'   | FILE
            e.json       | '{"/zookeeper": {"content": ""}}' | FILE
            """)
    void aSourceWithoutContentPrunesNothingHoweverItIsSaved(String name, String lines, String words)
            throws IOException {
        String options = " --root /app --source app";
        run(0, "apply " + source("a: 1\nb: 1") + options + YES);
        Path file = directory.resolve(name);
        Path above = Files.writeString(directory.resolve("above.yaml"), "$base: e.yaml");
        String source = words.replace("FILE", file.toString())
                        .replace("BASE", source("b: 1"))
                        .replace("ABOVE", above.toString())
                + options;

        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            String mark = charset.equals("UTF-8") ? "" : "\ufeff";
            for (String text : List.of(mark + lines.replace(">", "\n"), "\ufeff" + lines.replace(">", "\r\n"))) {
                Files.writeString(file, text, Charset.forName(charset));

                assertThat(run(2, "apply " + source + " --prune" + YES)).contains("--prune removes nothing");
                assertThat(run(0, "apply " + source + YES + "; get /app/a")).contains("it has no content");
            }
        }
    }

    @Test
    void aPlaceholderOverlayWorksWhileThereIsNothingToPrune() throws IOException {
        Path overlay = Files.writeString(directory.resolve("dev.yaml"), "# nothing yet\n");

        run(0, "apply " + source("a: 1") + " --overlay " + overlay + " --root /app --prune" + YES + "; get /app/a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yaml", "properties", "zkui"})
    void emptyBracesAreAnEmptyTree(String format) throws IOException {
        run(0, "apply " + source("a: 1") + " --root /app" + YES);

        run(0, "apply " + source("# none\n{}\n") + " --format " + format + " --root /app --prune" + YES);

        assertThat(run(0, "ls /app")).contains("[.provisioned]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "$source: {name: app}\n"})
    void aLoginThatMayOnlyReadSavesAPlanThatAnotherOneApplies(String declaration) throws Exception {
        String hash = DigestAuthenticationProvider.generateDigest("review:pw");
        String yaml = declaration + "$subtreeAcl: 'auth::cdrwa,digest:" + hash + ":r'\npassword: {$secret: 'env:PW'}\n";
        run(0, "apply " + source(yaml + "pool: 10\nold: 1") + " --root /app" + YES);
        String planning = "plan " + source(yaml + "pool: 1000\nnew: 1") + " --root /app --prune --show-values";
        environment.putAll(Map.of("PADDOCK_AUTH", "digest:review:pw", "PW", "hunter3"));

        assertThat(run(2, planning)).contains("cannot apply the plan", "--as", "\"10\" -> \"1000\"");
        String printed = run(2, planning + " --as ann --markdown --out " + plan) + run(2, "plan " + plan);

        assertThat(printed)
                .containsSubsequence("write on /app/password, /app/pool", "create on /app", "delete on /app", "```diff")
                .contains("1 to create, 2 to change, 1 to delete", "\"10\" -> \"1000\"", "(secret) -> (secret)");
        assertThat(printed + Files.readString(Path.of(plan)))
                .doesNotContain("hunter", hash, DigestAuthenticationProvider.generateDigest("ann:pw"));
        run(1, "apply " + plan + YES);
        environment.put("PADDOCK_AUTH", "digest:ann:pw");
        assertThat(run(0, "apply " + plan + YES + "; " + planning)).contains("Nothing to do");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void plansAndRollbackFilesBelongToAnEnsembleAndNotToItsAddress(boolean isEmpty, ServerUnderTest.Server server)
            throws Exception {
        String source = source("a: 1") + " --root /bound";
        String undo = Files.createFile(directory.resolve("undo")).toString();
        try (ServerUnderTest.Server second = server.second();
                Relay tunnel = new Relay(server.address())) {
            String own = isEmpty ? second.address() : server.address();
            String other = isEmpty ? server.address() : second.address();
            environment.put("PADDOCK_SERVERS", tunnel.address());
            tunnel.leadTo(other);
            run(0, "create /older");
            tunnel.leadTo(own);
            run(2, "plan " + source + " --out " + plan);
            tunnel.leadTo(other);
            assertThat(run(1, "apply " + plan + YES)).contains("another ensemble");
            run(0, "delete /older; apply " + source + YES);

            tunnel.leadTo(own);
            environment.put("PADDOCK_SERVERS", tunnel.address().replace("127.0.0.1", "localhost"));
            run(0, "apply " + plan + " --backup " + undo);
            tunnel.leadTo(other);
            assertThat(run(1, "rollback " + undo + YES)).contains("another ensemble");
            run(0, "get /bound/a; rm -r /bound");
            environment.put("PADDOCK_SERVERS", own);
            assertThat(run(0, "rollback " + undo + YES + "; rm -r /bound")).contains("- /bound/a");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(undo))))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                             | apply FILE -y                   | 0 | Applied
            ''                             | --profile prod apply FILE -y --root /app/ --source app | 0 | Applied
            PADDOCK_SERVERS=127.0.0.1:1    | --profile prod apply FILE -y    | 0 | Applied
            PADDOCK_SERVERS=127.0.0.1:1    | apply FILE -y                   | 2 | Unset PADDOCK_SERVERS
            PADDOCK_PROFILE=same           | apply FILE -y                   | 2 | Unset PADDOCK_PROFILE
            ''                             | --profile same apply FILE -y    | 2 | Leave out --profile
            ''                             | -s 127.0.0.1:1 apply FILE -y    | 2 | Leave out -s
            ''                             | apply FILE -y --root /other     | 2 | declares the root /app
            ''                             | apply FILE -y --source other    | 2 | declares the name app
            TARGET=view                    | apply FILE -y                   | 1 | is read-only
            TARGET=wrong                   | apply FILE -y                   | 1 | correct cluster-id
            TARGET=missing                 | apply FILE -y                   | 2 | has no profile 'missing'
            """)
    void aDeclarationSelectsAProfileUnlessTheUserContradictsIt(String variable, String line, int status, String message)
            throws IOException {
        Map<String, String> own = new HashMap<>();
        String servers = "servers = " + environment.get("PADDOCK_SERVERS") + "\n";
        own.put(
                "PADDOCK_PROFILES",
                Files.writeString(
                                directory.resolve("profiles"),
                                "[prod]\n" + servers + "cluster-id = " + run(0, "config --id") + "[same]\n" + servers
                                        + "[view]\n" + servers + "read-only = true\n[wrong]\n" + servers
                                        + "cluster-id = 0123456789abcdef\n")
                        .toString());
        if (!variable.isEmpty()) {
            own.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }
        String file = source("$source: {name: app, root: /app, profile: '${TARGET:-prod}'}\na: 1");
        ShellUnderTest shell = new ShellUnderTest(own);

        ExitStatus result = shell.run((line.replace("FILE", file) + " --no-backup").split(" ", -1));

        assertThat(shell.transcript().text()).contains(message);
        assertThat(result.code()).isEqualTo(status);
        run(status == 0 ? 0 : 1, "get /app/a");
    }

    @Test
    void aRollbackHereUsesTheDeclaredProfileUnlessTheUserHasChosenServers(ServerUnderTest.Server server)
            throws Exception {
        String servers = Objects.requireNonNull(environment.remove("PADDOCK_SERVERS"));
        Path profiles = Files.writeString(directory.resolve("profiles"), "[prod]\nservers = " + servers);
        environment.put("PADDOCK_PROFILES", profiles.toString());
        String declaration = "$source: {name: app, root: /app, profile: prod}\n";
        Path undo = directory.resolve("undo");
        run(0, "apply " + source(declaration + "a: 1") + YES);
        run(0, "apply " + source(declaration + "a: 2") + " --yes --backup " + undo);
        String rollback = "rollback " + undo + " --here" + YES;

        String other = "connect " + server.addressOfEmptyTree() + "; ";
        assertThat(run(0, other + "create -p /app/a 2; " + rollback + "; get /app/a"))
                .endsWith("1\n");
        assertThat(run(0, rollback)).contains("~ /app/a \"2\" -> \"1\"");
    }

    @Test
    void aReviewPrintsNoValuesWhileARecordAboveItsRootHidesWhichAreSecrets() throws Exception {
        String acl = "auth::cdrwa,digest:" + DigestAuthenticationProvider.generateDigest("review:pw") + ":r";
        String yaml = """
            admin: {$secret: 'env:PW', $acl: 'auth::cdrwa'}
            db: {password: {$secret: 'env:PW', $acl: 'ACL'}}
            """;
        run(0, "apply " + source(yaml.replace("ACL", acl)) + " --root /app" + YES);
        environment.put("PADDOCK_AUTH", "digest:review:pw");

        String inner = source("$source: {name: db, root: /app/db}\na: 1");

        assertThat(run(2, "plan " + inner + " --adopt --prune --show-values"))
                .contains("- /app/db/password (secret)", "/app/.provisioned lists as secrets");
    }

    @Test
    void aClusterIdOutweighsTheLandmarksThatACopyShares() throws IOException {
        run(2, "plan " + source("a: 1") + " --root /app --out " + plan);
        boolean hasClusterId = !run(0, "config --id").contains("@");
        String text = Files.readString(Path.of(plan));

        Files.writeString(Path.of(plan), text.replaceFirst("\"clusterId\":\"\\w*", "\"clusterId\":\"0123456789abcdef"));

        assertThat(run(hasClusterId ? 1 : 0, "apply " + plan + YES))
                .contains(hasClusterId ? "another ensemble" : "Applied");
    }

    @Test
    void aRollbackFileOfTheConsoleBelongsToItsClusterId() throws IOException {
        String id = run(0, "config --id").strip();
        String text = """
            {"format":1}
            {"root":"/app","owned":false,"ensemble":{"clusterId":"ID"},"changes":[{"change":"CREATE",\
            "path":"/app","secret":false,"afterBase64":null,"afterAcl":"","before":null}]}
            """;
        Path undo = Files.writeString(directory.resolve("undo"), text.replace("ID", "0123456789abcdef"));
        run(0, "create /app");

        assertThat(run(1, "rollback " + undo + YES)).contains("the ensemble 0123456789abcdef", "--here");

        Files.writeString(undo, text.replace("ID", id));
        boolean hasClusterId = !id.contains("@");
        assertThat(run(0, "rollback " + undo + YES + (hasClusterId ? "" : " --here")))
                .contains("- /app");
    }

    @Test
    void aRollbackFileKnowsAnEnsembleWhoseOldestZnodesItsApplyHasDeleted(ServerUnderTest.Server server)
            throws Exception {
        Path undo = directory.resolve("undo");
        try (ServerUnderTest.Server second = server.second()) {
            environment.put("PADDOCK_SERVERS", second.address());
            run(0, "create /old; apply " + source("a: 1") + " --root / --prune --adopt --yes --backup " + undo);

            assertThat(run(0, "rollback " + undo + YES)).contains("+ /old");
        }
    }

    @Test
    void aDeclarationSuppliesNoServersAndAlonePrunesNothing() throws IOException {
        run(0, "apply " + source("$source: {name: app, root: /app}\na: 1") + YES);

        assertThat(run(2, "apply " + source("$source: {name: app, root: /app}") + " --prune" + YES))
                .contains("--prune removes nothing");
        assertThat(run(2, "apply " + source("$source: {root: /app, servers: 'h:1'}\na: 1") + YES))
                .contains("only name, root, profile and record");
        assertThat(run(2, "apply " + source("$source: {name: app}\na: 1") + YES))
                .contains("declares no root");
        environment.put("NAME", "");
        assertThat(run(2, "apply " + source("$source: {root: '/app${NAME}'}\na: 1") + YES))
                .contains("NAME is empty");
    }

    private String source(String yaml) throws IOException {
        return Files.writeString(directory.resolve("c.yaml"), yaml).toString();
    }

    private String run(int status, String commands) {
        ShellUnderTest shell = new ShellUnderTest(environment);
        int code = shell.run("-c", commands).code();
        assertThat(code).as("%s: %s", commands, shell.transcript().text()).isEqualTo(status);
        return shell.transcript().text();
    }
}
