package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaOptionsTest {
    private static final String KEY = "-Dzookeeper.ssl.keyStore.location=/k.p12";
    private static final String REQUIRED = "-Dzookeeper.sessionRequireClientSASLAuth=true";
    private static final String JAAS = "-Djava.security.auth.login.config=";

    private final InMemoryHost host = new InMemoryHost()
            .file("/server.conf", "Server { M required; };\nClient { M required; };")
            .file("/copy.conf", "Server { M required; };\nClient { M required; };")
            .file("/broker.conf", "KafkaServer { M required; };\nKafkaClient{ M required; };\nClient { M required; };")
            .file("/options", REQUIRED);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_OPTS",
                "EXTRA_ARGS",
                "KAFKA_HEAP_OPTS",
                "KAFKA_JVM_PERFORMANCE_OPTS",
                "KAFKA_GC_LOG_OPTS",
                "KAFKA_JMX_OPTS",
                "KAFKA_LOG4J_OPTS"
            })
    void eachVariableCanRequireAuthenticationOfServersContainersAndTools(String name) throws Exception {
        host.with(name + "=" + REQUIRED + "~" + JAAS + "/server.conf");

        assertThat(host.jvmPlan().given()).containsExactly(REQUIRED, JAAS + "/server.conf");
        assertThat(host.jvmPlan().reports())
                .containsExactly(
                        "-Dpaddock.launcher.files=" + name,
                        "-Dpaddock.launcher.fromKafka=-Dzookeeper.sessionRequireClientSASLAuth -Djava.security.auth.login.config");
        assertThat(host.containerPlan().assignments().toString().lines().filter(line -> line.startsWith("JVM_GIVEN=")))
                .singleElement()
                .asString()
                .containsOnlyOnce(REQUIRED);
        assertThat(new Environment(Map.of(name, REQUIRED), host).systemProperties())
                .containsEntry("zookeeper.sessionRequireClientSASLAuth", "true");
        assertThat(host.with("/data/takeover").jvmPlan().given()).contains(REQUIRED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_OPTS=-javaagent:exporter.jar=7071~-Dzookeeper.sasl.client=false",
                "KAFKA_OPTS=" + JAAS + "/broker.conf",
                "KAFKA_HEAP_OPTS=-Xms6g~-Xmx6g EXTRA_ARGS=-name~kafkaServer~-loggc",
                "KAFKA_JMX_OPTS=-Dcom.sun.management.jmxremote.port=9999~-Dcom.sun.management.jmxremote.ssl=true JMX_PORT=9999",
                "KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=broker.yaml"
            })
    void theVariablesOfABrokerAreOnlyNamed(String variables) throws Exception {
        JvmPlan without = host.with("SERVER_JVMFLAGS=" + JAAS + "/server.conf").jvmPlan();

        JvmPlan plan = host.with(variables).jvmPlan();

        assertThat(plan).usingRecursiveComparison().ignoringFields("reports").isEqualTo(without);
        assertThat(plan.reports()).anyMatch(report -> report.startsWith("-Dpaddock.launcher.unused=-"));
    }

    @ParameterizedTest
    @CsvSource({
        "JMXLOCALONLY=true, host=192.0.2.1",
        "SERVER_JVMFLAGS=-Dcom.sun.management.jmxremote.host=127.0.0.1, host=0.0.0.0",
        "JMXSSL=true, ssl=no",
        "JMXAUTH=true, authenticate="
    })
    void kafkasVariablesLiftNoRestrictionOfJmx(String restriction, String property) throws Exception {
        JvmPlan without = host.with("JMXPORT=9010 " + restriction).jvmPlan();

        host.with("KAFKA_JMX_OPTS=-Dcom.sun.management.jmxremote." + property);

        assertThat(host.jvmPlan().given()).isEqualTo(without.given());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"Server\" { M required; }; | true",
                "Server /* for brokers */ { M required; }; | true",
                "KafkaServer { M required url=\"http://a\"; }; Server { M required; }; | true",
                "/* Server { M required; }; */ // Server { | false",
                "\"KafkaServer\" { M required password=\"a\\\"b{c\"; }; | false"
            })
    void theSectionsOfAJaasFileCountAsJavaReadsThem(String text, boolean isForServer) throws Exception {
        host.file("/jaas.conf", "Client { M required; };\n" + text).with("KAFKA_OPTS=" + JAAS + "/jaas.conf");

        assertThat(host.jvmPlan().given().contains(JAAS + "/jaas.conf")).isEqualTo(isForServer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/broker.conf", "/unreadable.conf"})
    void theServersOwnSizeLimitAndStoresOverrideThoseOfABroker(String jaas) throws Exception {
        host.with("KAFKA_OPTS=" + JAAS + jaas + "~-Djute.maxbuffer=1~-Djavax.net.ssl.trustStore=broker.jks");
        host.with("SERVER_JVMFLAGS=-Djute.maxbuffer=2~-Djavax.net.ssl.trustStore=own.jks");
        host.with("JVMFLAGS=" + JAAS + "/server.conf");

        assertThat(host.jvmPlan().given())
                .endsWith("-Djute.maxbuffer=2", "-Djavax.net.ssl.trustStore=own.jks", JAAS + "/server.conf")
                .doesNotContain(JAAS + jaas);
        assertThat(host.with("EXTRA_ARGS=" + REQUIRED).jvmPlan().given()).contains(REQUIRED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper.skipACL=yes",
                "zookeeper.skip_acl=yes",
                "zookeeper.DigestAuthenticationProvider.superDigest=super:hunter2",
                "zookeeper.SASLAuthenticationProvider.superPassword=hunter2",
                "zookeeper.X509AuthenticationProvider.superUser=CN=kafka",
                "zookeeper.superUser=kafka",
                "zookeeper.SUPERUSER.1=kafka",
                "zookeeper.letAnySaslUserDoX=kafka",
                "zookeeper.allowSaslFailedClients=TRUE",
                "zookeeper.ssl.clientAuth=want",
                "zookeeper.ssl.quorum.hostnameVerification=false",
                "zookeeper.reconfigEnabled=true",
                "zookeeper.admin.enableServer=true",
                "zookeeper.admin.serverAddress=10.0.0.1",
                "zookeeper.clientPort=2181",
                "zookeeper.4lw.commands.whitelist=*",
                "paddock.operators=sasl:kafka",
                "zookeeper.paddock.httpApi=true"
            })
    void onlyKafkasScriptAndTheImageRemoveAProtectionOrAddASuperUser(String property) throws Exception {
        String option = "-D" + property;
        for (String name : KafkaVariables.NAMES) {
            JvmPlan plan = new InMemoryHost().with(name + "=" + option).jvmPlan();

            assertThat(plan.given()).isEmpty();
            assertThat(plan.reports()).containsExactly("-Dpaddock.launcher.unused=" + option.split("=", 2)[0]);
            assertThat(new Environment(Map.of(name, option), host).systemProperties())
                    .isEmpty();
        }
        host.with("KAFKA_OPTS=" + option);
        assertThat(host.with("PADDOCK_LAUNCH_KIND=zkserver").jvmPlan().given()).isEmpty();
        assertThat(host.with("PADDOCK_LAUNCH_KIND=kafka").jvmPlan().given()).contains(option);
        assertThat(host.with("PADDOCK_LAUNCH_KIND=image").jvmPlan().given()).contains(option);
    }

    /** Z stands for {@code -Dzookeeper.}. The server's settings are in its file, and then in each of its variables. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maxCnxns=1 | ZmaxCnxns=2 ZenforceQuota=true | ZenforceQuota=true
            maxcnxns=1 | ZmaxCnxns=2 | ''
            ssl.keyStore.location=own.pem | Zssl.keyStore.location=k.jks Zssl.keyStore.type=JKS Zssl.keyStore.password=k Zssl.trustStore.location=t.jks Zssl.protocol=TLSv1.2 | ''
            ssl.trustStore.location=own.pem | Zssl.trustStore.location=t.jks Zssl.trustStore.password=k | ''
            ssl.keyStore.location=own.pem | Zclient.secure=true Zssl.trustStore.location=t.jks | ''
            ssl.keyStore.location=own.jks | Zssl.keyStore.password=k Zssl.trustStore.location=t.jks | Zssl.keyStore.password=k Zssl.trustStore.location=t.jks
            ssl.keyStore.location=own.jks | Zssl.keyStore.location=own.jks Zssl.keyStore.password=k | Zssl.keyStore.password=k
            secureClientPort=2281 | Zssl.keyStore.location=k.jks Zssl.clientAuth=need | Zssl.keyStore.location=k.jks Zssl.clientAuth=need
            maxCnxns=1 | Z4lw.commands.whitelist=ruok,mntr ZskipACL=no | Z4lw.commands.whitelist=ruok,mntr ZskipACL=no
            """)
    void kafkasVariablesOnlyFillWhatTheServerLacks(String setting, String options, String filled) throws Exception {
        String kafkas = "KAFKA_OPTS=" + options.replace("Z", "-Dzookeeper.").replace(' ', '~');
        String expected = filled.replace("Z", "-Dzookeeper.");

        assertThat(String.join(" ", host.with(kafkas).jvmPlan(setting).given())).isEqualTo(expected);
        for (String variable : List.of("SERVER_JVMFLAGS", "JVMFLAGS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")) {
            String own = "-Dzookeeper." + setting;
            JvmPlan plan =
                    new InMemoryHost().with(kafkas + " " + variable + "=" + own).jvmPlan();

            assertThat(String.join(" ", plan.given()).replace(own, "").strip())
                    .as(variable)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/clients.conf", "/server.conf", "/unreadable.conf"})
    void theServersOwnJaasFileWins(String jaas) throws Exception {
        host.file("/clients.conf", "ZkClient { M required; };\nRegistryClient { M required; };")
                .file("/own.conf", "Server { Own required; };")
                .with("KAFKA_OPTS=" + JAAS + jaas + "~" + REQUIRED + " SERVER_JVMFLAGS=" + JAAS + "/own.conf");

        assertThat(host.jvmPlan().given()).containsExactly(REQUIRED, JAAS + "/own.conf");
    }

    @Test
    void aJaasFileCountsIfItHasTheSectionThatTheServerNames() throws Exception {
        host.file("/zk.conf", "Zk { M required; };").with("KAFKA_OPTS=" + JAAS + "/zk.conf");

        assertThat(host.jvmPlan("").given()).isEmpty();
        assertThat(host.jvmPlan("sasl.serverconfig=Zk").given()).containsExactly(JAAS + "/zk.conf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol=TLSv1.3", "ciphersuites=TLS_AES_256_GCM_SHA384"})
    void aChoiceAmongTheDefaultsForTlsIsTaken(String choice) throws Exception {
        String option = "-Dzookeeper.ssl." + choice;

        assertThat(host.with("KAFKA_OPTS=" + KEY + "~" + option).jvmPlan().given())
                .contains(option);
    }

    @ParameterizedTest
    @ValueSource(strings = {JAAS + "client.conf", "@/missing", "@/limits", "\"-Dzookeeper.skipACL=yes\""})
    void anUnusableOptionThatRequiresNoAuthenticationIsOnlyNamed(String option) throws Exception {
        JvmPlan plan = host.file("/limits", "-Djute.maxbuffer=4096")
                .with("KAFKA_OPTS=" + option)
                .jvmPlan();

        assertThat(plan.given()).isEmpty();
        assertThat(plan.reports()).containsExactly("-Dpaddock.launcher.unused=" + option.split("=", 2)[0]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Djute.maxbuffer=4096",
                "-Djavax.net.ssl.trustStore=ca.jks",
                "-Djava.security.krb5.conf=k",
                "-Djdk.tls.ephemeralDHKeySize=1024",
                "-Dcom.sun.management.jmxremote.authenticate=true"
            })
    void otherRestrictionsOverrideTheDefaults(String option) throws Exception {
        assertThat(host.with("JMXPORT=9010 KAFKA_OPTS=" + option).jvmPlan().given())
                .endsWith(option);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                REQUIRED
                        + " JVMFLAGS=-Dzookeeper.sessionRequireClientSASLAuth=false | KAFKA_OPTS and JVMFLAGS set -Dzookeeper.session",
                REQUIRED + "~" + JAAS + "client.conf | KAFKA_OPTS names the JAAS file client.conf",
                "-Dzookeeper.sessionRequireClientSASLAuth=false PADDOCK_LAUNCH_EARLIER_KAFKA_OPTS=" + REQUIRED
                        + " | an environment file such as java.env changes",
                "-Djava.security.properties=/p | KAFKA_OPTS has -Djava.security.properties, which may weaken",
                KEY + "~-Djdk.tls.ephemeralDHKeySize=1024 | KAFKA_OPTS has -Djdk.tls.ephemeralDHKeySize,",
                KEY + "~-Dzookeeper.ssl.enabledProtocols=TLSv1,TLSv1.2 | KAFKA_OPTS has -Dzookeeper.ssl.enabledP",
                KEY + "~-Dzookeeper.ssl.ciphersuites=TLS_RSA_WITH_NULL_SHA256 | KAFKA_OPTS has -Dzookeeper.ssl.ciph",
                "@/options | KAFKA_OPTS names the file of options @/options",
                "-Xmx1g" + REQUIRED + " | KAFKA_OPTS has a property that Java would not read",
                "Dzookeeper.skipACL=no PADDOCK_LAUNCH_KIND=kafka | KAFKA_OPTS has a property that Java would not read",
                "-Da=b~\"" + REQUIRED + "\" | KAFKA_OPTS has a property that Java would not read"
            })
    void aRestrictionThatWouldNotHoldStopsTheStart(String variables, String message) {
        host.with("KAFKA_OPTS=" + variables);

        assertThatThrownBy(host::jvmPlan).isInstanceOf(ConfigException.class).hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_HEAP_OPTS=-Xmx300M KAFKA_OPTS=-javaagent:a.jar=7071~@/options | -Xmx300M J=true J.authenticate=false J.ssl=false -javaagent:a.jar=7071 @/options
            JMX_PORT=9999 | J=true J.authenticate=false J.ssl=false J.port=9999 J.rmi.port=9999
            JMX_PORT=9999 KAFKA_JMX_OPTS=J.rmi.port=9998 | J.rmi.port=9998 J.port=9999
            JMX_PORT=tcp://10.0.0.1:9999 KAFKA_JMX_OPTS=J | J
            KAFKA_JMX_OPTS=J KAFKA_OPTS=-Da=1 EXTRA_ARGS=-name~zk~-loggc~-Da=2 | J -Da=1 -Da=2
            KAFKA_JMX_OPTS=J PADDOCK_LAUNCH_GC_LOG=/logs/gc.log | -Xlog:gc*:file=/logs/gc.log:time,tags:filecount=10,filesize=100M J
            KAFKA_JMX_OPTS=J KAFKA_DEBUG=y JAVA_DEBUG_PORT=5006 | J -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=5006
            KAFKA_JMX_OPTS=J KAFKA_OPTS=-Da=1 PADDOCK_LAUNCH_EARLIER_KAFKA_OPTS=-Xms8g~-Dzookeeper.maxCnxns=3 | J -Dzookeeper.maxCnxns=3 -Da=1
            """)
    void kafkasScriptPassesAllOptionsInKafkasOrder(String variables, String options) throws Exception {
        String jmx = "-Dcom.sun.management.jmxremote";

        JvmPlan plan = host.with("PADDOCK_LAUNCH_KIND=kafka " + variables.replace("=J", "=" + jmx))
                .jvmPlan();

        assertThat(String.join(" ", plan.given())).isEqualTo(options.replace("J", jmx));
    }

    @Test
    void anIgnoredVariableOfAnotherProgramDoesNotStopTheStart() throws Exception {
        host.with("KAFKA_OPTS=" + JAAS + "client.conf PADDOCK_IGNORED_VARIABLES=KAFKA_OPTS");

        assertThat(host.jvmPlan().given()).isEmpty();
    }

    @Test
    void optionsThatWereCopiedToTheServersVariableDoNotConflict() throws Exception {
        host.with("KAFKA_OPTS=@/options~" + JAAS + "/server.conf SERVER_JVMFLAGS=@/options~" + JAAS + "/copy.conf");

        assertThat(host.jvmPlan().given()).endsWith("@/options", JAAS + "/copy.conf");
    }

    @Test
    void aContainersOwnVariableOverridesAllButAProtection() throws Exception {
        host.with("KAFKA_OPTS=-Djute.maxbuffer=4096~" + REQUIRED + " JVMFLAGS=-Djute.maxbuffer=8192");
        String plan = host.containerPlan().assignments().toString();
        host.with("JVMFLAGS=-Dzookeeper.sessionRequireClientSASLAuth=false");

        assertThat(plan).contains("unset 'KAFKA_OPTS'");
        assertThatThrownBy(host::containerPlan).hasMessageStartingWith("KAFKA_OPTS and JVMFLAGS set");
    }
}
