package io.paddock.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.ChildDialogue;
import io.paddock.cluster.client.Clients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * An application in another language. It reads the commands {@code work NAME}, {@code read PATH} and {@code release}.
 * After its start and after each command, it prints {@code answer: RESULT} or its failure, and then an end mark.
 */
final class ChildTenant implements TenantApplication {
    private static final Path RESOURCES = Path.of("src", "test", "resources");
    private static final String PYTHON = "/usr/bin/python3";
    private static final String ANSWER = "answer: ";
    private static final String END_MARK = " <done>";

    private final ChildDialogue program;

    private ChildTenant(List<String> command) throws IOException {
        program = ChildDialogue.with(command);
    }

    static ChildTenant kazoo(String servers, String root, String login) throws IOException, InterruptedException {
        Clients.require("kazoo (Debian's python3-kazoo)", List.of(PYTHON, "-c", "import kazoo.client"));
        return new ChildTenant(
                List.of(PYTHON, RESOURCES.resolve("kazoo/tenant.py").toString(), servers, root, login));
    }

    static ChildTenant cClient(String servers, String root, String login, Path directory)
            throws IOException, InterruptedException {
        Clients.require(
                "the C client (Debian's libzookeeper-mt-dev and a compiler)",
                List.of("sh", "-c", "command -v cc && test -e /usr/include/zookeeper/zookeeper.h"));
        String program = directory.resolve("tenant").toString();
        String source = RESOURCES.resolve("c/tenant.c").toString();
        ChildCommand.Result compiled = ChildCommand.run(List.of(
                "cc",
                "-Wall",
                "-Werror",
                "-DTHREADED",
                "-I/usr/include/zookeeper",
                "-o",
                program,
                source,
                "-lzookeeper_mt"));
        assertThat(compiled.status()).as(compiled.output()).isZero();
        return new ChildTenant(List.of(program, servers, root, login));
    }

    @Override
    public void awaitStart() throws InterruptedException {
        assertThat(answer()).isEqualTo("ok");
    }

    @Override
    public void work(String name) throws IOException, InterruptedException {
        program.send("work " + name);
        assertThat(answer()).isEqualTo("ok");
    }

    @Override
    public String read(String path) throws IOException, InterruptedException {
        program.send("read " + path);
        return answer();
    }

    @Override
    public void release() throws IOException, InterruptedException {
        program.send("release");
        assertThat(answer()).isEqualTo("ok");
    }

    /** The libraries log lost connections to the same output. */
    private String answer() throws InterruptedException {
        program.hear(END_MARK);
        String output = program.unread();
        assertThat(output).contains(ANSWER);
        return output.substring(output.indexOf(ANSWER) + ANSWER.length(), output.indexOf(END_MARK));
    }

    @Override
    public void close() throws IOException {
        program.close();
    }
}
