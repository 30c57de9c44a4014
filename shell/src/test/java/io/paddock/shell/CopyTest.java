package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies, plans and secrets, as far as they are the same on Paddock and on ZooKeeper. */
@OnAServer
class CopyTest {
    private static final String QUEUE = "create /q;" + " create -s /q/n-;".repeat(5)
            + " delete /q/n-0000000000; delete /q/n-0000000001; delete /q/n-0000000004";
    private static final String YES = " --yes --no-backup";
    private static final String OPEN_SECRET =
            "db: {password: {$data: hunter2, $sensitive: true, $acl: 'world:anyone:cdrwa'}}";
    private static final String SECRET = "db: {%s: 'auth::cdrwa', password: {$secret: 'env:SECRET'}}";

    private String servers = "";

    @TempDir
    private Path directory;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cp -r /q /to", "mv /q /to", "create /to; cp -r -f /q /to", "mirror /q /to" + YES})
    void aCopiedQueueContinuesItsNumbers(String copy) {
        assertThat(stranger(0, QUEUE + "; " + copy + "; create -s /to/n-")).contains("Created /to/n-0000000005");
    }

    @Test
    void aPlanShowsTheNumberOfAnExistingQueueUntilItIsReached() throws IOException {
        String file = source("q: {$sequence: 730}") + " --root /";

        assertThat(stranger(2, QUEUE + "; plan " + file)).contains("~ /q sequence 5 -> 730");
        assertThat(stranger(0, "apply " + file + YES + "; plan " + file + "; create -s /q/n-"))
                .contains("n-0000000730");
    }

    @Test
    void anExportHasTheKindsOrReportsThatTheServerHidesThem(ServerUnderTest.Server server) throws IOException {
        assertThat(stranger(0, "apply " + source("c: {$container: true}\nt: {$ttl: 900000}") + YES))
                .contains("+ /c null container", "+ /t null ttl 900000")
                .doesNotContain("Warning");

        assertThat(stranger(0, "export /"))
                .contains(
                        isPaddock(server)
                                ? List.of("$container: true", "$ttl: 900000")
                                : List.of("all copies are persistent"));
    }

