package io.paddock.server.launch;

import io.paddock.server.config.AccessWidening;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.SettingTable;
import io.paddock.server.process.JavaCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * Chooses the options for a server from the variables that Kafka's {@code zookeeper-server-start.sh} passes to Java.
 *
 * <p>A unit often turns authentication on there, but a login shell may export the same variables for a broker or a
 * client. So outside Paddock's script of that name and the image, they only give the settings and security properties
 * that the server's own configuration lacks, and none that widens access. A start fails if authentication that
 * they require would be missing, or if only the operator can tell whether an option restricts or widens access.
 */
final class KafkaOptions {
    /** In the order in which they override each other. They all come after Kafka's variables on the command line. */
    private static final List<String> OWN_VARIABLES = List.of("SERVER_JVMFLAGS", "JVMFLAGS", "_JAVA_OPTIONS");

    /** Java reads these before the command line. */
    private static final List<String> LEADING_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");

    private static final String PREFIX = "zookeeper.";
    private static final String JAAS = ContainerLogins.PROPERTY;
    private static final String JMX = "com.sun.management.jmxremote.";

    private static final List<String> SERVER_SECTIONS = List.of("Server", "QuorumServer", "QuorumLearner");
    private static final List<String> SECTION_SETTINGS =
            List.of("sasl.serverconfig", "quorum.auth.server.saslLoginContext", "quorum.auth.learner.saslLoginContext");

    private static final String SASL = "(sessionRequireClientSASLAuth|quorum\\.auth\\.\\w+Sasl)=true";
    private static final Predicate<String> REQUIRES_SASL =
            matching("(?i)-Dzookeeper\\.(" + SASL + "|enforce\\.auth\\.schemes=.*sasl.*)");

    /** It also finds the property in a mistyped word. */
    private static final Predicate<String> REQUIRES_AUTHENTICATION = matching("(?i).*Dzookeeper\\.(" + SASL
            + "|(enforce\\.auth\\.enabled|admin\\.needClientAuth|sslQuorum)=true|ssl\\.(quorum\\.)?clientAuth=need).*");

    private static final Predicate<String> FOR_CLIENTS = matching("zookeeper\\.(sasl\\.client.*|clientCnxnSocket"
            + "|client\\.secure|request\\.timeout|server\\.(principal|realm)|disableAutoWatchReset|set\\.acl)");
    private static final Predicate<String> JAVA_SECURITY = matching("java\\.security\\.(auth\\..*|krb5\\..*|properties)"
            + "|(javax\\.net\\.ssl|javax\\.security|(com\\.)?sun\\.security|com\\.sun\\.net\\.ssl|jdk\\.tls)\\..*");
    private static final Predicate<String> RESTRICTS_JMX =
            matching("-D" + JMX + "((?i)(authenticate|ssl|registry\\.ssl|ssl\\.need\\.client\\.auth|local\\.only)=true$"
                    + "|host=(?![0.:\\[\\]]*$)"
                    + "|(password\\.file|access\\.file|login\\.config|ssl\\.(enabled|config)\\.\\w+)=).*");

    private static final Predicate<String> TUNES_TLS = matching("(jdk\\.tls|sun\\.security\\.ssl)\\..*");
    private static final Predicate<String> CHOOSES_TLS =
            matching("ssl\\.(quorum\\.)?(protocol|enabledprotocols|ciphersuites)");

    /** A property in quotes, without its dash, or without the blank before it. */
    private static final Predicate<String> MISTYPED =
            matching("(.+-|[^-]?|--)D(zookeeper\\.|java\\.security\\.auth\\.).*");

    private final Environment environment;
    private final List<Option> all = new ArrayList<>();

    private final List<Option> own = new ArrayList<>();
    private final LauncherKind kind;

    KafkaOptions(Environment environment) {
        this.environment = environment;
        this.kind = LauncherKind.of(environment);
        KafkaVariables variables = new KafkaVariables(environment);
        for (String variable : KafkaVariables.NAMES) {
            List<String> words = isKafkasScript() ? variables.completed(variable) : variables.written(variable);
            variables.written(Environment.earlier(variable)).stream()
                    .filter(word -> !words.contains(word))
                    .forEach(word -> all.add(new Option(variable, word, true)));
            words.forEach(word -> all.add(new Option(variable, word, false)));
        }
        if (!all.isEmpty()) {
            Stream.concat(mayBeForOthers() ? LEADING_VARIABLES.stream() : Stream.empty(), OWN_VARIABLES.stream())
                    .forEach(variable -> environment
                            .expand(environment.words(variable))
                            .forEach(word -> own.add(new Option(variable, word, false))));
        }
    }

    private static Predicate<String> matching(String pattern) {
        return Pattern.compile(pattern).asMatchPredicate();
    }

    /** Returns the options that the server gets, before those of its own variables. */
    List<String> adopted() {
        return all.stream().filter(this::isPassed).map(Option::word).toList();
    }

