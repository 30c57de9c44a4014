package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupWriter;
import io.paddock.shell.outcome.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.StatPersisted;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each example of the pages on the shell and on provisioning, and checks its status, its output and its effect. */
@OnAServer
class ShellPageTest {
    private static final Pattern STATUS = Pattern.compile("# exits with (\\d+)");
    private static final Pattern PROMPT = Pattern.compile("\\[zk: [^(]*(\\(CONNECTED\\) \\d+] )(.*)");

    /** A call without quotes, variables, pipes or files needs no process of its own. A confirmed plan writes a file. */
    private static final Pattern PLAIN_CALL =
            Pattern.compile("(?!.*(?:\\.json|\\.yaml|--yes))bin/shell\\.sh ([\\w ./-]+?) *(?:#.*)?");

    private static final long TIMEOUT_S = 120;

    private final Map<String, String> environment = new HashMap<>();
    private final SoftAssertions checks = new SoftAssertions();
    private PageExamples page = new PageExamples("");

    @TempDir
    private Path folder;

    @Test
    void everyExampleHasItsDocumentedResult(ServerUnderTest.Server server) throws Exception {
        page = new PageExamples(Files.readString(Path.of("..", "docs/data/shell.md"))
                + Files.readString(Path.of("..", "docs/data/provisioning.md"))
                + Files.readString(Path.of("..", "docs/reference/sources.md")));
        JavaCommand.installShell(folder);
        environment.put("HOME", folder.toString());

        environment.put("PADDOCK_SERVERS", server.addressOfEmptyTree());
        checkSession();
        checkCommandsInTheText();
        environment.put("PADDOCK_SERVERS", server.addressOfEmptyTree());
        checkScripts();
        checkAdditionalCommands(server.address());
        checkProvisioning();
        checkSourceFiles();
        checkExportFromBackup();
        checkProfile();
        // InterruptionTest causes this report.
        checks.assertThat(page.take("this command has deleted")).contains("restore /app --before 0x");

        checks.assertThat(page.unchecked()).as("examples without a check").isEmpty();
        checks.assertAll();
    }

    @Test
    void anExampleInAnyFormNeedsACheck() {
        PageExamples examples = new PageExamples("`ls`, `ls /a`\n```sh\nb\nc\n```\n```json\n{}\n```\n\n    d\n");

        examples.take("b");

        assertThat(examples.unchecked()).containsExactly("ls /a", "c", "{}\n", "d");
    }

    private void checkProfile() throws IOException {
        Path file = Files.writeString(folder.resolve("profiles"), page.take("[prod]"));
        Files.writeString(folder.resolve("prod.secret"), "digest:ann:pw");
        Files.writeString(folder.resolve("tls.properties"), "");
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_PROFILES", file.toString()));

        shell.run("--profile", "prod", "edit", "/app");

        checks.assertThat(shell.transcript().text()).contains("The profile prod is read-only");
    }

    private void checkSession() throws IOException {
        List<String> lines = page.take("$ bin/shell.sh -s ").lines().toList();
        Map<String, String> history = Map.of("PADDOCK_HISTORY", folder + "/history");
        try (TerminalSession terminal = TerminalSession.start(history, "-s", environment.get("PADDOCK_SERVERS"))) {
            terminal.awaitConnection();
            terminal.type("\r");
            for (String line : lines.subList(1, lines.size())) {
                Matcher prompt = PROMPT.matcher(line);
                if (prompt.matches()) {
                    terminal.awaitOutput(prompt.group(1));
                    terminal.type(prompt.group(2) + "\r");
                } else {
                    terminal.awaitOutput(line.replaceAll("(?<=zxid: )\\d+", ""));
                }
            }
            terminal.awaitOutput(" 4] ");
            terminal.type("get .\r");
            terminal.awaitOutput("world");
        }
    }

