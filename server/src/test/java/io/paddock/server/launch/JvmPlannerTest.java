package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.process.SkippedOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class JvmPlannerTest {
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";
    private static final String UNSAFE_ACCESS = "--sun-misc-unsafe-memory-access=allow";

    private final InMemoryHost host = new InMemoryHost();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PADDOCK_HEAP=256m JVMFLAGS=-Xms1500m~-Xmx1500m~-XX:+AlwaysPreTouch | 256m
            PADDOCK_HEAP=4g JVMFLAGS=-Xmx512m~-Xmn400m | 4g
            JVMFLAGS=-XX:MaxHeapSize=8g~-XX:InitialHeapSize=8g~-XX:NewSize=2g | 1g
            JVMFLAGS=-XX:MaxRAMPercentage=75~-XX:+UseLargePages | 1g
            JVMFLAGS=-Xmx300m | 300m
            ZK_SERVER_HEAP=8000 | 1g
            JMXPORT=9010 JMXDISABLE=true JVMFLAGS=-javaagent:a.jar=7000 | 1g
            JVMFLAGS=-Xloggc:gc.log~-Xlog:gc*:file=gc.log:time~-XX:HeapDumpPath=d~-XX:StartFlightRecording=filename=f | 1g
            """)
    void aMigrationTakesNoneOfZooKeepersResources(String variables, String heap) throws Exception {
        JvmPlan plan = host.with("/data/takeover SERVER_JVMFLAGS=-Dkept=yes " + variables)
                .jvmPlan();

        assertThat(plan.defaults())
                .containsExactly("-Xmx" + heap, "-Xms64m", "-XX:+UseParallelGC", NATIVE_ACCESS, UNSAFE_ACCESS);
        assertThat(plan.given()).containsExactly("-Dkept=yes");
    }

    @Test
    void aMigrationAlsoOverridesTheOptionsThatJavaFindsByItself() throws Exception {
        JvmPlan plan = host.with("PADDOCK_NEXT_TO_ZOOKEEPER=yes _JAVA_OPTIONS=-Xms8g~-Dkept=yes JVMFLAGS=@options")
                .jvmPlan();

        assertThat(plan.variables()).containsEntry("_JAVA_OPTIONS", "-Dkept=yes");
        assertThat(plan.given()).containsExactly("@options", "-Xmx1g", "-Xms64m", "-XX:-AlwaysPreTouch");
        assertThat(plan.reports()).containsExactly("-Dpaddock.launcher.withheld=-Xms8g");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@options", "-XX:VMOptionsFile=/data/options"})
    void aMigrationTakesNoResourcesThatAFileOfOptionsNames(String option) throws Exception {
        host.file("/data/options", "# ZooKeeper's\n-Xlog:gc:gc.log -javaagent:a.jar=7000\n-Dkept=yes # note\n-Xmn4g\n");

        JvmPlan plan = host.with("/data/takeover JVMFLAGS=" + option).jvmPlan();

        assertThat(plan.given()).containsExactly("-Dkept=yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Dzookeeper.ssl.keyStore.password=x", "-Da=\"b c\""})
    void secretsAndQuotesStayInTheirFileOfOptions(String option) throws Exception {
        host.file("/data/options", "-Xmx4g " + option);

        JvmPlan plan = host.with("/data/takeover JVMFLAGS=@options").jvmPlan();

        assertThat(plan.given()).containsExactly("@options", "-Xmx1g", "-Xms64m", "-XX:-AlwaysPreTouch");
    }

    @Test
    void theDefaultsFitTheHeapAndTheCollectorInAnArgumentFile() throws Exception {
        host.file("/data/options", "-Xms2g -XX:+UseG1GC");

        JvmPlan plan = host.with("JVMFLAGS=@options").jvmPlan();

        assertThat(plan.defaults()).startsWith("-Xmx2g").doesNotContain("-XX:+UseParallelGC");
        assertThat(plan.given()).containsExactly("@options");
    }

    @Test
    void aStartLeavesOutOnlyTheOptionsThatJavaCannotSkip() throws Exception {
        JvmPlan plan = host.with("JVMFLAGS=-Xms2g~-XX:+UseConcMarkSweepGC~-Xloggc:gc.log~-Xincgc")
                .jvmPlan();

        assertThat(plan.defaults()).startsWith("-Xmx2g").endsWith(SkippedOptions.FLAG);
        assertThat(plan.given()).containsExactly("-Xms2g", "-XX:+UseConcMarkSweepGC", "-Xloggc:gc.log");
        assertThat(plan.reports()).containsExactly("-Dpaddock.launcher.ignored=-Xincgc");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | -Da=b -Xmx1g -Xmn8m -Xss1m -Xlog:gc*:file=gc.log -verbose:gc -server -ea -d64 -XX:MaxPermSize=64m
            true  | -javaagent:a.jar -agentlib:jdwp=a --add-opens=a/b=c --add-opens a/b=c -XX:StartFlightRecording:name=a
            true  | -XshowSettings:vm -Xnoagent
            false | -XMx1g -xmx1g -Xmz1g -Xm1g --Xmx1g -XXMaxHeapSize=1g -javagent:a.jar --add-open=a/b=c
            false | -dzookeeper.skipACL=no -XX:+UseG1GC-Dzookeeper.a=b -XX:PermSize=1m-Dzookeeper.a=b
            """)
    void javaSkipsUnknownOptionsOnlyIfTheServerCanNameThem(boolean skips, String words) throws Exception {
        for (String word : words.split(" ", -1)) {
            for (String place : List.of("JVMFLAGS=" + word, "JAVA_TOOL_OPTIONS=" + word, "JVMFLAGS=@options")) {
                InMemoryHost machine = new InMemoryHost().with("SERVER_JVMFLAGS=-XX:+UseParNewGC " + place);
                machine.file("/data/options", word);
                // The planner leaves options out only of the command line.
                boolean isHidden = word.equals("-d64") && !place.equals("JVMFLAGS=-d64");

                assertThat(machine.jvmPlan().defaults().contains(SkippedOptions.FLAG))
                        .as("%s with %s", word, place)
                        .isEqualTo(skips && !isHidden);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3, '', true",
        "4, '', false",
        "8, -XX:ActiveProcessorCount=2, true",
        "2, -XX:ActiveProcessorCount=4, false"
    })
    void fewCpusGetTheirOwnOptions(int cpus, String option, boolean isSmall) throws Exception {
        JvmPlan plan = host.withCpus(cpus).with("JVMFLAGS=" + option).jvmPlan();

        assertThat(plan.defaults())
                .filteredOn(given -> !given.equals(SkippedOptions.FLAG))
                .endsWith(isSmall ? "-XX:MaxInlineLevel=5" : "-XX:+UseParallelGC", NATIVE_ACCESS, UNSAFE_ACCESS);
    }

    @ParameterizedTest
    @CsvSource({
        "JVMFLAGS=, -Xmx1g -Xms64m",
        "PADDOCK_HEAP=48m, -Xmx48m -Xms48m",
        "ZK_SERVER_HEAP=4000, -Xmx4000m -Xms64m",
        "JVMFLAGS=-Xmx32m, -Xmx1g -Xms32m",
        "JVMFLAGS=-Xmn200m, -Xmx1g",
        "JVMFLAGS=-Xms512m, -Xmx1g"
    })
    void theHeapBeginsSmallUnlessTheOperatorSizesIt(String variable, String options) throws Exception {
        assertThat(host.with(variable).jvmPlan().defaults())
                .filteredOn(option -> option.startsWith("-Xm"))
                .containsExactly(options.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({"JVMFLAGS=-XX:+AlwaysTenure", "JAVA_TOOL_OPTIONS=-XX:MaxTenuringThreshold=0"})
    void theOperatorsTenuringReplacesTheDefault(String variable) throws Exception {
        host.file("/paddock/conf/jvm.options", "-XX:InitialTenuringThreshold=1");

        assertThat(host.with(variable).jvmPlan().defaults())
                .containsExactly("-Xmx1g", "-Xms64m", NATIVE_ACCESS, UNSAFE_ACCESS, SkippedOptions.FLAG);
    }

    @ParameterizedTest
    @CsvSource({"jvm.options, 8", "jvm-small.options, 2"})
    void onlyLinuxGetsTheShippedOptionForHugePages(String name, int cpus) throws Exception {
        String hugePages = "-XX:+UseTransparentHugePages";
        host.withCpus(cpus).file("/paddock/conf/" + name, Files.readString(Path.of("../conf", name)));

        List<String> onLinux = host.jvmPlan().defaults();
        List<String> elsewhere = host.withoutLinux().jvmPlan().defaults();

        assertThat(onLinux).contains(hugePages);
        assertThat(elsewhere)
                .isEqualTo(onLinux.stream()
                        .filter(option -> !option.equals(hugePages))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "JMXPORT=9010, -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1 -Djava.security.properties=/paddock/conf/name-cache.security",
        "JAVA_TOOL_OPTIONS=-javaagent:a.jar~-Dsun.net.inetaddr.ttl=9~-Djava.security.properties=own, -Dsun.net.inetaddr.negative.ttl=1",
        "JVMFLAGS=-Dkept=yes, ''"
    })
    void jmxAndAgentsStartWithShortCacheTimesUnlessTheOperatorSetsThem(String variable, String options)
            throws Exception {
        List<String> properties = host.with(variable).jvmPlan().defaults().stream()
                .filter(option -> option.startsWith("-D"))
                .toList();

        assertThat(String.join(" ", properties)).isEqualTo(options);
    }

    @Test
    void aServerHasZooKeepersNameOnlyAfterTheMigration() throws Exception {
        String alone = host.jvmPlan().assignments().toString();
        String migrating = host.with("/data/takeover").jvmPlan().assignments().toString();

        assertThat(alone)
                .contains(
                        "MAIN_CLASS='io.paddock.server.QuorumPeerMain'",
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain");
        assertThat(migrating).doesNotContainIgnoringCase("QuorumPeerMain");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SERVER_JVMFLAGS=-javaagent:a.jar", "JAVA_TOOL_OPTIONS=-javaagent:a.jar", "JVMFLAGS=@options"})
    void anAgentRequestsTheBeans(String variable) throws Exception {
        host.file("/data/options", "-javaagent:a.jar");

        assertThat(host.with(variable).jvmPlan().reports()).contains("-Dpaddock.launcher.agent=true");
    }

    @Test
    void theClassPathGetsAllJarsButThoseThatPaddockReplaces() throws Exception {
        host.with("/zk/zookeeper-3.8.4.jar /zk/slf4j-api-1.7.jar /zk/zookeeper-login.jar /zk/README");

        JvmPlan plan = host.with("CLASSPATH=:/conf:/zk/*:bc-fips.jar").jvmPlan();

        assertThat(plan.classPath()).isEqualTo(":/conf:/zk/zookeeper-login.jar:bc-fips.jar");
        assertThat(plan.reports())
                .containsExactly("-Dpaddock.launcher.replacedJars=slf4j-api-1.7.jar zookeeper-3.8.4.jar");
    }

    @Test
    void jmxLocalOnlyAlsoRestrictsThePortForJmx() throws Exception {
        assertThat(host.with("JMXPORT=9010 JMXLOCALONLY=true").jvmPlan().given())
                .contains("-Dcom.sun.management.jmxremote.host=127.0.0.1");
    }

    @ParameterizedTest
    @CsvSource({
        "JVMFLAGS=-Xmx2g~-Dkept=yes, true",
        "JMXPORT=9010, false",
        "JAVA_TOOL_OPTIONS=-Xshare:off, false",
        "JVMFLAGS=@options, false",
        "JVMFLAGS=-javaagent:a.jar, false"
    })
    void theAotCacheIsUsedWhereJavaAcceptsIt(String variable, boolean isUsed) throws Exception {
        host.file("/data/options", "-XX:SharedArchiveFile=own.jsa");

        assertThat(host.with(variable).jvmPlan().takesAotCache()).isEqualTo(isUsed);
    }
}
