package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnAServer
class ZnodeCompletionTest {
    @Test
    void amongManyChildrenTheCandidatesAreThoseWithTheTypedBeginning(ServerUnderTest.Server server) throws Exception {
        String servers = server.addressOfEmptyTree();
        List<String> paths = IntStream.range(0, 3_000)
                .mapToObj(number -> "/child-of-a-wide-znode-" + number)
                .sorted()
                .toList();
        ZooKeeper client = server.client(servers);
        try {
            client.multi(paths.stream()
                    .map(path -> Op.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
        } finally {
            client.close();
        }

        for (String end : List.of("", "1", "29", "2999", "x")) {
            String typed = "/child-of-a-wide-znode-" + end;
            ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));
            shell.run("--complete", "--connect-timeout", "60000", "get", typed);

            assertThat(shell.transcript().dataLines())
                    .isEqualTo(paths.stream()
                            .filter(path -> path.startsWith(typed))
                            .toList());
        }
    }

    @Test
    void bashCompletesQuotedZnodesInsteadOfLocalFiles(ServerUnderTest.Server server, @TempDir Path folder)
            throws Exception {
        Map<String, String> environment = Map.of("PADDOCK_SERVERS", server.addressOfEmptyTree(), "HISTFILE", "");
        new ShellUnderTest(environment).run("create", "-p", "/a b/host:1 $(x);*", "the-data");
        JavaCommand.installShell(folder);
        Files.createFile(folder.resolve("local-file"));
        String get = "bin/shell.sh --connect-timeout 60000 get ";

        try (TerminalSession bash = TerminalSession.run(environment, List.of("bash", "--norc", "--noprofile", "-i"))) {
            bash.type("cd " + folder + "; eval \"$(bin/shell.sh completion bash)\"; PS1='rea''dy> '\r");
            bash.awaitOutput("ready> ");
            bash.type(get + "/a\\ b/host:\t\r");
            bash.awaitOutput("the-data");
            bash.awaitOutput("ready> ");
            bash.type(get + "\"/a b/ho\t\r");
            bash.awaitOutput("the-data");
            bash.awaitOutput("ready> ");
            bash.type(get + "loc\t\r");
            bash.awaitOutput("Node does not exist: /loc\r");
        }
    }
}
