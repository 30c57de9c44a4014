package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/**
 * Runs commands of the shell in this process, which is much cheaper than a JVM for each.
 *
 * @param digestLogin empty for none
 */
public record EmbeddedShell(String servers, String digestLogin) {
    static {
        // Otherwise the shell raises this limit for the whole process, and so for the clients of later tests.
        System.getProperties()
                .putIfAbsent(ZKConfig.JUTE_MAXBUFFER, String.valueOf(ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT));
    }

    /** Runs a command without a login, and returns everything that it prints, whatever its status. */
    public static String outputOf(String servers, String... words) {
        String[] all = Stream.concat(Stream.of("--connect-timeout=60000"), Stream.of(words))
                .toArray(String[]::new);
        return new EmbeddedShell(servers, "").run(status -> true, all);
    }

    /** Runs a command, which must succeed, and returns everything that it prints. */
    public String run(String... words) {
        return run(status -> status == 0, words);
    }

    /** Runs a command, which must end with an expected status, and returns everything that it prints. */
    public String run(Predicate<Integer> isExpected, String... words) {
        return run(shell -> {}, isExpected, words);
    }

    /** Runs a command that asks a question, and answers yes after {@code meanwhile} has run. */
    public String confirmAfter(Runnable meanwhile, String... words) {
        return run(
                shell -> shell.asking(question -> {
                    meanwhile.run();
                    return true;
                }),
                status -> status == 0,
                words);
    }

    private String run(Consumer<Shell> preparation, Predicate<Integer> isExpected, String... words) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Map<String, String> environment = Map.of(
                "PADDOCK_SERVERS", servers, "PADDOCK_AUTH", digestLogin.isEmpty() ? "" : "digest:" + digestLogin);
        Shell shell = new Shell(environment, InputStream.nullInputStream(), out, out);
        preparation.accept(shell);
        int status = shell.run(words).code();
        String text = printed.toString(StandardCharsets.UTF_8);
        assertThat(status).as("%s: %s", List.of(words), text).matches(isExpected);
        return text;
    }
}