    /** Returns the variables with an option that the server gets. */
    List<String> sources() {
        return all.stream()
                .filter(this::isPassed)
                .map(Option::variable)
                .filter(variable -> environment.has(variable, Environment.earlier(variable)))
                .distinct()
                .toList();
    }

    /** Returns the names of the options that the server gets from variables that may be for another program. */
    List<String> given() {
        return mayBeForOthers() ? names(all.stream().filter(this::isPassed)) : List.of();
    }

    /** Returns the names of the options that the server does not get. */
    List<String> unused() {
        return names(all.stream()
                .filter(option -> !isPassed(option) && !isRepetition(option))
                .filter(option ->
                        option.word().matches("(@|-D|-X|-javaagent|-agent).*") || MISTYPED.test(option.word())));
    }

    /** Leaves out the values, which may be secrets. */
    private static List<String> names(Stream<Option> options) {
        return options.map(option -> option.word().split("=", 2)[0]).distinct().toList();
    }

    private boolean isRepetition(Option option) {
        return own.stream().anyMatch(other -> other.word().equals(option.word()))
                || ownValue(option.name()).equals(Optional.of(option.value()));
    }

    /** Fails if authentication that the variables require would be missing. */
    void requireEffect() throws ConfigException {
        for (Option option : all) {
            if (MISTYPED.test(option.word()) && (!mayBeForOthers() || REQUIRES_AUTHENTICATION.test(option.word()))) {
                throw new ConfigException(option.variable() + " has a property that Java would not read, and that may"
                        + " restrict access: write each as -Dname=value, after a blank and without quotes.");
            }
            if (JavaCommand.namesFile(option.word()) && !isPassed(option) && hidesAuthentication(option)) {
                throw new ConfigException(option.variable() + " names the file of options " + option.word()
                        + ", which requires authentication: move that word to SERVER_JVMFLAGS.");
            }
            if (mayBeForOthers() && isPassed(option) && mayWeakenTls(option)) {
                throw new ConfigException(option.variable() + " has -D" + option.name() + ", which may weaken the"
                        + " server's security: to use it, move that option to SERVER_JVMFLAGS." + LaunchReview.IGNORE);
            }
            if (option.isJaas() && isSaslWithoutUsers() && jaasText(option).isEmpty()) {
                throw new ConfigException(option.variable() + " names the JAAS file " + option.value()
                        + ", which is missing, empty or unreadable." + LaunchReview.IGNORE);
            }
        }
        requireProtections();
    }

    /** Such an option may also be a restriction, so the server can neither take it nor leave it out. */
    private boolean mayWeakenTls(Option option) {
        if (option.name().equals("java.security.properties")) {
            return true;
        }
        boolean hasKey = Stream.of(PREFIX + "ssl.keyStore.location", PREFIX + "ssl.quorum.keyStore.location")
                .anyMatch(name -> ownValue(name).or(() -> kafkasValue(name)).isPresent());
        return hasKey
                && (TUNES_TLS.test(option.name())
                        || (CHOOSES_TLS.test(inOneSpelling(option.name())) && !isWithinDefaults(option.value())));
    }

