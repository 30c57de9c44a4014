package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.copy.AwkwardTrees;
import io.paddock.cluster.copy.AwkwardTrees.Kept;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The console gives the shell's plan and result for each file in {@code plans}, or rejects it.
 *
 * <p>A line with {@code ==} and a name begins a section. Each tool works below a znode of its own, which the paths leave
 * out. The root is {@code /app}.
 *
 * <ul>
 *   <li>{@code tree}: commands of the shell that create the current znodes
 *   <li>{@code source.yaml} or {@code source.json}
 *   <li>{@code options}: those of the shell; the console knows only {@code --prune}
 *   <li>{@code root}: another root
 *   <li>{@code plan}: the expected steps, unless the shell rejects the source
 *   <li>{@code shell rejects}, {@code console rejects}: a part of the message
 *   <li>{@code console warns}: its warnings
 * </ul>
 */
@Tag("surface")
final class SharedPlansTest {
    private static final Path CASES = Path.of("src/test/resources/plans");
    private static final Pattern SECTION = Pattern.compile("(?ms)^== ([^\\n]+)\\n(.*?)(?=^== |\\z)");

    /** The exit statuses of a plan without and with changes. */
    private static final List<Integer> PLANNED = List.of(0, 2);

    @TempDir
    private static Path directory;

    private static LocalEnsemble ensemble;
    private static OfficialClient client;
    private static EmbeddedShell shell;
    private static ConsoleUser console;

    @BeforeAll
    static void start() throws Exception {
        int port = FreePorts.next();
        ensemble = LocalEnsemble.start(ConsoleUser.settings(port)
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("paddock.operators", "ip:127.0.0.1"));
        client = OfficialClient.connect(ensemble.connectString(), 30_000);
        client.zookeeper().addAuthInfo("digest", AwkwardTrees.LOGIN.getBytes(StandardCharsets.UTF_8));
        shell = new EmbeddedShell(ensemble.connectString(), AwkwardTrees.LOGIN);
        console = new ConsoleUser(port, Files.createDirectory(directory.resolve("browser")));
    }

    @AfterAll
    static void stop() {
        try {
            Optional.ofNullable(console).ifPresent(ConsoleUser::close);
        } finally {
            Optional.ofNullable(client).ifPresent(OfficialClient::close);
            Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
        }
    }

    static List<String> cases() throws IOException {
        try (Stream<Path> files = Files.list(CASES)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theConsoleAgreesWithTheShell(String name) throws Exception {
        Map<String, String> sections = SECTION.matcher(Files.readString(CASES.resolve(name)))
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> match.group(2)));
        String source = sections.containsKey("source.json") ? "source.json" : "source.yaml";
        Path file = Files.writeString(directory.resolve(name + source), sections.get(source));
        String root = sections.getOrDefault("root", "/app").strip();
        String options = sections.getOrDefault("options", "").strip();
        String ofShell = "/shell-" + name;
        String ofConsole = "/console-" + name;
        plant(List.of(ofShell, ofConsole), sections.getOrDefault("tree", ""));
        String apply = "apply " + file + " --root " + ofShell + root + " --yes --no-backup " + options;

        String shown = console.plan(file, ofConsole + root, options.contains("--prune"))
                .replace(ofConsole, "");

        if (sections.containsKey("plan")) {
            String printed = shell.run(PLANNED::contains, "-c", apply + " --dry-run --show-protected");
            assertThat(steps(printed.replace(ofShell, ""))).as(printed).isEqualTo(steps(sections.get("plan")));
            shell.run("-c", apply);
        } else {
            assertThat(shell.run(status -> status != 0, "-c", apply + " --dry-run"))
                    .contains(sections.get("shell rejects").strip())
                    .doesNotContain(" to create, ");
        }
        if (sections.containsKey("console rejects")) {
            assertThat(shown).contains(sections.get("console rejects").strip());
        } else if (!sections.containsKey("plan")) {
            // The shell needs an option where the console needs a tick.
            assertThat(warnings(ofConsole))
                    .isEqualTo(sections.get("console warns").strip());
        } else if (sections.get("plan").isEmpty()) {
            assertThat(shown).startsWith("Nothing to do");
        } else {
            assertThat(steps(shown)).as(shown).isEqualTo(steps(sections.get("plan")));
            assertThat(warnings(ofConsole))
                    .isEqualTo(sections.getOrDefault("console warns", "").strip());
            console.apply(ofConsole + root);
            assertThat(AwkwardTrees.differences(
                            AwkwardTrees.read(client.zookeeper(), ofConsole + root),
                            AwkwardTrees.read(client.zookeeper(), ofShell + root)))
                    .isEmpty();
        }
    }

    private static String warnings(String base) {
        return console.warnings().replace(base + "/", "/").replace(base, "/");
    }

