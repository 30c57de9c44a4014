package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A source prunes and overwrites only what is its own, wherever its record and its files are copied. */
@OnAServer
class OwnershipTest {
    private static final String YES = " --yes --no-backup";

    /** As release 0.5.0 writes it. */
    private static final String EARLIER_RECORD =
            "{\"source\":\"base.yaml\",\"revision\":\"1\",\"time\":\"2026-01-01T00:00:00Z\",\"by\":\"ann@ci\"}";

    private String servers = "";

    @TempDir
    private Path directory;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
    }

    @ParameterizedTest
    @CsvSource({
        "cp -f /app/.provisioned /other/.provisioned, false",
        "cp -f /app/.provisioned /other/.provisioned, true",
        "mv /app/.provisioned /other/, true",
        "cp -r -f /app /other, false",
        "cp -r -f /app /other, true"
    })
    void aCopiedRecordOwnsNothingThatWasAtItsTarget(String copy, boolean isEarlier) throws IOException {
        String apply = "apply " + file("base.yaml", "a: 1") + YES + " --root ";
        run(0, apply + "/app; create -p /other/theirs");
        if (isEarlier) {
            run(0, "set /app/.provisioned '" + EARLIER_RECORD + "'");
        }

        run(0, copy);

        assertThat(run(1, apply + "/other --prune")).contains("would remove 1 znodes such as /other/theirs");
        assertThat(run(0, apply + "/other")).contains("1 not in the source").doesNotContain("--prune removes them");
        run(1, apply + "/other --prune");
    }

    @Test
    void aRecordThatAnotherProgramCopiesOwnsNothingOlder() throws IOException {
        String apply = "apply " + file("base.yaml", "a: 1") + YES + " --root ";
        run(0, apply + "/app; create -p /other/theirs");

        run(0, "create /other/.provisioned '" + run(0, "get /app/.provisioned").strip() + "'");

        run(1, apply + "/other --prune");
        run(0, apply + "/other");
        run(1, apply + "/other --prune");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSubtreeKeepsItsOwnerThroughAnotherChrootAndAfterAMove(boolean isPartial, ServerUnderTest.Server server)
            throws Exception {
        String many = IntStream.range(0, 600).mapToObj(n -> "n" + n + ": 1\n").collect(Collectors.joining());
        run(0, isPartial ? "create -p /app/theirs" : "create /app");
        run(0, "apply " + file("base.yaml", many + "z: 1") + YES + " --root /app");
        String prune = "plan " + file("base.yaml", many) + " --prune --root %1$s --protect %1$s/theirs";
        String chroot = servers.substring(server.address().length());
        String other = server.addressOfEmptyTree();

        servers = server.address();
        assertThat(run(2, prune.formatted(chroot + "/app"))).contains("1 to delete");
        run(0, "mv " + chroot + "/app " + other + "/moved");
        servers = other;
        assertThat(run(2, prune.formatted("/moved"))).contains("1 to delete");
    }

    @Test
    void aChildThatAnotherProgramCreatesAgainIsNoLongerOwned() throws IOException {
        run(0, "create -p /app/theirs; apply " + file("base.yaml", "a: 1\nb: 1") + YES + " --root /app");
        run(0, "delete /app/b; create /app/b theirs");
        String apply = "apply " + file("base.yaml", "a: 2") + YES + " --root /app --protect /app/theirs";

        run(1, apply + " --prune");
        run(0, apply);

        assertThat(run(1, apply + " --prune")).contains("such as /app/b");
    }

    /** A path with {@code //} has the top of a git checkout there, which tracks the file. */
    @ParameterizedTest
    @CsvSource({
        "prod, staging, 1",
        "prod1, staging1, 1",
        "job1/prod, job2/staging, 1",
        "job1/prod, job2/production, 0",
        "repo//prod, repo//staging, 1",
        "one//dc1, two//dc2, 1",
        "one//prod/conf, one//staging/conf, 1",
        "one//prod, two//prod, 0",
        "one//, two//, 0",
        "one//prod, archive/prod, 0",
        "one//, archive, 0",
        "ci/prod, laptop/prod, 0",
        "build-41, build-42, 0",
        "shop-3fa9c1d, shop-e07b2aa, 0",
        "tmp.XkfQzAbcde, tmp.hTwnPqrsUv, 0",
        "one/shop, two/workspace, 0"
    })
    void sourcesWithOneNameAreDistinguishedFromCheckoutsOfOneSource(String first, String second, int status)
            throws IOException {
        run(0, "apply " + checkedOut(first, "a: 1") + YES + " --root /app");

        String printed = run(status, "apply " + checkedOut(second, "b: 2") + YES + " --root /app --prune");

        assertThat(printed).contains(status == 0 ? "- /app/a" : "/config.yaml', not by '");
    }

    @Test
    void repositoriesDifferByTheirNameAndNotByTheirAddress() throws IOException {
        List<String> urls =
                List.of("git@example.org:a/shop.git", "https://ci:token@example.org/b/shop", "ssh://h/blog");
        for (int i = 0; i < urls.size(); i++) {
            file(i + "/.git/config", "[core]\n\tbare = false\n[remote \"origin\"]\n\turl = " + urls.get(i) + "\n");

            run(i / 2, "apply " + checkedOut(i + "//", "a: " + i) + YES + " --root /app");
        }
        assertThat(run(0, "get /app/.provisioned")).doesNotContain("token");
    }

    @Test
    void anEarlierRecordLearnsWhereItsSourceIsAndARollbackReturnsItToItsOwner() throws IOException {
        String prod = "apply " + file("prod/base.yaml", "a: 1") + " --root /app --prune";
        String staging = "apply " + file("staging/base.yaml", "a: 2") + " --root /app --yes --backup ";
        Path backup = directory.resolve("backup.json");
        run(0, "create /app; create /app/a 1; create /app/.provisioned '" + EARLIER_RECORD + "'");

        assertThat(run(0, prod + YES)).isEqualTo("Nothing to do\n");
        run(1, staging + backup);
        run(0, staging + backup + " --adopt; rollback " + backup + YES + "; create /app/stray");

        assertThat(run(0, prod + YES)).contains("- /app/stray");
    }

    @Test
    void aRollbackFileOfTheFifthReleaseStillUndoesItsApply() {
        run(0, "create /app; create /app/a 2; create /app/new 2; create /app/.provisioned '" + EARLIER_RECORD + "'");

        run(0, "rollback src/test/resources/sources/backup-0.5.0.json --here" + YES);

        assertThat(run(0, "ls /app; get /app/a; get /app/old")).isEqualTo("[.provisioned, a, old]\n1\n1\n");
    }

    @Test
    void aMistypedRootOrProtectionChangesNothing() throws IOException {
        String apply = "apply " + file("base.yaml", "db: 1") + YES;
        run(0, "create /apps; create /apps/db theirs; " + apply + " --root /app; create /app/locks");

        run(2, apply + " --root /apps/");
        run(2, apply + " --root /app --source ''");
        assertThat(run(2, apply + " --root /app --prune --protect locks")).contains("write --protect /app/locks");

        assertThat(run(0, "get /apps/db; ls /app")).contains("theirs", "locks");
    }

    private String checkedOut(String path, String yaml) throws IOException {
        String[] parts = (path + (path.endsWith("/") ? "" : "/") + "config.yaml").split("//", -1);
        if (parts.length > 1) {
            file(parts[0] + "/.git/index", "DIRC" + parts[1] + "\0");
        }
        return file(String.join("/", parts), yaml);
    }

    private String file(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private String run(int status, String commands) {
        ShellUnderTest shell = new ShellUnderTest(Map.of());
        int code = shell.run("-s", servers, "-c", commands).code();
        assertThat(code).as("%s: %s", commands, shell.transcript().text()).isEqualTo(status);
        return shell.transcript().text();
    }
}