    private void checkCommandsInTheText() throws Exception {
        typed(page.take("set /app \"") + "\nget /app").isEqualTo("{\"a\": \"b c\"}");
        typed(page.take("set /app {") + "\nget /app").isEqualTo("{\"a\":1}");
        typed(page.take("set /app '") + "\nget /app").isEqualTo("{\"a\": \"b c\"}");
        typed("create \"/it's\" apostrophe\n" + page.take("get /it")).endsWith("\napostrophe");
        typed("create /other sibling\ncd /app\n" + page.take("get ../")).endsWith("\nsibling");

        typed("create -p /apps/a").isEqualTo("Created /apps/a");
        bash("NAME=; bin/shell.sh " + page.take("/apps/$NAME"), 2).isEmpty();
        typed(page.take("rm -r /apps/"))
                .contains("Path must not end with / character")
                .endsWith("[USAGE]");
        typed("ls /apps").isEqualTo("[a]");

        bash(
                        page.take("completion bash")
                                + "; COMP_LINE='bin/shell.sh snapshot sa' COMP_POINT=24 _complete_shell;"
                                + " echo $COMPREPLY",
                        0)
                .isEqualTo("save");
        bash(
                        "zsh -f -c 'autoload -U compinit && compinit -u -D; " + page.take("completion zsh")
                                + "; compadd() { print -r -- $found }; words=(bin/shell.sh --connect-timeout 60000 get /ot) CURRENT=5;"
                                + " $_comps[shell.sh]'",
                        0)
                .isEqualTo("/other");
    }

    private void checkScripts() throws Exception {
        example("create -p").isEqualTo("Created /app/db/host");
        example("get /app/db/host").isEqualTo("10.0.0.7");
        example("$PADDOCK_SERVERS").isEqualTo("[db]");
        example("-c 'set").isEqualTo("10.0.0.8");
        example("| bin/shell.sh").isEqualTo("[host]");
        example("--output json").matches("\\{.*\"10.0.0.8\".*ersion\":1.*}");
        example("get /missing").isEmpty();
        typed("get /missing").contains("! Node does not exist: /missing");
    }

    private void checkAdditionalCommands(String server) throws Exception {
        example("tree -s").containsSubsequence("/app (0)", "db (0)", "host (8)");
        example("grep").isEqualTo("/app/db/host:10.0.0.8");
        example("cp -r").isEmpty();
        example("diff /app").isEqualTo("No differences");
        example("txn").isEqualTo("Checked /app/db/host\nSet /app/db/host\nCreated /app/db/port");
        example("diff /app").contains("\"10.0.0.9\" -> \"10.0.0.8\"", "- /app/db/port \"5432\"");
        example("wait-for").isEmpty();
        example("lock /locks").matches("alone, fence [1-9]\\d*");
        typed("ls /locks/backup").isEqualTo("[]");
        example("status").contains(server);
        example("4lw").isEqualTo("imok");
        example("health").contains(server);
        example("rm -r /app").isEmpty();
        typed("ls /").isEqualTo("[locks]");
    }