    private static boolean isWithinDefaults(String choice) {
        List<String> defaults = new ArrayList<>(List.of("TLS", "TLSv1.2", "TLSv1.3"));
        defaults.addAll(List.of(((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites()));
        return Pattern.compile(",").splitAsStream(choice).allMatch(defaults::contains);
    }

    /** Such a file is not taken apart, because its secrets would then stand on the command line. */
    private boolean hidesAuthentication(Option file) {
        return environment.expand(List.of(file.word())).stream()
                .filter(REQUIRES_AUTHENTICATION)
                .anyMatch(word -> !isRepetition(new Option(file.variable(), word, false)));
    }

    private boolean isSaslWithoutUsers() {
        return all.stream().anyMatch(option -> REQUIRES_SASL.test(option.word()))
                && all.stream().noneMatch(option -> option.isJaas() && isPassed(option))
                && ownValue(JAAS).isEmpty();
    }

    /** Fails if another variable or an environment file turns off what one of Kafka's variables requires. */
    void requireProtections() throws ConfigException {
        for (Option option : all) {
            if (option.name().isEmpty() || !mustHold(option)) {
                continue;
            }
            Option latest = last(all, option.name()).orElse(option);
            Option other = last(own, option.name()).orElse(latest);
            if (other.value().equalsIgnoreCase(option.value())) {
                continue;
            }
            if (option.equals(latest)) {
                throw new ConfigException(option.variable() + " and " + other.variable() + " set -D" + option.name()
                        + " to different values: remove it from one of them.");
            }
            if (option.isRemoved()) {
                throw new ConfigException("an environment file such as java.env changes the value of -D" + option.name()
                        + " in " + option.variable() + ": remove it from that file, or from the server's environment.");
            }
        }
    }

    private boolean mustHold(Option option) {
        return REQUIRES_AUTHENTICATION.test(option.word())
                || (!mayBeForOthers()
                        && option.value().equalsIgnoreCase("true")
                        && ConfigLookup.protections().contains(key(option.name())));
    }

    private boolean isKafkasScript() {
        return kind == LauncherKind.KAFKA;
    }

    private boolean mayBeForOthers() {
        return !isKafkasScript() && kind != LauncherKind.IMAGE;
    }

    private boolean isPassed(Option option) {
        if (isKafkasScript() && !option.isRemoved()) {
            return true;
        }
        return isForAServer(option) && (!mayBeForOthers() || (isLacking(option) && isHarmless(option)));
    }

    private boolean isForAServer(Option option) {
        if (option.isJaas()) {
            return hasServerSection(option);
        }
        if (option.name().equals(JMX + "host")
                && environment.get("JMXLOCALONLY").equalsIgnoreCase("true")) {
            return false;
        }
        return isSetting(option)
                || JAVA_SECURITY.test(option.name())
                || (RESTRICTS_JMX.test(option.word()) && opensJmxPort());
    }

    private static boolean isSetting(Option option) {
        String name = option.name();
        if (name.startsWith(PREFIX) || name.startsWith("paddock.")) {
            return !FOR_CLIENTS.test(name);
        }
        return !name.isEmpty() && SettingTable.findInAnySpelling(name).isPresent();
    }

    private boolean opensJmxPort() {
        return environment.has("JMXPORT")
                || (isKafkasScript() && last(all, JMX + "port").isPresent())
                || last(own, JMX + "port").isPresent();
    }

    private boolean hasServerSection(Option jaas) {
        List<String> wanted = new ArrayList<>(SERVER_SECTIONS);
        for (String setting : SECTION_SETTINGS) {
            ownValue(PREFIX + setting).or(() -> kafkasValue(PREFIX + setting)).ifPresent(wanted::add);
        }
        return JaasSections.namesIn(jaasText(jaas)).stream()
                .anyMatch(section -> wanted.stream().anyMatch(section::equalsIgnoreCase));
    }

    private String jaasText(Option option) {
        return environment.textOf(option.value().replaceFirst("^=?(file:)?", ""));
    }

    private static boolean isHarmless(Option option) {
        return !MISTYPED.test(option.word()) && !AccessWidening.isCausedBy(key(option.name()), option.value());
    }

    /** The password, the type and the protocols for another program's store do not fit the server's. */
    private boolean isLacking(Option option) {
        String name = option.name();
        if (ownValue(name).isPresent()) {
            return false;
        }
        if (name.startsWith("javax.net.ssl.")) {
            return !isAnotherStore(name.replaceFirst("Store.*", "Store"));
        }
        if (name.startsWith(PREFIX + "ssl.quorum.")) {
            return !hasAnotherStore(PREFIX + "ssl.quorum.");
        }
        return !name.startsWith(PREFIX + "ssl.") || !(hasAnotherStore(PREFIX + "ssl.") || isTlsOfAClient());
    }

    private boolean hasAnotherStore(String prefix) {
        return isAnotherStore(prefix + "keyStore.location") || isAnotherStore(prefix + "trustStore.location");
    }

    private boolean isAnotherStore(String location) {
        Optional<String> servers = ownValue(location);
        Optional<String> kafkas = kafkasValue(location);
        return servers.isPresent() && kafkas.isPresent() && !servers.equals(kafkas);
    }

    /** A client without a certificate names only a trust store, which a server without one must not take. */
    private boolean isTlsOfAClient() {
        return kafkasValue(PREFIX + "client.secure").isPresent()
                && kafkasValue(PREFIX + "ssl.keyStore.location").isEmpty()
                && ownValue(PREFIX + "ssl.keyStore.location").isPresent();
    }

    /** Returns the value of a property in the server's configuration file, or else in its own variables. */
    private Optional<String> ownValue(String name) {
        return Optional.of(environment.settingInFile(key(name)))
                .filter(value -> !value.isEmpty())
                .or(() -> last(own, name).map(Option::value));
    }

    private Optional<String> kafkasValue(String name) {
        return last(all, name).map(Option::value);
    }

    private static Optional<Option> last(List<Option> options, String name) {
        String wanted = inOneSpelling(name);
        return options.stream()
                .filter(option ->
                        !name.isEmpty() && inOneSpelling(option.name()).equals(wanted))
                .reduce((earlier, later) -> later);
    }

    private static String inOneSpelling(String name) {
        return key(name).replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
    }

    private static String key(String name) {
        return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    }

    /** A word of a variable, which an environment file may have removed. Its name is empty unless it sets a property. */
    private record Option(String variable, String word, boolean isRemoved) {
        String name() {
            return word.startsWith("-D") ? word.substring(2).split("=", 2)[0] : "";
        }

        String value() {
            return word.contains("=") ? word.substring(word.indexOf('=') + 1) : "";
        }

        boolean isJaas() {
            return name().equals(JAAS);
        }
    }
}
