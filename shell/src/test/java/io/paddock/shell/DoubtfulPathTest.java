package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Paths as an empty variable leaves them, given to commands that delete or overwrite. */
@OnAServer
class DoubtfulPathTest {
    private static final String SLASH = "Path must not end with / character";

    private final List<String> questions = new ArrayList<>();
    private Transcript transcript = new Transcript();
    private String servers = "";

    @BeforeEach
    void createApps(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        run(ShellEnvironment.Person.NOBODY, "-c", "create -p /apps/a/x 1; create /apps/b 2; create /other 3");
    }

    @Test
    void aScriptIsRefusedAndChangesNothing() {
        List<String> withSlash = List.of(
                "deleteall /apps/",
                "rmr /apps/",
                "rm -r /other /apps/",
                "rm -r " + servers + "/apps/",
                "rm -r ./",
                "rm -r a/",
                "delete /apps/b/",
                "set /apps/ 9",
                "put /apps/ 9",
                "setAcl -R /apps/ world:anyone:r",
                "delquota /apps/",
                "setquota -N 1 /apps/",
                "mv /apps/ /gone",
                "cp -r -f /apps/ /other",
                "txn 'delete /other; delete /apps/b/'",
                "txn 'set /apps/ 9'",
                "apply - --root /apps/ --prune --adopt --yes --no-backup",
                "mirror /other /apps/ --prune --adopt --yes --no-backup",
                "mirror /apps/ /other --prune --adopt --yes --no-backup");
        List<String> others = List.of(
                "rm -r ''",
                "rm -r .",
                "rm -r ../apps/.",
                "rm -r a//x",
                "deleteall /apps/.",
                "deleteall /apps//a",
                "deleteall /apps/a/..",
                "mv /other /apps//c",
                "cp -f /other ''",
                "apply - --root '' --prune --adopt --yes --no-backup",
                "apply '' --root /apps --prune --adopt --yes --no-backup");
        String before = tree();

        for (String line : withSlash) {
            assertThat(run(answering(true), "-c", "cd /apps; " + line)).as(line).isEqualTo(ExitStatus.USAGE);
            assertThat(transcript.text()).as(line).isEqualTo("! " + SLASH + "\n");
        }
        for (String line : others) {
            assertThat(run(answering(true), "-c", "cd /apps; " + line)).as(line).isEqualTo(ExitStatus.USAGE);
        }

        assertThat(questions).isEmpty();
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void aSingleCommandWithoutATerminalIsRefused() {
        assertThat(run(ShellEnvironment.Person.NOBODY, "deleteall", "/apps/")).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).contains(SLASH);
    }

    @Test
    void aPersonIsAskedAndDecides() {
        assertThat(run(answering(false), "rm", "-r", "/apps/")).isEqualTo(ExitStatus.REFUSED);
        assertThat(tree()).contains("apps");

        assertThat(run(answering(true), "deleteall", "/apps/")).isEqualTo(ExitStatus.DONE);
        assertThat(tree()).doesNotContain("apps");
        assertThat(questions)
                .containsExactly(
                        "A name may be missing in '/apps/'. Run rm on /apps?",
                        "A name may be missing in '/apps/'. Run deleteall on /apps?");
    }

    @Test
    void relativePathsAndTargetsWithASlashNeedNoConfirmation() {
        String script =
                "ls /apps/; cd /apps/a; mv /other ./; mv other ../; rm ./x; rm ../b ../other; cd /; rm -r apps/a";

        assertThat(run(ShellEnvironment.Person.NOBODY, "-c", script + "; delete apps"))
                .as(transcript.text())
                .isEqualTo(ExitStatus.DONE);
    }

    private ShellEnvironment.Person answering(boolean isYes) {
        return question -> {
            questions.add(question);
            return isYes;
        };
    }

    private String tree() {
        assertThat(run(ShellEnvironment.Person.NOBODY, "export", "/")).isEqualTo(ExitStatus.DONE);
        return transcript.text();
    }

    private ExitStatus run(ShellEnvironment.Person person, String... words) {
        transcript = new Transcript();
        Shell shell = new Shell(
                Map.of("PADDOCK_SERVERS", servers),
                new ByteArrayInputStream("c: 1".getBytes(StandardCharsets.UTF_8)),
                transcript.data(),
                transcript.remarks());
        shell.asking(person);
        return shell.run(words);
    }
}
