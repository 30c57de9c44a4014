package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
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
        String apply = "apply " + file("base.yaml", "a: 1") + YES + " --source base.yaml --root ";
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

    @ParameterizedTest
    @CsvSource({"prod, staging", "eu-west-1, eu-west-2", "build-41, build-42", "ann's; one/shop, two/shop"})
    void aFileAtAnotherPathIsAnotherSourceUntilThePrintedOptionNamesIt(String first, String second) throws IOException {
        run(0, "apply \"" + file(first + "/config.yaml", "a: 1") + "\"" + YES + " --root /app");
        String apply = "apply " + file(second + "/config.yaml", "b: 2") + YES + " --root /app --prune";

        String option = run(1, apply).replaceFirst("(?s).*, add (--source .*); otherwise.*", " $1");

        assertThat(run(0, apply + option)).contains("- /app/a");
    }

    @Test
    void thePrintedOptionClaimsAnEarlierRecordAndARollbackReturnsItToItsOwner() throws IOException {
        String prod = "apply " + file("prod/base.yaml", "a: 1\nb: 1") + " --root /app --prune";
        String staging = "apply " + file("staging/base.yaml", "a: 2") + " --root /app --yes --backup ";
        Path backup = directory.resolve("backup.json");
        run(0, "create /app; create /app/a 1; create /app/.provisioned '" + EARLIER_RECORD + "'");

        assertThat(run(1, prod + YES)).contains("add --source base.yaml;");
        run(1, staging + backup);
        run(0, staging + backup + " --adopt; rollback " + backup + YES + "; create /app/stray");

        assertThat(run(0, prod + " --source base.yaml" + YES)).contains("- /app/stray");
    }

    /** The origins are those of releases 0.6.0 and 0.7.0. */
    @ParameterizedTest
    @ValueSource(strings = {"", ",\"layers\":\"--overlay prod.yaml\""})
    void anEarlierRecordKeepsItsNamedOwnerAndItsOverlays(String layers) throws IOException {
        String origin = ",\"origin\":{\"directory\":\"eu\",\"repository\":\"shop\",\"tracked\":true,"
                + "\"overlays\":[\"prod.yaml\"]" + layers + "}}";
        run(0, "create -p /app/old; create /app/.provisioned '" + EARLIER_RECORD.replace("}", origin) + "'");
        String apply = "apply " + file("any.yaml", "a: 1") + " --root /app --source base.yaml --prune" + YES;

        assertThat(run(1, apply)).contains("--new-overlays");
        assertThat(run(0, apply + " --overlay " + file("prod.yaml", "a: 2"))).contains("- /app/old");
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

    /** Draws new names, places and formats for one source, and exports that replace it. */
    @Test
    void noLegitimateWorkWithADeclaredSourceIsRefused() throws IOException {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        List<String> places = List.of("prod", "staging", "eu-west-1", "eu-west-2", "conf/qa", "build-9");
        List<String> formats = List.of(".yaml", ".json", ".properties", ".env");
        String name = "app";
        run(0, "create -p /app/old 1; create /app/kept 1");
        for (int step = 0; step < 30; step++) {
            String top = "seed-" + seed + "-checkout-" + step + "/";
            String path = places.get(random.nextInt(places.size())) + "/c" + random.nextInt(2);
            String format = formats.get(random.nextInt(formats.size()));
            if (step == 0 || random.nextInt(4) == 0) {
                String export = Path.of(file(top + path + ".txt", "")).getParent() + "/export"
                        + (format.equals(".env") ? "/" : format);
                assertThat(run(0, "export /app " + export + " --declare; apply " + export + " --prune" + YES))
                        .contains("Nothing to do");
                continue;
            }
            String earlier = name;
            name = random.nextInt(4) == 0 ? "app-" + step : name;
            String source = file(top + path + format, declared(format, name, "key" + random.nextInt(3), step));
            if (!name.equals(earlier)) {
                run(0, "apply " + source + " --rename-from " + earlier + YES);
            }
            String plan = directory.resolve("next.plan").toString();
            boolean isReviewed = random.nextBoolean();
            if (isReviewed) {
                run(2, "plan " + source + " --prune --out " + plan);
            }
            run(0, "apply " + (isReviewed ? plan : source) + " --prune" + YES);
            assertThat(run(0, "plan " + source + " --prune")).isEqualTo("Nothing to do\n");
        }
    }

    private static String declared(String format, String name, String key, int value) {
        return switch (format) {
            case ".yaml" -> "$source:\n  name: " + name + "\n  root: /app\n" + key + ": " + value;
            case ".json" ->
                "{\"$source\": {\"name\": \"" + name + "\", \"root\": \"/app\"}, \"" + key + "\": " + value + "}";
            default -> "$source.name=" + name + "\n$source.root=/app\n" + key + "=" + value;
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            create -p /app/theirs                         |                       | /app/theirs
            create -p /app/a 2                            |                       | /app/a
            create /app theirs                            |                       | would change, /app;
            create -p /app/theirs                         | --protect /app/theirs | /app/theirs
            put -p /app/.provisioned '{"source":"x"}'     |                       | --rename-from x,
            """)
    void aDeclaredSourceNeedsAdoptOnceForOtherZnodesOrAnotherOwner(String before, String options, String message)
            throws IOException {
        String source = file("c.yaml", "$source: {name: app, root: /app}\n$data: own\na: 1") + " "
                + Objects.toString(options, "");
        run(0, before);

        assertThat(run(1, "apply " + source + YES)).contains(message, "--adopt");
        assertThat(run(2, "plan " + source + " --adopt --markdown"))
                .containsSubsequence("'app' adopts /app", "```diff");
        run(0, "apply " + source + " --adopt" + YES + "; create /app/later");
        assertThat(run(0, "apply " + source + " --prune" + YES)).contains("- /app/later");
    }

    @Test
    void aRenamingAdoptsNothingAndChangesNoZnode() throws IOException {
        run(
                0,
                "create -p /app/state/offset 7; apply " + file("one/a.yaml", "a: 1") + " --root /app --source a.yaml"
                        + YES);
        String apply = "apply " + file("two/b.yaml", "b: 1") + " --root /app --prune" + YES;

        assertThat(run(1, apply)).contains("add --source a.yaml");
        run(1, apply + " --rename-from other.yaml");
        assertThat(run(0, apply + " --rename-from a.yaml; ls /app")).contains("[.provisioned, a, state]");

        assertThat(run(1, apply + " --rename-from a.yaml")).contains("already");
        assertThat(run(1, apply)).contains("does not own all of /app", "/app/state");
        assertThat(run(0, apply + " --protect /app/state")).contains("- /app/a");
    }

    @ParameterizedTest
    @CsvSource({"staging.yaml, --source app", "staging/prod.yaml, --source app", "staging/prod.yaml, --prune"})
    void aChangedOverlayNeedsOneConfirmationWhichASavedPlanCarries(String other, String options) throws IOException {
        String base = file("base.yaml", "a: 0") + " --root /app " + options + " --overlay ";
        run(0, "apply " + base + file("prod.yaml", "a: 1") + YES);

        String changed = base + file(other, "a: 2");
        Path plan = directory.resolve("next.plan");

        assertThat(run(1, "plan " + changed)).contains("--new-overlays");
        assertThat(run(2, "plan " + changed + " --new-overlays --out " + plan))
                .containsSubsequence("with --overlay prod.yaml, and now with --overlay " + other, "~ /app/a");
        run(0, "apply " + plan + YES);

        assertThat(run(0, "apply " + base + file(other, "a: 3") + YES)).doesNotContain("Warning");
    }

    @Test
    void aFileThatHasItsNameFromItsBaseCountsAsAChangedOverlay() throws IOException {
        run(0, "apply " + file("prod.yaml", "$source: {name: app, root: /app}\na: 1") + YES);
        String staging = file("staging.yaml", "$base: prod.yaml\na: 2");

        assertThat(run(2, "plan " + staging + " --new-overlays"))
                .containsSubsequence("with no overlay, and now with staging.yaml over its $base", "~ /app/a");
        assertThat(run(2, "plan " + file("new.yaml", "$base: prod.yaml\n$source: {name: app}\na: 2")))
                .doesNotContain("Warning");
        run(1, "apply " + staging + YES);
        run(0, "apply " + staging + " --new-overlays" + YES);
        assertThat(run(2, "plan " + file("staging.yaml", "$base: prod.yaml\na: 3")))
                .doesNotContain("Warning");
    }

    @ParameterizedTest
    @ValueSource(strings = {".yaml", ".json", ".properties"})
    void anExportReplacesAnEarlierOneButNoDeclaredSource(String format) throws IOException {
        String text = declared(format, "app", "a", 1);
        String source = file("c" + format, text);
        String export = "export /app " + source;
        run(0, "apply " + source + YES);

        assertThat(run(1, export)).doesNotContain("--declare");
        assertThat(run(1, export + " --declare")).contains("--force");

        assertThat(Path.of(source)).hasContent(text);
        run(0, export + " --declare --force; " + export + " --declare");
        assertThat(run(1, export)).contains("--declare");
    }

    @Test
    void theFirstApplyOfAnUndeclaredSourceStatesWhatItWillNotOwn() throws IOException {
        run(0, "create -p /app/a 1; create /app/theirs");

        assertThat(run(0, "apply " + file("app.yaml", "a: 1") + " --root /app" + YES))
                .contains("will not own the znodes that exist already, such as /app/a");
    }

    @Test
    void aRollbackTakesBackWhatASourceOwnsByHavingAllZnodes() throws IOException {
        Path backup = directory.resolve("backup.json");
        String options = " --root /app --prune --yes ";
        run(0, "create -p /app/a theirs; apply " + file("app.yaml", "a: 1") + options + "--backup " + backup);

        run(0, "rollback " + backup + YES);

        assertThat(run(1, "apply " + file("app.yaml", "b: 1") + options + "--no-backup"))
                .contains("such as /app/a");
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