    /** Each case has a name, the earlier tree, the later changes, whether it is rejected, and a part of both messages. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            again | create /job old | delete /job; create /job new | true | taken the name
            item | create -p /job-0000000000/a | rm -r /job-0000000000; create /job-0000000000 | true | taken the name
            opened | create /db old auth::cdrwa | set /db new; setAcl /db world:anyone:cdrwa | true | could read the protected data
            closed | create /db old | set /db new; setAcl /db auth::cdrwa | false | changed ACL
            reader | create /db old auth::cdrwa | set /db new; setAcl /db auth::cdrwa,ip:10.0.0.1:r | false | ip:10.0.0.1 can read
            below | create -p /a/db old | delete /a/db; setAcl /a auth::cdrwa | false | verybody can read
            leaked | create /db x auth::cdrwa,digest:b:wA27ydrfvh4jLpOnKd1HUvreCr8=:r | delete /db; create /c x auth::cdrwa,digest:b:wqawPxkN+ytKqR+K+NR3qbw0Adw=:r | true | do not accept
            doubt | create /db x auth::cdrwa,digest:b:wA27ydrfvh4jLpOnKd1HUvreCr8=:r | delete /db | false | return with the earlier password
            """)
    void bothGuardARestoreAlike(String name, String tree, String changes, boolean isRejected, String message)
            throws Exception {
        String root = "/restore-" + name;
        plant(List.of(root), tree);
        String moment = "0x"
                + Long.toHexString(client.zookeeper().setData("/", null, -1).getMzxid());
        shell.run("-c", changes.replace(" /", " " + root + "/"));

        String printed =
                shell.run(status -> status == (isRejected ? 1 : 2), "restore", root, "--dry-run", "--at", moment);
        String shown = console.planRestore(root, moment);

        assertThat(printed).contains(message);
        assertThat(isRejected ? shown : console.warnings()).containsIgnoringCase(message);
        assertThat(steps(shown)).as(shown).hasSameSizeAs(steps(printed));
    }

    @Test
    void aRestoreRepeatsNoNumberThatWasUsedWhileItsPlanWasShown() throws Exception {
        plant(List.of("/brief"), "create /lock");
        String moment = "0x"
                + Long.toHexString(client.zookeeper().setData("/", null, -1).getMzxid());
        shell.run("delete", "/brief/lock");
        console.planRestore("/brief", moment);
        shell.run("-c", "create /brief/lock; create -s /brief/lock/n; rm -r /brief/lock");

        console.apply("/brief");

        assertThat(shell.run("create", "-s", "/brief/lock/n")).contains("n0000000001");
    }

    @Test
    void theShellRollsBackAnImportAndRecordsNoOwner() throws Exception {
        plant(List.of("/undone"), """
                create /changed ""
                create -c /queue
                create /queue/taken
                create -s /queue/job- é auth::cdrwa
                delete /queue/taken
                create -t 3600000 /brief
                """);
        Map<String, Kept> before = AwkwardTrees.read(client.zookeeper(), "/undone");
        Path source = Files.writeString(directory.resolve("undone.yaml"), """
                $data: ü
                changed: {$data: null, $acl: "auth::cdrwa"}
                new: {binary: {$base64: AP8}}
                """);
        console.plan(source, "/undone", true);
        Path file = console.rollbackFile("undone");
        console.apply("/undone");
        assertThat(Files.readString(file)).containsPattern("\"clusterId\":\"\\p{XDigit}{16}\"");

        shell.run("rollback", file.toString(), "--yes", "--no-backup");

        Map<String, Kept> after = AwkwardTrees.read(client.zookeeper(), "/undone");
        assertThat(AwkwardTrees.differences(before, after)).isEmpty();
        assertThat(client.zookeeper().exists("/undone/.provisioned", false)).isNull();
    }

    @Test
    void anImportKeepsAZnodeThatWasCreatedAgainSinceItsPlan() throws Exception {
        plant(List.of("/again"), "create /job old");
        console.plan(Files.writeString(directory.resolve("again.yaml"), "a: x\n"), "/again", true);
        shell.run("-c", "delete /again/job; create /again/job new");

        console.failToApply();

        assertThat(client.zookeeper().getChildren("/again", false)).containsExactly("job");
    }

    /** Ephemerals need a session that outlasts the commands. */
    private static void plant(List<String> bases, String tree) throws Exception {
        String ephemeral = "create -e ";
        Map<Boolean, List<String>> commands = bases.stream()
                .flatMap(base -> ("create " + base + "\n" + tree.replace(" /", " " + base + "/")).lines())
                .collect(Collectors.partitioningBy(line -> line.startsWith(ephemeral)));
        shell.run("-c", String.join("; ", commands.get(false)));
        for (String line : commands.get(true)) {
            client.zookeeper()
                    .create(
                            line.substring(ephemeral.length()),
                            null,
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.EPHEMERAL);
        }
    }

    /** Returns the steps of a plan, without the hashes. */
    private static List<String> steps(String text) {
        return text.replaceAll("digest:ann:[^:]+:", "auth::")
                .replaceAll(" bytes, \\w+\\)", " bytes)")
                .lines()
                .filter(line -> line.matches("[-+~] /.*"))
                .toList();
    }
}
