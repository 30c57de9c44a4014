package io.paddock.server.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The facts that the start script passes in system properties, for messages. */
public final class Launcher {
    /** The beginning of the names of these properties. They are not settings. */
    public static final String PREFIX = "paddock.launcher.";

    private Launcher() {}

    /** Returns how the operator calls the shell, such as {@code paddock shell}. */
    public static String shellCommand() {
        return property("shell").orElse("bin/shell.sh");
    }

    /** Returns how the operator calls the import, such as {@code paddock import}. */
    public static String importCommand() {
        return property("import").orElse("bin/import-zookeeper.sh");
    }

    /** Returns how the operator calls the migration, such as {@code paddock migrate}. */
    public static String migrateCommand() {
        return property("migrate").orElse("bin/paddock migrate");
    }

    /** Returns how the operator calls the recovery, such as {@code paddock recover}. */
    public static String recoverCommand() {
        return property("recover").orElse("bin/paddock recover");
    }

    /** Returns the options for Java that the script has left out, because ZooKeeper has their ports. */
    public static Optional<String> postponedOptions() {
        return property("postponed");
    }

    /** Returns the JVM options that are left out, because ZooKeeper has their memory and files. */
    public static Optional<String> withheldOptions() {
        return property("withheld");
    }

    /** Returns the files such as {@code java.env} that the script has read, and Kafka's variables that it has used. */
    public static Optional<String> environmentFiles() {
        return property("files");
    }

    /** Returns the names of the options that come from Kafka's variables, outside Kafka's script and the image. */
    public static Optional<String> fromKafka() {
        return property("fromKafka");
    }

    /** Returns the options for Java that the script has left out, because they would prevent the start. */
    public static Optional<String> ignoredOptions() {
        return property("ignored");
    }

    /** Returns the jars in {@code CLASSPATH} that the script has left out, because Paddock has its own. */
    public static Optional<String> replacedJars() {
        return property("replacedJars");
    }

    /** Returns the variables and files of ZooKeeper's launchers that Paddock does not need. */
    public static Optional<String> needless() {
        return property("needless");
    }

    /** Returns a remark on a {@code JAVA_HOME} that the server has inherited, and that may be meant for other programs. */
    public static Optional<String> unusedJavaHome() {
        return property("inheritedJavaHome").map(Launcher::explainJavaHome);
    }

    private static String explainJavaHome(String home) {
        return "ignoring JAVA_HOME, because Paddock has its own Java. To use the CAs and TLS rules of " + home
                + ", name it in PADDOCK_JAVA_HOME";
    }

    /** Returns the warnings of options and variables that have no effect with the launcher in use. */
    public static List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        property("unused")
                .ifPresent(options -> warnings.add(
                        "ignoring options in Kafka's variables; move those that this server needs to SERVER_JVMFLAGS: "
                                + options));
        property("ineffective")
                .ifPresent(names -> warnings.add(
                        "these have no effect with this launcher (docs/operate/zookeeper-scripts.md#variables): "
                                + names));
        property("configuredJavaHome").map(Launcher::explainJavaHome).ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(PREFIX + name));
    }
}
