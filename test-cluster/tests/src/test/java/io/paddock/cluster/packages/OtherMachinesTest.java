package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a user's first minute on machines that differ in one respect, and compares all output with a plain machine's. */
@Tag("release")
final class OtherMachinesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Takes the archive's directory, the parts of other machines, the lines that make the difference, and the minute. */
    private static final String MACHINE = """
            ip link set lo up
            mount -t tmpfs none /mnt
            cp -a "$1" /mnt/paddock
            mkdir /mnt/parts /mnt/home
            mount --bind "$2" /mnt/parts
            mount -t tmpfs none /tmp
            mount -t tmpfs none /var/tmp
            cd /mnt/paddock
            exec env -i PATH=/usr/bin:/bin HOME=/mnt/home LANG=C.UTF-8 TZ=UTC JAVA_HOME="$5" bash -c "set -e; $3; set +e; $4"
            """;

    /** Follows the README's commands. Numbers in the second part depend on the run, so only their form counts. */
    private static final String FURTHER = """
            bin/shell.sh get /greeting; echo "status $?"
            bin/shell.sh create -s /number- 1234567
            bin/shell.sh du /greeting
            printf 'dataDir=second\\nclientPortAddress=127.0.0.1\\nclientPort=2181\\n' >second.cfg
            bin/start-server.sh --daemon second.cfg; echo "status $?"
            bin/start-server.sh --daemon; echo "status $?"
            bin/stop-server.sh; echo "status $?"
            bin/start-server.sh --daemon
            bin/shell.sh get /greeting
            grep -o -E ' ERROR .*|cannot [a-z]+ .*' data/paddock.log
            LC_ALL=C tr -d '\\0-\\177' <data/paddock.log
            echo FORMS
            bin/shell.sh stat /greeting
            bin/shell.sh status
            bin/shell.sh 4lw srvr
            bin/shell.sh health; echo "status $?"
            bin/stop-server.sh; echo "status $?"
            bin/paddock log /greeting data
            bin/paddock compare --seeds 1 --requests 10
            """;

    private static final String MANY_CPUS = "-XX:ActiveProcessorCount=128";

    private static final String BUSYBOX = """
            mkdir /mnt/tools
            /mnt/parts/tools/bin/busybox --install -s /mnt/tools
            cp "$BASH" /mnt/tools/bash
            mount --bind /mnt/tools /usr/bin
            hash -r""";

    @TempDir
    private static Path directory;

    private static Installation installation;
    private static String plain;

    @BeforeAll
    static void runOnAPlainMachine() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can mount");
        installation = new Installation(ReleasedBuild.unpack(directory));

        plain = firstMinute(":");

        assertThat(plain)
                .contains("Paddock serves on 127.0.0.1:2181", "Created /greeting", "\none at a time\n")
                .contains("Address already in use. Another process listens there", "A server runs already")
                .contains("Stopped process", "requests in N s: alike")
                .doesNotContain("Exception", " ERROR ");
    }

    static Stream<Arguments> machines() throws IOException {
        return Stream.of(
                Arguments.of("German", locale("de_DE.UTF-8")),
                Arguments.of("Turkish", locale("tr_TR.UTF-8")),
                Arguments.of("Arabic digits", locale("ar_EG.UTF-8")),
                Arguments.of("BusyBox", BUSYBOX),
                Arguments.of("one CPU", "taskset -c -p \"$(taskset -c -p $$ | sed 's/.*[ ,-]//')\" $$ >/dev/null"),
                Arguments.of("128 CPUs", "export {SERVER,CLIENT}_JVMFLAGS=" + MANY_CPUS),
                Arguments.of("noexec", "mount -o remount,noexec /tmp; mount -o remount,noexec /var/tmp; HOME=/tmp"));
    }

    /** A missing locale would pass as the plain one. */
    private static String locale(String name) {
        return "LANG=" + name + "; test \"$(locale charmap)\" = UTF-8";
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("machines")
    void theFirstMinuteIsTheSameAsOnAPlainMachine(String name, String difference) throws Exception {
        assertThat(firstMinute(difference).lines().toList())
                .as(name)
                .containsExactlyElementsOf(plain.lines().toList());
    }

    private static String firstMinute(String difference) throws Exception {
        String minute = "bin/start-server.sh --prepare\n"
                + String.join("\n", installation.readmeCommands("Or open the"))
                + "\n" + FURTHER;
        // With processes of its own, the machine takes its servers with it.
        List<String> command = List.of(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-ec",
                MACHINE,
                "sh",
                installation.home().toString(),
                Installation.partsOfOtherMachines().toString(),
                difference,
                minute,
                System.getProperty("java.home"));
        ChildCommand.Result result = ChildCommand.run(command, TIMEOUT);
        String output = result.output().substring(String.join(" ", command).length() + 1);
        assertThat(result.status()).as(output).isZero();
        String[] parts = output.split("FORMS\n", 2);
        return parts[0].replaceAll("process [0-9]+", "process N").replaceAll("[0-9]+/[0-9.]+/[0-9]+ +", "N/N/N ")
                + parts[1].replaceAll("0x[0-9a-f]+|(?<!status )[0-9]+(\\.[0-9]+)?", "N")
                        .replaceAll("(Mon|Tue|Wed|Thu|Fri|Sat|Sun) [A-Z][a-z]{2}", "DAY")
                        .replaceAll(" +", " ");
    }
}
