package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A terminal gets stored control characters as text, and a file gets them unchanged. */
@OnAServer
class ControlCharactersTest {
    private static final String DATA = "a\u001b]0;title\u0007\r\u009bz";
    private static final String SHOWN = "a\\u001b]0;title\\u0007\\r\\u009bz";
    private static final String NAME = "/names/x\u202ey%N";

    @TempDir
    private Path folder;

    private Map<String, String> environment = Map.of();

    @BeforeEach
    void storeControlCharacters(ServerUnderTest.Server server) throws Exception {
        String servers = server.addressOfEmptyTree();
        environment = Map.of("PADDOCK_SERVERS", servers, "HOME", folder.toString(), "LC_ALL", "C.UTF-8");
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        acl.add(new ACL(ZooDefs.Perms.READ, new Id("digest", DATA + ":hash")));
        ZooKeeper client = server.client(servers);
        try {
            client.create("/data", DATA.getBytes(StandardCharsets.UTF_8), acl, CreateMode.PERSISTENT);
            for (String path : List.of("/names", NAME, "/names/xplain")) {
                client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        } finally {
            client.close();
        }
    }

    @Test
    void aTerminalOnStandardOutputGetsTextWhileTheOtherStreamsAreFiles() throws Exception {
        String printed = run("2>\"$HOME/file\"");

        assertThat(printed).contains(SHOWN + "\r\n", "/data:a\\u001b]0", "'digest,'a\\u001b]0", "x\\u202ey");
        assertThat(printed).doesNotContain("\u001b", "\u0007", "\u009b", "\u202e");
        assertThat(folder.resolve("file")).content(StandardCharsets.UTF_8).contains(NAME + "/missing");
    }

    @Test
    void aTerminalOnStandardErrorGetsTextWhileStandardOutputIsUnchanged() throws Exception {
        String printed = run(">\"$HOME/file\"");

        assertThat(printed).contains("x\\u202ey%N/missing").doesNotContain("\u202e");
        assertThat(folder.resolve("file")).content(StandardCharsets.UTF_8).startsWith(DATA + "\n" + DATA);
    }

    @Test
    void completionsWatchEventsAndThePromptShowControlCharactersAsText() throws Exception {
        try (TerminalSession session = TerminalSession.start(environment)) {
            session.awaitConnection();
            session.type("stat /names/x\t\r");
            String completed = session.awaitOutput("numChildren = 0");
            session.awaitOutput("(CONNECTED) 1] ");
            session.type("cd " + NAME + "\r");
            session.awaitOutput("(CONNECTED) 2] /names/x\\u202ey%N> ");
            session.type("get -w .\r");
            session.awaitOutput("(CONNECTED) 3] ");
            session.type("set " + NAME + " 1\r");
            session.awaitOutput("NodeDataChanged path:/names/x\\u202ey%N");

            assertThat(completed).doesNotContain("\u202e");
        }
    }

    /** Returns what the terminal gets from a script on standard input. */
    private String run(String redirection) throws Exception {
        String script = "get /data\nget --raw /data\ngrep title /data\ngetAcl /data\nls /names\nexport /\nget " + NAME
                + "/missing\n";
        Files.writeString(folder.resolve("script"), script);
        List<String> program = new ArrayList<>(
                List.of("sh", "-c", "\"$@\" <\"$HOME/script\" " + redirection + "; echo THE END", "sh"));
        program.addAll(JavaCommand.ofShell());
        try (TerminalSession session = TerminalSession.run(environment, program)) {
            return session.awaitOutput("THE END");
        }
    }
}
