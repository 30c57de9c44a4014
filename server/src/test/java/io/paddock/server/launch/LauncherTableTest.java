package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class LauncherTableTest {
    private static final Path PAGE = Path.of("..", "docs/zookeeper/scripts.md");
    private static final String HEAD = "| variable | read by | works with | with other launchers | remark |\n";
    private static final String CONFIG = "/etc/paddock/zoo.cfg";
    private static final String REQUIRED = "-Dzookeeper.sessionRequireClientSASLAuth=true";
    private static final String JAAS = "-Djava.security.auth.login.config=";

    private static final Map<LauncherKind, String> LAUNCHERS = Map.of(
            LauncherKind.PADDOCK, "`paddock`",
            LauncherKind.ZKSERVER, "`zkServer.sh`",
            LauncherKind.KAFKA, "Kafka's script",
            LauncherKind.IMAGE, "the image");

    private static InMemoryHost host(String lines, String variables) {
        return new InMemoryHost()
                .file(CONFIG, "dataDir=/var/lib/paddock\nclientPort=2181\n" + lines.replace(' ', '\n'))
                .file("/zk/zoo.cfg", "dataDir=/var/lib/zookeeper\nclientPort=2181")
                .file("/server.conf", "Server { M required; };")
                .file("/tomcat.conf", "KafkaServer { M required; };")
                .file("/secret", "yes")
                .with(variables);
    }

    /** Each variable gets a value that the configuration does not have. */
    @ParameterizedTest
    @EnumSource(LauncherKind.class)
    void eachVariableThatDoesNotWorkIsNamed(LauncherKind kind) throws Exception {
        List<String> names = new ArrayList<>();
        for (LauncherTable.Row row : LauncherTable.rows()) {
            if (!row.worksWith().contains(kind) && row.otherwise() != LauncherTable.Rule.SETTINGS) {
                names.addAll(row.names());
            }
        }
        ImageVariables.table()
                .lines()
                .filter(line -> line.startsWith("ZOO") && (kind != LauncherKind.IMAGE || line.endsWith(" -")))
                .map(line -> line.split(" ", -1)[0])
                .filter(name -> !List.of("ZOOKEEPER_HOME", "ZOOKEEPER_PREFIX").contains(name))
                .filter(name -> LauncherTable.rows().stream()
                        .noneMatch(row -> row.names().contains(name)))
                .forEach(names::add);

        for (String name : names) {
            String value = name.matches("ZOOCFG") ? "/zk/zoo.cfg" : sampleFor(name);
            String output = outputOfStart(host("", "PADDOCK_LAUNCH_KIND=" + kind.word() + " " + name + "=" + value));

            assertThat(output).as(name).contains(name.matches("KAFKA_.*_?OPTS|EXTRA_ARGS") ? value : name);
        }
    }

    private static String sampleFor(String name) {
        if (name.matches(".*(CONF|CFG).*")) {
            return "/zk";
        }
        return name.matches(".*(OPTS|ARGS)") ? "-Xss1m" : "1";
    }

    private static String outputOfStart(InMemoryHost host) throws InvalidVariableException {
        try {
            return host.review(CONFIG) + " " + host.jvmPlan().reports();
        } catch (ConfigException rejected) {
            return rejected.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ZOO_ENABLE_AUTH=yes | ZOO_ENABLE_AUTH works only in the image",
                "ZOO_ENABLE_AUTH_FILE=/secret | ZOO_ENABLE_AUTH works only in the image",
                "ZOO_ENABLE_AUTH_FILE=/absent | ZOO_ENABLE_AUTH_FILE is /absent, but",
                "ZOO_CFG_EXTRA=enforce.auth.enabled=true | ZOO_CFG_EXTRA works only in the image",
                "ZOO_CFG_DigestAuthenticationProvider_enabled=false | ZOO_CFG_DigestAuthenticationProvider_enabled works",
                "ZOO_TLS_CLIENT_ENABLE=yes | ZOO_TLS_CLIENT_ENABLE works only in the image",
                "ZOOKEEPER_CLIENT_PORT_ADDRESS=127.0.0.1 | ZOOKEEPER_CLIENT_PORT_ADDRESS works only in the image",
                "ALLOW_ANONYMOUS_LOGIN=no | ALLOW_ANONYMOUS_LOGIN works only in the image",
                "ZOOKEEPER_SERVERS=a:2888:3888;b:2888:3888 | ZOOKEEPER_SERVERS works only in the image",
                "ZOO_DATA_DIR=/data | ZOO_DATA_DIR works only in the image",
                "ZOO_DATA_LOG_DIR=/log /log/version-2/log.1 /var/lib/paddock/checkpoints/1 | ZOO_DATA_LOG_DIR works only",
                "JAVA_OPTS=-Dpaddock.accessRules=/rules | JAVA_OPTS has -Dpaddock.accessRules",
                "JAVA_OPTS=-Dpaddock.accessRulesFile=/rules | JAVA_OPTS has -Dpaddock.accessRulesFile",
                "ZOO_CFG_paddock_accessRules=/rules | ZOO_CFG_paddock_accessRules works only",
                "PADDOCK_ACCESS_RULES=/rules | PADDOCK_ACCESS_RULES is not understood",
                "PADDOCK_LAUNCH_REPLACED=-Dzookeeper.dataLogDir=/log | /etc/default/zookeeper replaces a variable",
                "JVMFLAGS_FILE=/secret | JVMFLAGS_FILE works only in the image",
                "ZOOKEEPER_CONF=/zk | ZOOKEEPER_CONF leads to /zk/zoo.cfg",
                "ZOOCFGDIR=/zk | ZOOCFGDIR leads to /zk/zoo.cfg",
                "ZOO_DATADIR_AUTOCREATE_DISABLE=1 | ZOO_DATADIR_AUTOCREATE_DISABLE is set",
                "JAVA_OPTS=" + REQUIRED + " | JAVA_OPTS has -Dzookeeper.sessionRequire",
                "PADDOCK_LAUNCH_EARLIER_JAVA_OPTS=" + REQUIRED + " | JAVA_OPTS has -Dzookeeper.sessionRequire",
                "JAVA_OPTS=" + JAAS + "/server.conf | JAVA_OPTS has -Djava.security.auth.login.config",
                "ZOOMAIN=" + REQUIRED + "~Main | ZOOMAIN has -Dzookeeper.sessionRequire"
            })
    void aLostRestrictionOrDirectoryStopsTheStartUnlessItIsIgnored(String variables, String message) throws Exception {
        InMemoryHost host = host("", variables);
        String name = variables.replaceFirst("=.*", "").replace("PADDOCK_LAUNCH_EARLIER_", "");

        assertThatThrownBy(() -> host.review(CONFIG))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(message);
        assertThat(host.with("PADDOCK_IGNORED_VARIABLES=" + name).review(CONFIG))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | ZOO_PORT=tcp://10.0.0.1:2181 ZOOKEEPER_CLIENT_PORT=tcp://10.0.0.1:2181 JMX_PORT=tcp://10.0.0.1:9",
                "'' | ZOOKEEPER_SERVICE_HOST=10.0.0.1 ZOOKEEPER_HOME=/opt/zk ZOOKEEPER_HOSTS=a:2181 ZOOKEEPER_CLIENT_PORT=2181",
                "'' | ZOO_LOG4J_PROP=INFO,ROLLINGFILE ZOOMAIN=org.apache.zookeeper.server.quorum.QuorumPeerMain",
                "'' | ZOOCFGDIR=/etc/paddock ZOO_DATA_DIR=/var/lib/paddock/",
                "'' | ZOO_DATADIR_AUTOCREATE_DISABLE=1 /var/lib/paddock/version-2/log.1",
                "'' | JAVA_OPTS=" + REQUIRED + " SERVER_JVMFLAGS=" + REQUIRED,
                "sessionRequireClientSASLAuth=true | ZOO_ENABLE_AUTH=yes ALLOW_ANONYMOUS_LOGIN=no"
            })
    void variablesThatLoseNothingAreNotMentioned(String lines, String variables) throws Exception {
        assertThat(host(lines, variables).review(CONFIG)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ZOOKEEPER_SERVERS=a:2181,b:2181 | ZOOKEEPER_SERVERS",
                "ZOOKEEPER_SSL_TRUSTSTORE_LOCATION=/client.jks | ZOOKEEPER_SSL_TRUSTSTORE_LOCATION",
                "JAVA_OPTS=-Xmx8g~" + JAAS + "/tomcat.conf~-Djavax.net.ssl.trustStore=t.jks | JAVA_OPTS",
                "ZOO_DATA_DIR=/data /var/lib/paddock/checkpoints/1 | ZOO_DATA_DIR",
                "ZOO_CLIENT_PASSWORD_FILE=/absent | ZOO_CLIENT_PASSWORD_FILE",
                "JVMFLAGS=-Dlogback.configurationFile=own.xml | -Dlogback.configurationFile"
            })
    void theVariablesOfOtherProgramsOnlyCauseAWarning(String variables, String name) throws Exception {
        assertThat(host("", variables).review(CONFIG)).containsExactly("-Dpaddock.launcher.ineffective=" + name);
    }

    @Test
    void aLinkToZooKeepersConfigurationSatisfiesItsVariables() throws Exception {
        InMemoryHost host = host("", "ZOOCFGDIR=/zk ZOOCFG=/zk/zoo.cfg");
        host.file(CONFIG, host.read(Path.of("/zk/zoo.cfg")).orElseThrow());

        assertThat(host.review(CONFIG)).isEmpty();
    }

    @Test
    void theImageReviewsTheVariablesOfOtherLaunchersToo() {
        assertThatThrownBy(new InMemoryHost().with("JAVA_OPTS=" + REQUIRED)::containerPlan)
                .hasMessageStartingWith("JAVA_OPTS has -Dzookeeper.sessionRequire");
    }

    @Test
    void theManualHasTheTable() throws Exception {
        StringBuilder table = new StringBuilder(HEAD + "|---|---|---|---|---|\n");
        for (LauncherTable.Row row : LauncherTable.rows()) {
            String names = row.names().stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
            table.append(String.join(
                            " | ", "| " + names, row.readers(), launchers(row), effect(row.otherwise()), row.remark())
                    .replaceAll(" +", " ")
                    .stripTrailing()
                    .concat(" |\n"));
        }
        String page = Files.readString(PAGE);
        int start = page.indexOf(HEAD);
        String expected = page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 1);
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).hasContent(expected);
    }

    private static String launchers(LauncherTable.Row row) {
        if (row.worksWith().size() == LAUNCHERS.size()) {
            return "all";
        }
        return row.worksWith().isEmpty()
                ? "none"
                : row.worksWith().stream().map(LAUNCHERS::get).collect(Collectors.joining(", "));
    }

    private static String effect(LauncherTable.Rule rule) {
        return switch (rule) {
            case NONE -> "";
            case NOTE -> "a line in the log";
            case NAME -> "a warning";
            case LEVEL -> "a warning, unless the level is `INFO`";
            case OPTIONS -> "a warning; no start if an option restricts access or locates data";
            case KAFKA -> "[settings and security properties work](#kafkas-variables); a warning names the rest";
            case CONFIG -> "no start if the server would use a default configuration with other data";
            case DIRECTORY -> "no start if the server would use another directory";
            case SETTINGS ->
                "a warning if the configuration differs; no start if the variable restricts access or names peers";
            case FAIL -> "no start";
        };
    }
}