    @Test
    void aReadOnlyParentGetsItsChildrenWithoutALogin() throws IOException {
        String file = source("$subtreeAcl: world:anyone:r\na: {b: x}");

        stranger(0, "apply " + file + " --root /new/app" + YES + "; cp -r /new/app /copy; diff /copy @" + file);

        stranger(4, "create /copy/a/c");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "create /p x world:anyone:r | /p/missing/app | a: 1 | No permission to create /p/missing",
                "create /p x ip:192.0.2.1:cdrwa | /p/app | $acl: 'world:anyone:cdrwa' | No permission to create /p/app",
                "create /p x world:anyone:rw | /p | $data: y | No permission to create /p/.provisioned",
                "create /p x world:anyone:r,ip:192.0.2.1:w | / | p: y | No permission to set /p",
                "create /p x world:anyone:r | / | p: {$acl: 'world:anyone:rw'} | No permission to set acl /p",
                "create /p x world:anyone:rd | / | p: {$sequence: 3} | No permission to set sequence /p",
                "create -e /p | /p/app | a: 1 | Ephemerals cannot have children",
                "create /p | /p | a: {$acl: 'nonsense:x:r'} | Acl is not valid",
                "create /p | /p | $acl: 'ip:nonsense:r' | Acl is not valid"
            })
    void aPlanFailsIfTheApplyWould(String before, String root, String yaml, String message) throws IOException {
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));

        ExitStatus status = shell.run("-c", before + "; plan " + source(yaml) + " --root " + root);

        assertThat(shell.transcript().text()).contains(message);
        assertThat(status.code()).isNotIn(0, 2);
    }

    @Test
    void anAddressInAnAclCountsAsTheServerDecides() throws IOException {
        String acl = "$subtreeAcl: 'ip:127.0.0.1:cdrwa'\n";
        stranger(0, "apply " + source(acl + "a: {b: 1, c: 1}") + " --root /app" + YES);

        assertThat(stranger(
                        0, "apply " + source(acl + "a: {b: 2, d: 1}") + " --root /app --prune" + YES + "; ls /app/a"))
                .contains("[b, d]");
    }

    @Test
    void anAclIsWrittenBeforeTheDataThatNeedsIt() throws IOException {
        ann(0, "create /a old auth::ra");

        assertThat(ann(
                        0,
                        "apply " + source("a: {$acl: 'auth::rwa', $data: fresh, b: {$acl: 'auth::r'}}") + YES
                                + " --root /; get /a; getAcl /a"))
                .contains("fresh", ": rwa")
                .doesNotContain(": c");
    }

    @ParameterizedTest
    @CsvSource({"1, create -e /a/b/e", "4, setAcl /a/b world:anyone:r"})
    void aMoveThatCannotDeleteTheOriginalChangesNothing(int status, String obstacle, ServerUnderTest.Server server)
            throws Exception {
        String other = server.addressOfEmptyTree();

        stranger(status, "create -p /a/b/c; " + obstacle + "; mv /a " + other + "/to");

        stranger(0, "stat /a/b/c");
        servers = other;
        stranger(1, "stat /to");
    }

    @Test
    void aMoveDoesNotDeleteItsOwnCopy() {
        assertThat(stranger(1, "create -p /a/b/b; mv -f /a/b /a")).contains("would replace the original");
    }

    @Test
    void aForcedCopyClosesOpenZnodesAndOpensNoClosedOnes() {
        ann(0, "create /closed x auth::cdrwa; create /open y; create /target");

        assertThat(ann(0, "cp -f /closed /target; cp -f /open /target"))
                .contains("/target exists and keeps its own ACL");
        stranger(4, "get /target");
    }

    @Test
    void aCopyPutsNoProtectedDataIntoAZnodeThatEverybodyReads() {
        ann(0, "create /closed hunter2 auth::cdrwa; create /target old auth::cdrwa,world:anyone:r");

        assertThat(ann(1, "cp -f /closed /target")).contains("--open");

        assertThat(stranger(0, "get /target")).isEqualTo("old\n");
        ann(0, "cp -f --open /closed /target");
    }

    @Test
    void aDryRunOfARollbackNoticesNewChildren() throws IOException {
        Path backup = directory.resolve("backup.json");
        stranger(0, "apply " + source("a: 1") + " --yes --backup " + backup + "; create /a/later");

        assertThat(stranger(1, "rollback --dry-run " + backup))
                .contains("/a has children that the plan does not delete");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "create /app x auth::cdrwa | /app | a: %s | /app/a",
                "create /app x auth::cdrwa | /app/new/root | %s | /app/new/root",
                "create /app | /app | db: {$acl: 'auth::cdrwa', a: %s} | /app/db/a",
                "create -p /app/db | /app | db: {$acl: 'auth::cdrwa', a: %s} | /app/db/a"
            })
    void aNewZnodeBelowAProtectedOneNeedsAnAcl(String before, String root, String yaml, String path)
            throws IOException {
        ann(0, before);
        String file = source(yaml.formatted("{$data: hunter2}")) + " --root " + root;

        assertThat(ann(1, "plan " + file)).contains("everybody could read and change the new znode " + path + ",");
        assertThat(ann(2, "apply " + file + YES)).contains("$subtreeAcl").doesNotContain("hunter2");

        ann(1, "stat " + path);
        source(yaml.formatted("{$data: hunter2, $subtreeAcl: 'auth::cdrwa', b: 1}"));
        ann(0, "apply " + file + YES);
        stranger(4, "get " + path + "/b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: {$acl: 'world:anyone:cdrwa', b: shown}", "{$exact: true, a: {b: shown}}"})
    void aSourceMayOpenANewZnodeBelowAProtectedOne(String yaml) throws IOException {
        ann(0, "create /top x auth::cdrwa; create /top/app x auth::cdrwa");

        ann(0, "apply " + source(yaml) + " --root /top/app" + YES);

        assertThat(stranger(0, "get /top/app/a/b")).isEqualTo("shown\n");
    }

    @Test
    void aSecretThatIsOpenOnPurposeCausesAWarningOrOnRequestAnError() throws IOException {
        assertThat(ann(2, "apply " + source(SECRET.formatted("$acl")) + YES))
                .contains("everybody could read the secret /db/password");
        String file = source(OPEN_SECRET);
        String warning = "the secret /db/password is readable without a login";

        assertThat(ann(1, "apply " + file + " --strict-secrets" + YES)).contains(warning);
        assertThat(ann(2, "plan " + file)).contains(warning, "+ /db ");
        assertThat(ann(0, "apply " + file + YES)).contains(warning);
        assertThat(ann(0, "plan " + file)).contains(warning, "Nothing to do");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSubtreeAclProtectsTheSecretAndTheRecord(boolean wasOpen) throws IOException {
        ann(0, "apply " + source(wasOpen ? OPEN_SECRET : SECRET.formatted("$subtreeAcl")) + YES);

        ann(0, "apply " + source(SECRET.formatted("$subtreeAcl")) + " --strict-secrets" + YES);

        stranger(4, "get /db/password");
        stranger(4, "set /db/password x");
        stranger(4, "get /.provisioned");
    }

    @Test
    void aSecretStaysOneInAnExport() throws IOException {
        Path file = directory.resolve("export.json");
        ann(0, "apply " + source(SECRET.formatted("$subtreeAcl")) + YES);

        assertThat(ann(1, "export /db")).contains("--with-secrets").doesNotContain("hunter2");
        assertThat(ann(1, "export --open /db")).contains("--with-secrets").doesNotContain("hunter2");
        assertThat(ann(2, "export --open --with-secrets /db " + file + "; plan " + file + " --root /to"))
                .contains("the export contains the secret /db/password", "the secret /to/password is readable")
                .doesNotContain("hunter2");
    }

    @Test
    void theRecordMovesOutOfTheSubtreeAndARollbackFindsIt() throws IOException {
        Path backup = directory.resolve("backup.json");
        String record = " --record /records/solr";
        stranger(0, "apply " + source("a: 1") + " --root /configs" + YES);

        assertThat(stranger(
                        0,
                        "apply " + source("b: 1") + " --root /configs --prune --yes --backup " + backup + record
                                + "; ls /configs"))
                .contains("[b]");
        assertThat(stranger(0, "rollback " + backup + YES + "; ls /configs")).contains("[a]");
        assertThat(stranger(1, "plan " + source("c: 1") + " --root /configs --source other" + record))
                .contains("owned by the source '" + directory.resolve("c.yaml"));
        assertThat(stranger(1, "plan " + source("c: 1") + " --root /other" + record))
                .contains("is the record of /configs");
    }

    @Test
    void theDocumentsOfASpringFileAreSelectedAndStoredLiterally() throws IOException {
        String file = source("id: ${spring.application.name}\nport: 1\n---\nport: 2\n---\nport: 3\n");

        assertThat(stranger(1, "plan " + file)).contains("3 YAML documents", "--document", "put PATH @FILE");
        assertThat(stranger(1, "plan --document 1 " + file)).contains("--literal");
        assertThat(stranger(2, "plan --document 1 --document 3 --literal " + file))
                .contains("+ /id \"${spring.application.name}\"", "+ /port \"3\"");
    }

    @Test
    void aSourceFurtherUpDoesNotPruneASubtreeWhoseRecordIsOutside() throws IOException {
        ann(0, "apply " + source(SECRET.formatted("$subtreeAcl")) + " --root /configs --record /records/solr" + YES);

        assertThat(ann(
                        0,
                        "create /stray; apply " + source("a: 1") + " --root / --source top --prune --adopt" + YES
                                + "; ls /"))
                .contains("/configs stays", "[.provisioned, a, configs, records]");
        assertThat(ann(1, "export --open /")).contains("/configs/db/password is a secret");
    }

    @Test
    void aRecordThatTheOwnerAboveCannotSeeNeedsAdopt() throws IOException {
        String file = source("a: 1");
        stranger(0, "apply " + file + " --root /solr" + YES);
        String plan = "plan " + file + " --root /solr/configs --record ";

        assertThat(stranger(1, plan + "/record")).contains("keep the record below /solr");
        assertThat(stranger(2, plan + "/record --adopt")).contains("would prune /solr/configs");
        assertThat(stranger(2, plan + "/solr/record")).doesNotContain("Warning");
    }

    @Test
    void aRecordMovesOutAgainAfterAnApplyWithoutTheOption() throws IOException {
        String apply = "apply " + source("a: 1") + " --root /configs" + YES;
        String outside = apply + " --record /record";

        assertThat(stranger(0, String.join("; ", outside, apply, outside, "ls /configs")))
                .contains("[a]");
    }

    @Test
    void aRollbackDoesNotReadWhatTheApplyProtected() throws IOException {
        Path backup = directory.resolve("backup.json");
        ann(0, "create /closed x auth::cdrwa");
        stranger(0, "apply " + source("a: 1") + " --protect /closed --yes --backup " + backup);

        assertThat(stranger(0, "rollback " + backup + YES + "; ls /")).contains("[.provisioned, closed]");
    }

    @Test
    void aRollbackDoesNotPrintWhatHasBecomeASecretSince() throws IOException {
        Path backup = directory.resolve("backup.json");
        ann(0, "apply " + source("db: {password: none}") + " --yes --backup " + backup);
        ann(0, "apply " + source(SECRET.formatted("$subtreeAcl")) + YES);

        assertThat(ann(2, "rollback --force --dry-run " + backup)).contains("- /db/password (secret)");
    }

    @Test
    void aCopyReportsSecretsThatLoseTheirMark() throws IOException {
        ann(0, "apply " + source(SECRET.formatted("$subtreeAcl") + "\nopen: 1") + " --root /app" + YES);

        assertThat(ann(0, "cp -r /app /whole")).doesNotContain("Warning");
        assertThat(ann(0, "mv /app/db /db")).contains("no record lists the copy of /app/db/password as a secret");
        assertThat(stranger(0, "export /app/open")).contains("does not mark the secrets in /app/.provisioned");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-N 3 | q: {a: 1, b: 1} | q: {a: 1, b: 1, c: 1}",
                "-N 3 | q: {a: 1, $sequence: 9} | q: {a: 1, b: 1, $sequence: 20}",
                "-B 4 | q: {a: four} | q: {a: seven}"
            })
    void aPlanPredictsAHardQuota(String limit, String fitting, String exceeding, ServerUnderTest.Server server)
            throws IOException {
        String chrooted = servers;
        String path = servers.substring(server.address().length()) + "/q";
        servers = server.address();
        stranger(0, "create " + path + "; setquota " + limit + " " + path);
        try {
            servers = chrooted;
            assertThat(stranger(0, "apply " + source(fitting) + " --root /" + YES))
                    .doesNotContain("quota");

            if (isPaddock(server) && exceeding.contains("$sequence")) {
                // Only ZooKeeper needs room for a child that uses up the numbers.
                assertThat(stranger(0, "apply " + source(exceeding) + " --root /" + YES))
                        .doesNotContain("quota");
            } else {
                assertThat(stranger(isPaddock(server) ? 1 : 2, "plan " + source(exceeding) + " --root /"))
                        .contains("the hard quota of " + path);
            }
        } finally {
            servers = server.address();
            stranger(0, "delquota " + path);
        }
    }

    static boolean isPaddock(ServerUnderTest.Server server) {
        return new ShellUnderTest(Map.of())
                        .run("-s", server.address(), "get", "/zookeeper/paddock")
                        .code()
                == 0;
    }

    private String source(String yaml) throws IOException {
        return Files.writeString(directory.resolve("c.yaml"), yaml).toString();
    }

    private String stranger(int status, String commands) {
        return run(Map.of(), status, commands);
    }

    private String ann(int status, String commands) {
        return run(Map.of("PADDOCK_AUTH", "digest:ann:pw", "SECRET", "hunter2"), status, commands);
    }

    private String run(Map<String, String> environment, int status, String commands) {
        ShellUnderTest shell = new ShellUnderTest(environment);
        int code = shell.run("-s", servers, "-c", commands).code();
        assertThat(code).as("%s: %s", commands, shell.transcript().text()).isEqualTo(status);
        return shell.transcript().text();
    }
}