    private void checkProvisioning() throws Exception {
        Path profiles =
                Files.createDirectories(folder.resolve(".config/paddock")).resolve("profiles");
        Files.writeString(
                profiles,
                page.take("[production]")
                        .stripIndent()
                        .replace("zk1:2181,zk2:2181,zk3:2181", environment.get("PADDOCK_SERVERS")));
        environment.put("PADDOCK_PROFILES", profiles.toString());
        Files.writeString(
                folder.resolve("production.yaml"),
                page.take("name: shop-production").stripTrailing().stripIndent());
        for (String block : List.of("plan production.yaml    #", "first.json")) {
            checkTranscript(block);
        }
        typed("get /shop/.provisioned").contains("\"source\":\"shop-production\"", "\"revision\":", "\"by\":");
        for (String block : List.of(">comment.md", "second.json\n", "Nothing to do", "rollback second")) {
            checkTranscript(block);
        }
        file("comment.md").startsWith("### Plan of `shop-production`").contains("~ /shop/db/host");
        Path staging = Files.writeString(folder.resolve("staging.yaml"), page.take("name: shop-staging"));
        Files.writeString(folder.resolve("common.yaml"), "pool-size: 10\n");
        Files.writeString(
                profiles, Files.readString(profiles).replace("[production]", "[staging]") + Files.readString(profiles));
        typed("plan " + staging + " --adopt").contains("'shop-staging' adopts /shop from 'shop-production'");
        checkTranscript("export /shop");
        checkTranscript("mirror /shop");
        checkTranscript("<(");
        for (String name : List.of("shop.json", "second.json")) {
            checks.assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name))))
                    .as(name)
                    .isEqualTo("rw-------");
        }
    }

    /** Runs the commands of a block, each of which must print exactly the lines below it. */
    private void checkTranscript(String part) throws IOException, InterruptedException {
        String block = page.take(part).stripTrailing().stripIndent();
        for (String step : block.substring(2).split("(?m)^\\$ ", -1)) {
            String[] lines = step.split("\n", 2);
            Matcher documented = STATUS.matcher(lines[0]);
            bash("exec 2>&1; " + lines[0], documented.find() ? Integer.parseInt(documented.group(1)) : 0)
                    .isEqualTo(lines[1].strip());
        }
    }

    private void checkSourceFiles() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "hunter2");
        Files.writeString(folder.resolve("common.yaml"), "db: {host: base}\nkept: 1\nold: 2\n");
        Path source = Files.writeString(
                folder.resolve("doc.yaml"), page.take("$lists").replace("/run/secrets/db", secret.toString()));
        String apply = "apply " + source + " --root /doc --yes --no-backup";
        environment.put("PADDOCK_AUTH", "digest:ann:pw");

        typed(apply).contains("DB_HOST").endsWith("[USAGE]");
        environment.put("DB_HOST", "db1");
        typed(apply).contains("/doc/db/password (secret)", "/doc/logo (8 bytes").doesNotContain("hunter2");
        typed("get /doc/db/host\nget /doc/db/password\nget /doc/kept").isEqualTo("db1\nhunter2\n1");
        typed("get /doc/brokers").isEqualTo("[\"k1\",\"k2\"]");
        typed("get /doc/old").contains("Node does not exist");
        environment.remove("PADDOCK_AUTH");
        typed("get /doc/db/password").endsWith("[NOT_AUTHORISED]");
        typed("set /doc/db/password x").endsWith("[NOT_AUTHORISED]");
    }

    /** ZooKeeper cannot save a backup, so the test writes one. */
    private void checkExportFromBackup() throws IOException {
        ByteArrayOutputStream znodes = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(znodes);
        for (String path : List.of("/", "/shop", "/shop/saved")) {
            archive.writeString(path, "path");
            archive.writeBuffer(new byte[] {'x'}, "data");
            new StatPersisted().serialize(archive, "stat");
            archive.writeInt(1, "entries");
            ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0).serialize(archive, "entry");
        }
        Path backup = folder.resolve("shop.snapshot");
        try (OutputStream out = Files.newOutputStream(backup)) {
            BackupWriter writer = new BackupWriter(out, new BackupDescription(9, 1, 3, 0, "1.2").text());
            writer.add(znodes.toByteArray());
            writer.finish();
        }

        typed(page.take("export --from").replace("FILE", backup.toString())).contains("saved: \"x\"");
    }

    /** Runs the next example with this text, checks its documented status, and returns its standard output. */
    private AbstractStringAssert<?> example(String part) throws IOException, InterruptedException {
        String line = page.take(part);
        Matcher documented = STATUS.matcher(line);
        int status = documented.find() ? Integer.parseInt(documented.group(1)) : 0;
        Matcher plain = PLAIN_CALL.matcher(line);
        if (!plain.matches()) {
            return bash(line, status);
        }
        ShellUnderTest shell = new ShellUnderTest(environment);
        checks.assertThat(shell.run(plain.group(1).split(" +", -1)).code())
                .as("%s%n%s", line, shell.transcript().text())
                .isEqualTo(status);
        return checks.assertThat(
                        String.join("\n", shell.transcript().dataLines()).strip())
                .as("%s", line);
    }

    private AbstractStringAssert<?> bash(String line, int status) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", line).directory(folder.toFile());
        builder.environment().putAll(environment);
        Process process = builder.redirectOutput(folder.resolve("output").toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        boolean isEnded = process.waitFor(TIMEOUT_S, TimeUnit.SECONDS);
        process.destroyForcibly();
        assertThat(isEnded).as("%s", line).isTrue();
        checks.assertThat(process.exitValue())
                .as("%s%n%s", line, Files.readString(folder.resolve("errors")))
                .isEqualTo(status);
        return file("output").as("%s", line);
    }

    private AbstractStringAssert<?> file(String name) throws IOException {
        return checks.assertThat(Files.readString(folder.resolve(name)).strip());
    }

    /** Runs lines in this process. Returns all that they print, and the status of a failure. */
    private AbstractStringAssert<?> typed(String lines) {
        ShellUnderTest shell = new ShellUnderTest(environment);
        ExitStatus status = shell.runWithInput(lines + "\n", "-f", "-");
        String end = status.equals(ExitStatus.DONE) ? "" : "[" + status + "]";
        return checks.assertThat((shell.transcript().text() + end).strip()).as("%s", lines);
    }
}
