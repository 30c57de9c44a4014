package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wherever the scripts do without the launcher, they get its answer. */
@EnabledOnOs(OS.LINUX)
final class OrdinaryPlanTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String ASKS = "asks";
    private static final String PRINT_PLAN = "printf '[%s]' \"$HEAP\" \"$JVM_TAKES_AOT_CACHE\" \"${JVM_DEFAULTS[@]}\" -"
            + " \"${JVM_GIVEN[@]}\" - \"${JVM_REPORTS[@]}\" \"$EXTRA_CLASS_PATH\" \"$MAIN_CLASS\" \"${JVM_LABELS[@]}\"; echo";

    /** Pieces of a line of a configuration. The first of each list is the plain one. */
    private static final List<List<String>> PIECES = List.of(
            List.of("", " ", "\t", "#", " #", "!", "\ufeff", "zookeeper.", "a=b\\\n", "#a\\\n", "#a\r", "a=b#\\\n"),
            List.of("dataDir", "dataLogDir", "paddock.backupDir", "datadir", "DATA_LOG_DIR", "dataD\\u0069r", "other"),
            List.of("=", " = ", ":", " ", "=="),
            List.of(
                    "/i", "/b/", "c", "./d", "/e/../f", "//g", "/", "", ".", "~/h", "\"/j\"", "/k l", "/\u00e4",
                    "/dir"),
            List.of("", " ", "\r", ";", " # note", "\\"));

    @TempDir
    private Path directory;

    @BeforeEach
    void configure() throws IOException {
        Files.writeString(directory.resolve("zoo.cfg"), "dataDir=data\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JVMFLAGS=",
                "PADDOCK_HEAP=48m",
                "PADDOCK_LAUNCH_KIND=zkserver JMXDISABLE=true ZK_SERVER_HEAP=1000",
                "PADDOCK_LAUNCH_KIND=image ZOO_MY_ID=1 ZOOCFGDIR=/conf ZK_SERVER_HEAP=150 SERVER_JVMFLAGS=-Xmx100m",
                "PADDOCK_HEAP=2G ZK_SERVER_HEAP=100",
                "ZK_SERVER_HEAP=4000 PADDOCK_LOG_LEVEL=debug",
                "SERVER_JVMFLAGS=-Xmx8g~-Dzookeeper.maxCnxns=7 JVMFLAGS=-Xmx32m",
                "JVMFLAGS=-Xms2g~-Xmx3g",
                "JVMFLAGS=-Xms1024m~-XX:+AlwaysPreTouch~-Xss1m~-server",
                "SERVER_JVMFLAGS=-XX:+UseG1GC~-XX:MaxGCPauseMillis=20 JVMFLAGS=-XX:+UseG1GC",
                "JVMFLAGS=-Djava.security.auth.login.config=jaas.conf~-Da=*~-Db=\"c~-Dd\"",
                "JAVA_TOOL_OPTIONS=-Dfile.encoding=UTF-8 KAFKA_HOME=/kafka ZOO_LOG_DIR=logs PADDOCK_FILES_READ=/a\n/b"
            })
    void anOrdinaryStartGetsThePlanOfTheLauncher(String variables) throws Exception {
        StringBuilder script = new StringBuilder();
        for (int release : List.of(17, 25)) {
            for (int cpus : List.of(3, 4)) {
                InMemoryHost host = new InMemoryHost().withJava(release).withCpus(cpus);
                for (String name : List.of("conf/jvm.options", "conf/jvm-small.options")) {
                    host.file("/paddock/" + name, Files.readString(ROOT.resolve(name)));
                }
                JvmPlan plan = host.with(variables).jvmPlan().withReports(List.of("-Dpaddock.launcher.review=true"));
                script.append("JAVA_RELEASE=" + release + "; has_few_cpus() { " + (cpus < 4) + "; }\n")
                        .append("(plan_ordinary_start zoo.cfg || exit; " + PRINT_PLAN + ")\n")
                        .append("(" + plan.assignments() + PRINT_PLAN + ")\n");
            }
        }

        List<String> plans = bash(variables, script.toString());

        assertThat(plans).hasSize(8);
        for (int i = 0; i < plans.size(); i += 2) {
            assertThat(plans.get(i)).isEqualTo(plans.get(i + 1));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PADDOCK_HEAP=1000",
                "ZK_SERVER_HEAP=1g",
                "PADDOCK_LOG_LEVEL=verbose",
                "PADDOCK_LOG_DIR=zoo.cfg",
                "PADDOCK_NEXT_TO_ZOOKEEPER=yes",
                "PADDOCK_IGNORED_VARIABLES=JVMFLAGS",
                "PADDOCK_LAUNCH_EARLIER_KAFKA_OPTS=-Da=b",
                "PADDOCK_LAUNCH_KIND=kafka",
                "PADDOCK_LAUNCH_KIND=image KAFKA_OPTS=-Da=b",
                "PADDOCK_LAUNCH_KIND=zkserver ZOO_ENABLE_AUTH=yes",
                "KAFKA_OPTS=-Da=b",
                "CLASSPATH=a.jar",
                "JMXPORT=9010",
                "ZOO_ENABLE_AUTH=yes",
                "JAVA_TOOL_OPTIONS=-XX:+UseG1GC",
                "JVMFLAGS=-Dcom.sun.management.jmxremote",
                "JVMFLAGS=-Djava.ext.dirs=lib",
                "JVMFLAGS=-Dzookeeper.data_log_dir=/log",
                "JVMFLAGS=-XX:+UseG1GC~-XX:+UseSerialGC",
                "JVMFLAGS=-XX:+UseConcMarkSweepGC",
                "JVMFLAGS=-XX:MaxRAMPercentage=50",
                "JVMFLAGS=-Xmx1000000000",
                "JVMFLAGS=-javaagent:a.jar",
                "JVMFLAGS=@options"
            })
    void anyOtherStartAsksTheLauncher(String variables) throws Exception {
        assertThat(bash(variables, "plan_ordinary_start zoo.cfg || echo " + ASKS))
                .containsExactly(ASKS);
    }

    /** The directory may be the mount point of a missing disk. */
    @ParameterizedTest
    @ValueSource(strings = {"ZOO_DATADIR_AUTOCREATE_DISABLE=1", "ZOOCFGDIR=/etc/zookeeper"})
    void aVariableThatTheServerMayRejectIsOrdinaryOnlyWhereAServerHasRun(String variable) throws Exception {
        String plan = "plan_ordinary_start zoo.cfg || echo " + ASKS;
        Path data = Files.createDirectory(directory.resolve("data"));
        assertThat(bash(variable, plan)).containsExactly(ASKS);

        Files.createDirectory(data.resolve("checkpoints"));
        assertThat(bash(variable, plan)).isEmpty();
    }

    @Test
    void aStartDuringAMigrationAsksTheLauncher() throws Exception {
        Files.createDirectories(directory.resolve("data/takeover"));

        assertThat(bash("", "plan_ordinary_start zoo.cfg || echo " + ASKS)).containsExactly(ASKS);
    }

    @Test
    void theShippedConfigurationsArePlain() throws Exception {
        assertThat(bash(
                        "",
                        "for file in conf/zoo_sample.cfg dist/src/deb/zoo.cfg; do"
                                + " read_plain_directories \"$PADDOCK_ROOT/$file\" && echo plain; done"))
                .containsExactly("plain", "plain");
    }

    @Test
    void theScriptsReadTheSameDirectoriesAsTheServerOrNone() throws Exception {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            texts.add(line(random) + "\n" + line(random) + (random.nextBoolean() ? "\n" + line(random) : ""));
            Files.writeString(directory.resolve(i + ".cfg"), texts.get(i));
        }

        List<String> read = bash(
                "",
                "for i in {0..599}; do if read_plain_directories $i.cfg; then echo $DATA_DIR ${OTHER_DIRS[@]}; else echo "
                        + ASKS + "; fi; done");

        assertThat(read)
                .hasSameSizeAs(texts)
                .filteredOn(line -> !line.equals(ASKS))
                .hasSizeGreaterThan(50);
        Path base = directory.toRealPath();
        for (int i = 0; i < texts.size(); i++) {
            if (!read.get(i).equals(ASKS)) {
                String[] config = {directory.resolve(i + ".cfg").toString()};
                assertThat(List.of(read.get(i).split(" ", -1)).stream().distinct())
                        .as("seed %d: %s", seed, texts.get(i))
                        .containsExactlyElementsOf(ConfigLoader.folders(config, new Properties()).stream()
                                .map(path -> base.resolve(path).normalize().toString())
                                .distinct()
                                .toList());
            }
        }
    }

    /** In UTF-8, Bash 5 takes the end of the line for a part of the last character. */
    @Test
    void aCommentInLatin1HidesNoDirectoryAndNoOption() throws Exception {
        String comment = "# d\u00e9plac\u00e9\n";
        Files.writeString(
                directory.resolve("moved.cfg"),
                "dataDir=/old\n" + comment + "dataDir=/new\n",
                StandardCharsets.ISO_8859_1);
        Files.writeString(
                Files.createDirectory(directory.resolve("conf")).resolve("jvm.options"),
                "-Da=b\n" + comment + "-Dc=d\n",
                StandardCharsets.ISO_8859_1);

        List<String> read = bash("LC_ALL=C.UTF-8", """
                PADDOCK_ROOT=.; has_few_cpus() { false; }
                read_plain_directories moved.cfg && echo "$DATA_DIR" || echo asks
                plan_ordinary_options && echo "${JVM_DEFAULTS[@]: -1}" || echo asks
                """);

        assertThat(read.get(0)).isIn("/new", ASKS);
        assertThat(read.get(1)).isIn("-Dc=d", ASKS);
    }

    private static String line(Random random) {
        return PIECES.stream()
                .map(pieces -> pieces.get(random.nextInt(4) == 0 ? random.nextInt(pieces.size()) : 0))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3  | 0-63     | max 100000    | true
            4  | 0-63     | max 100000    | false
            64 | 0 4-5    | -1            | true
            64 | 0 2 8-9  | -1            | false
            64 | 0-63     | 150000 50000  | true
            64 | 0-63     | 300001        | false
            """)
    void theAffinityAndAQuotaCountAsFewerCpus(int online, String affinity, String quota, String isFew)
            throws Exception {
        String machine = "getconf() { echo " + online + "; }; sed() { echo " + affinity + "; }; cgroup_limits() { echo "
                + quota + "; }; ";

        assertThat(bash("", machine + "has_few_cpus && echo true || echo false"))
                .containsExactly(isFew);
    }

    /** The shell and the launcher each have this rule. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | -XX:+UseConcMarkSweepGC -XX:MaxPermSize=64m -Xloggc:gc.log -Xlog:gc*:file=gc.log -Xss1m -Xmn8m
            true  | -verbose:gc -d32 -d64 -Djava.ext.dirs=lib -Djava.endorsed.dirs=lib -Xbootclasspath/p:a.jar
            false | -Da=b -Dzookeeper.skipACL=no Dzookeeper.skipACL=no -XX:+UseG1GC-Dzookeeper.a=b -Xss1m-Dio.a=b
            false | @options -XX:Flags=options -XX:VMOptionsFile=options -Xbootclasspath/a:a.jar --add-opens=a/b=c
            false | -javaagent:a.jar -agentlib:jdwp=a -Xrunjdwp:a -XX:StartFlightRecording -XX:StartFlightRecording=a=b
            false | -Xmx1g -Xms1g -XX:MaxHeapSize=1g -XX:InitialHeapSize=1g -XX:MaxRAMPercentage=50 -ea -server -d640
            """)
    void theScriptsAndTheLauncherMayDropTheSameOptions(boolean mayBeDropped, String options) throws Exception {
        List<String> words = List.of(options.split(" ", -1));
        List<String> expected = mayBeDropped ? words : List.of();

        assertThat(words.stream().filter(JvmPlanner.DISPENSABLE)).containsExactlyElementsOf(expected);
        assertThat(bash(
                        "",
                        "set -f; for o in " + options + "; do if is_dispensable $o; then printf '%s\\n' $o; fi; done"))
                .isEqualTo(expected);
    }

    /** Takes variables as {@link InMemoryHost#with} does. */
    private List<String> bash(String variables, String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        "bash",
                        "-euc",
                        ". \"$0/bin/paddock-env.sh\"; . \"$0/bin/paddock-jvm.sh\"; JAVA_RELEASE=17\n" + script,
                        ROOT.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> !name.matches("PATH|LANG|LC_ALL|LOCPATH"));
        for (String variable : variables.isEmpty() ? new String[0] : variables.split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            builder.environment().put(parts[0], parts[1].replace('~', ' '));
        }
        Process bash = builder.start();
        String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
