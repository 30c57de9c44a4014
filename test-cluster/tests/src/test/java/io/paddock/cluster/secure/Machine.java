package io.paddock.cluster.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A machine with its own network, processes, {@code /etc/paddock} and {@code /var/lib/paddock}. Its network reaches only
 * the machines that a test connects to it. The kernel removes all of it when it is closed, or when this process ends.
 */
final class Machine implements AutoCloseable {
    static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int KILLED = 128 + 9;
    private static final int PAUSES_PER_ATTEMPT = 10;

    /** Its first process waits for the end of its input. */
    private static final String BOOT = """
            mkdir changes && mount -t tmpfs changes changes && mkdir changes/{upper,work}
            mount -t overlay etc -o "lowerdir=/etc,upperdir=$PWD/changes/upper,workdir=$PWD/changes/work" /etc
            mkdir -p /etc/paddock etc-paddock var-lib
            mount --bind etc-paddock /etc/paddock
            mount --bind var-lib /var/lib
            printf '127.0.0.1 localhost\\n%s\\n' "$1" >/etc/hosts
            echo 'hosts: files' >/etc/nsswitch.conf
            ip link set lo up
            echo ready
            read -r
            """;

    private final Path home;
    private final Map<String, String> variables;
    private final Process first;

    /**
     * Boots the machine.
     *
     * @param home the working directory of its commands, which all machines can see
     * @param hosts the lines of its {@code /etc/hosts}
     */
    Machine(Path home, String hosts, Map<String, String> variables) throws IOException {
        this.home = Files.createDirectories(home);
        this.variables = variables;
        List<String> words = new ArrayList<>(ISOLATED);
        words.addAll(List.of("bash", "-ec", BOOT, "boot", hosts));
        first = new ProcessBuilder(words)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(first.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
    }

    Path home() {
        return home;
    }

    /** Gives this machine a bridge with this address. */
    void becomeSwitch(String address) throws IOException, InterruptedException {
        run("ip link add lan up address 02:00:00:00:00:01 type bridge; ip address add " + address + "/24 dev lan");
    }

    /** Connects another machine to the bridge. */
    void connect(Machine other, String cable, String address) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(List.of(
                "bash",
                "-ec",
                "nsenter --net=\"$1\" ip link add \"$2\" up master lan type veth peer name eth0 netns \"$3\"",
                "connect",
                namespace("net"),
                cable,
                other.namespace("net")));
        assertThat(result.status()).as(result.output()).isZero();
        other.run("ip link set eth0 up; ip address add " + address + "/24 dev eth0");
    }

    private String namespace(String kind) {
        return "/proc/" + first.pid() + "/ns/" + kind;
    }

    /** Runs commands of bash, which must succeed, and returns what they have printed. */
    String run(String commands) throws IOException, InterruptedException {
        ChildCommand.Result result = attempt(commands);
        assertThat(result.status()).as("%s%n%s", commands, result.output()).isZero();
        return result.output();
    }

    /** Runs commands of bash, and returns their status and only their own output. */
    ChildCommand.Result attempt(String commands) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                "nsenter",
                "--net=" + namespace("net"),
                "--mount=" + namespace("mnt"),
                "--pid=" + namespace("pid_for_children"),
                "env",
                "--ignore-environment",
                "--chdir=" + home,
                "HOME=" + home));
        variables.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(List.of("bash", "-ec", "exec </dev/null\n" + commands));
        ChildCommand.Result result = ChildCommand.run(words, TIMEOUT);
        assertThat(result.status())
                .as("the status of commands that hang%n%s", result.output())
                .isNotEqualTo(KILLED);
        int echoed = String.join(" ", words).length() + 1;
        return new ChildCommand.Result(result.status(), result.output().substring(echoed));
    }

    /** Waits until commands that change nothing print a text, and returns all that they have printed. */
    String await(String commands, String text) throws InterruptedException {
        String[] output = {""};
        try {
            Deadline.in(TIMEOUT).await(commands + " prints " + text, () -> {
                try {
                    output[0] = attempt(commands).output();
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
                boolean isDone = output[0].contains(text);
                // Each attempt starts several processes, which would take the CPU from the servers.
                for (int pause = 0; pause < PAUSES_PER_ATTEMPT && !isDone; pause++) {
                    Deadline.pause();
                }
                return isDone;
            });
        } catch (DeadlinePassedException late) {
            throw new AssertionError(late.getMessage() + "; the last output is " + output[0], late);
        }
        return output[0];
    }

    @Override
    public void close() throws IOException {
        first.getOutputStream().close();
        var _ = first.onExit().join();
    }
}
