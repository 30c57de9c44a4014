package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The session at a terminal, in a process of its own under a pseudo-terminal. */
@OnAServer
class InteractiveTest {
    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";
    private static final String CTRL_Z = "\u001a";
    private static final String TAB = "\t";
    private static final String PREVIOUS = "\u0010";

    @TempDir
    private Path folder;

    private String servers = "";
    private Path history = Path.of(".");

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        history = folder.resolve("history");
    }

    @Test
    void theShellRunsTypedLinesAndExitsOnCtrlD() throws Exception {
        try (TerminalSession session = start()) {
            session.type("create /app hello\r");
            session.awaitOutput("Created /app");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("get /app\r");
            session.awaitOutput("hello");
            session.awaitOutput("(CONNECTED) 2] ");
            session.type(CTRL_D);

            assertThat(session.awaitEnd()).isZero();
        }
    }

    /** One shell for all cases, because each costs a JVM. {@code EnteredLinesTest} has the ways to split a text. */
    @Test
    void pastedLinesAreSeparateCommands(ServerUnderTest.Server server) throws Exception {
        create(server, "/old", "/app", "/app/kept");
        try (TerminalSession session = start()) {
            session.type("rm " + pasted("-rf /old\rls /app\r") + "\r");
            assertThat(session.awaitOutput("(CONNECTED) ")).contains("[kept]");

            session.type(pasted("set /app 'a\r\nb'\r\n\r\n# it's\r\nget\t/app") + "\r");
            session.awaitOutput("a\r\nb\r\n");
            session.awaitOutput("(CONNECTED) 4] ");

            aFailureOrCtrlCStopsThePaste(session);
            aPasteAnswersNoQuestion(session);

            session.type(pasted("txn -\rcreate /one\rcreate /two") + "\r");
            session.awaitOutput("Ctrl-D on an empty line");
            session.awaitOutput("> create /two");
            session.awaitOutput("> ");
            session.type(CTRL_D);
            session.awaitOutput("Created /one\r\nCreated /two");
            session.awaitOutput("(CONNECTED) ");

            session.type(pasted("ls /\raddauth digest ann:secret\rls /app\rquit\rrm -rf /app") + "\r");
            session.awaitOutput("[app, one, two]");
            session.awaitOutput("[kept]");
            session.awaitOutput("Not run:\r\n  rm -rf /app");
            assertThat(session.awaitEnd()).isZero();
        }
        assertThat(Files.readString(history)).contains("/old").doesNotContain("secret");
    }

    private static void aFailureOrCtrlCStopsThePaste(TerminalSession session) throws IOException {
        String lines = "get /missing\raddauth digest ann:secret\rrm -rf /app";
        // The second terminal does not mark what is pasted.
        for (String keys : List.of(pasted(lines), lines)) {
            session.type(keys + "\r");
            session.awaitOutput("Node does not exist: /missing");
            session.awaitOutput("Not run:\r\n  addauth ...\r\n  rm -rf /app");
            session.awaitOutput("(CONNECTED) ");
        }
        session.type(pasted("wait-for /later\rrm -rf /app") + "\r");
        session.awaitOutput("Waiting for /later");
        session.type(CTRL_C);
        session.awaitOutput("Not run:\r\n  rm -rf /app");
        session.awaitOutput("(CONNECTED) ");
    }

    private void aPasteAnswersNoQuestion(TerminalSession session) throws IOException {
        String apply = "apply " + Files.writeString(folder.resolve("c.yaml"), "a: 1\n") + " --root /new --no-backup";
        for (String keys : List.of(pasted(apply + "\ry") + "\r", apply + "\ry\r", apply + "\r" + pasted("y") + "\r")) {
            session.type(keys);
            session.awaitOutput("Apply these changes? [y/N] ");
            session.type(pasted("yes\rls /") + "\r");
            session.awaitOutput("Cancelled; nothing was changed");
            session.awaitOutput("(CONNECTED) ");
        }
    }

    private static String pasted(String text) {
        return "\u001b[200~" + text + "\u001b[201~";
    }

    @Test
    void aTerminalThatTerminfoLacksWorksLikeAnyOther() throws Exception {
        Map<String, String> environment = new HashMap<>(environment());
        environment.put("TERM", "xterm-ghostty");
        try (TerminalSession session = TerminalSession.start(environment)) {
            String before = session.awaitOutput("Paddock shell. ");
            session.awaitConnection();
            session.type("set / \"{\\\"a\\\": \\\"b c\\\"}\"\r");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("get /\r");
            session.awaitOutput("{\"a\": \"b c\"}");

            assertThat(before).doesNotContain("infocmp", "Exception");
        }
    }

    @Test
    void tabCompletesCommandsOptionsAndPaths(ServerUnderTest.Server server) throws Exception {
        create(server, "/configuration", "/configuration/database", "/my app", "/my app/it's \"a\\b\"");
        try (TerminalSession session = start()) {
            session.type("getAc" + TAB + "/conf" + TAB + "/data" + TAB + "\r");
            session.awaitOutput("'world,'anyone");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("create --te" + TAB + "/dash -\r");
            session.awaitOutput("Created /dash");
            session.awaitOutput("(CONNECTED) 2] ");
            session.type("history\r");
            session.awaitOutput("0 - getAcl /configuration/database");
            session.awaitOutput("1 - create --text /dash -");
            session.type("create /my" + TAB + "/it" + TAB + "/new\r");
            session.awaitOutput("Created /my app/it's \"a\\b\"/new");
            session.awaitOutput("(CONNECTED) 4] ");
            session.type("create '/my a" + TAB + "/other\r");
            session.awaitOutput("Created /my app/other");
        }
    }

    @Test
    void ctrlCStopsTheCommandAndNotTheShell() throws Exception {
        try (TerminalSession session = start()) {
            session.type("create /data -\r");
            session.awaitOutput("Ctrl-D on an empty line");
            session.awaitOutput("> ");
            session.type("half a line" + CTRL_C);
            session.awaitOutput("Stopped");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("a line to be dropped" + CTRL_C);
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("ls /\r");
            session.awaitOutput("[]");
        }
    }

    @Test
    void aLineTypedBeforeThePromptRunsAndCtrlZSuspendsTheShell() throws Exception {
        List<String> jobControl = new ArrayList<>(List.of("bash", "-mc", "\"$@\"; echo suspended; fg", "bash"));
        jobControl.addAll(JavaCommand.ofShell());
        try (TerminalSession session = TerminalSession.run(environment(), jobControl)) {
            session.type("help ls\r");
            session.awaitOutput(") 1] ");

            session.type(CTRL_Z);

            session.awaitOutput("suspended");
            session.awaitOutput(") 1] ");
            session.type(CTRL_D);
            assertThat(session.awaitEnd()).isZero();
        }
    }

    @Test
    void theHistoryIsKeptBetweenRunsWithoutSecrets() throws Exception {
        try (TerminalSession first = start()) {
            first.type("addauth digest ann:secret\r");
            first.awaitOutput("(CONNECTED) 1] ");
            first.type("create /from-the-first-run x\r");
            first.awaitOutput("Created /from-the-first-run");
            first.type("quit\r");
            assertThat(first.awaitEnd()).isZero();
        }

        try (TerminalSession second = start()) {
            second.type(PREVIOUS + PREVIOUS + "\r");
            second.awaitOutput("Node already exists: /from-the-first-run");
        }

        assertThat(Files.readString(history)).contains("/from-the-first-run").doesNotContain("secret");
    }

    @Test
    void aWatchEventIsPrintedWhileALineIsTyped(ServerUnderTest.Server server) throws Exception {
        create(server, "/watched");
        try (TerminalSession session = start()) {
            session.type("addWatch /watched\r");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("ls /");
            session.awaitOutput("ls /");
            create(server, "/watched/child");
            session.awaitOutput("WATCHER::");
            session.awaitOutput("type:NodeCreated path:/watched/child");
            session.type("watched\r");
            session.awaitOutput("[child]");
        }
    }

    @Test
    void ctrlCStopsAFollowingWatchAndAProgramUnderALock() throws Exception {
        try (TerminalSession session = start()) {
            session.type("create /app x\r");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("wait-for /later\r");
            session.awaitOutput("Waiting for /later");
            session.type(CTRL_C);
            session.awaitOutput("Stopped");
            session.awaitOutput("(CONNECTED) 2] ");
            session.type("watch -f /app\r");
            session.awaitOutput("Watching /app");
            session.type(CTRL_C);
            session.awaitOutput("Stopped");
            session.awaitOutput("(CONNECTED) 3] ");
            session.type(
                    "lock /lock -- sh -c 'trap \"echo terminated; exit 9\" TERM; trap : INT; echo begun; while :; do sleep"
                            + " 0.05; done'\r");
            session.awaitOutput("begun\r\n");
            session.type(CTRL_C);
            session.awaitOutput("terminated");
            session.awaitOutput("Stopped");
            session.awaitOutput("(CONNECTED) 4] ");
            session.type("ls /lock\r");
            session.awaitOutput("[]");
        }
    }

    @Test
    void aProgramUnderALockCanUseTheTerminal() throws Exception {
        try (TerminalSession session = start(Map.of())) {
            session.type("lock /lock -- sh -c 'echo begun; read word </dev/tty; echo got-$word'\r");
            session.awaitOutput("begun\r\n");
            session.type("this\r");
            session.awaitOutput("got-this");
            session.awaitOutput("(CONNECTED) 1] ");
        }
    }

    @Test
    void ctrlCInTheEditorReachesOnlyTheEditor(ServerUnderTest.Server server) throws Exception {
        create(server, "/text");
        // The signal ends a read, with which this editor begins again.
        String editor =
                "sh -c 'trap \"echo heard\" INT; echo editing; until read line; do :; done; echo \"$line\" >\"$0\"'";
        try (TerminalSession session = start(Map.of("EDITOR", editor))) {
            session.type("edit /text\r");
            session.awaitOutput("editing");
            session.type(CTRL_C);
            session.awaitOutput("heard");
            session.type("new text\r");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("get /text\r");
            session.awaitOutput("new text");
        }
    }

    @Test
    void anApplyAsksShowsItsProgressAndColoursItsPlan() throws Exception {
        Path source = Files.writeString(folder.resolve("c.yaml"), "a: 1\n");
        try (TerminalSession session = start()) {
            session.type("apply " + source + " --root /app --no-backup\r");
            session.awaitOutput("\u001b[32m+ /app/a \"1\"\u001b[0m");
            session.awaitOutput("Apply these changes? [y/N] ");
            session.type("n\r");
            session.awaitOutput("Cancelled; nothing was changed");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("apply " + source + " --root /app --no-backup\r");
            session.awaitOutput("Apply these changes? [y/N] ");
            session.type("y\r");
            session.awaitOutput("[##############################] 2 of 2");
            session.awaitOutput("Applied 2 changes");
            session.type("find /app\r");
            session.awaitOutput("Read 1 znodes");
            session.awaitOutput("/app/a");
        }
    }

    @Test
    void aSingleCommandAtATerminalAlsoAsksForConfirmation() throws Exception {
        Path source = Files.writeString(folder.resolve("c.yaml"), "a: 1\n");
        try (TerminalSession session =
                TerminalSession.start(environment(), "apply", source.toString(), "--root", "/app", "--no-backup")) {
            session.type("no, the next line of a paste\r");
            session.awaitOutput("Apply these changes? [y/N] ");
            session.type("y\r");
            session.awaitOutput("Applied 2 changes");

            assertThat(session.awaitEnd()).isZero();
        }
    }

    @Test
    void aLostConnectionIsReportedAboveThePrompt(ServerUnderTest.Server server) throws Exception {
        try (Relay relay = new Relay(server.address())) {
            servers = relay.address() + servers.substring(servers.indexOf('/'));
            try (TerminalSession session = start()) {
                session.type("ls ");
                session.awaitOutput("ls ");
                relay.cut();
                session.awaitOutput("lost; reconnecting");
                session.awaitOutput("ls ");
                relay.reconnect();
                session.awaitOutput("Reconnected to " + servers);
                session.type("/\r");
                session.awaitOutput("[]");
            }
        }
    }

    @Test
    void aShellThatStartsWithoutAServerConnectsInTheBackground(ServerUnderTest.Server server) throws Exception {
        try (Relay relay = new Relay(server.address())) {
            servers = relay.address() + servers.substring(servers.indexOf('/'));
            relay.cut();
            try (TerminalSession session = TerminalSession.start(environment())) {
                session.awaitOutput("Not connected yet");

                relay.reconnect();

                session.awaitConnection();
                session.type("ls /\r");
                session.awaitOutput("[]");
                session.awaitOutput("(CONNECTED) 1] ");
            }
        }
    }

    private TerminalSession start() throws IOException {
        return start(Map.of());
    }

    private TerminalSession start(Map<String, String> more) throws IOException {
        Map<String, String> environment = new HashMap<>(environment());
        environment.putAll(more);
        TerminalSession session = TerminalSession.start(environment);
        session.awaitConnection();
        return session;
    }

    private Map<String, String> environment() {
        return Map.of("PADDOCK_SERVERS", servers, "PADDOCK_HISTORY", history.toString());
    }

    private void create(ServerUnderTest.Server server, String... paths) throws Exception {
        String chroot = servers.substring(servers.indexOf('/'));
        ZooKeeper zooKeeper = server.client();
        try {
            for (String path : paths) {
                zooKeeper.create(chroot + path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        } finally {
            zooKeeper.close();
        }
    }
}
