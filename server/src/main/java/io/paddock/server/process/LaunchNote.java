package io.paddock.server.process;

import java.util.Optional;
import java.util.stream.Stream;

/** The findings of the scripts and the launcher, in the order of the log. Each note arrives in a system property. */
public enum LaunchNote {
    INHERITED_JAVA_HOME("inheritedJavaHome", LaunchNote.OWN_JAVA),
    POSTPONED("postponed", "until the next restart, leaving the ports of these options to ZooKeeper: {}"),
    WITHHELD("withheld", "until the next restart, leaving the memory and files of these options to ZooKeeper: {}"),
    FILES("files", "the environment comes from {}"),
    FROM_KAFKA("fromKafka", "these settings come from Kafka's variables: {}"),
    REPLACED_JARS("replacedJars", "ignoring jars in CLASSPATH that Paddock replaces: {}"),
    NEEDLESS("needless", "Paddock does not use these variables and files: {}"),
    UNUSED("unused", "ignoring options in Kafka's variables; move those that this server needs to SERVER_JVMFLAGS: {}"),
    INEFFECTIVE(
            "ineffective",
            "these have no effect with this launcher (docs/zookeeper/scripts.md#variables): {}"
                    + ". Replace them, or list the variables in PADDOCK_IGNORED_VARIABLES"),
    CONFIGURED_JAVA_HOME("configuredJavaHome", LaunchNote.OWN_JAVA),
    IGNORED(
            "ignored",
            "ignoring options that would prevent the start with Java "
                    + Runtime.version().feature() + ": {}. Remove or correct them");

    private static final String OWN_JAVA =
            "ignoring JAVA_HOME, because Paddock has its own Java. To use the CAs and TLS"
                    + " rules of {}, name it in PADDOCK_JAVA_HOME";

    private final String property;
    private final String sentence;

    LaunchNote(String name, String sentence) {
        this.property = Launcher.PREFIX + name;
        this.sentence = sentence;
    }

    /** Returns the options, files or variables that this note is about, if this process has the note. */
    public Optional<String> value() {
        Optional<String> reported = Optional.ofNullable(System.getProperty(property));
        return this == IGNORED
                ? Stream.concat(reported.stream(), SkippedOptions.ofThisProcess().stream())
                        .reduce((first, second) -> first + " " + second)
                : reported;
    }

    /** Returns the line for the log, if this process has the note. */
    public Optional<String> text() {
        return value().map(value -> sentence.replace("{}", value));
    }

    /** Returns whether something that the operator has set has no effect. */
    public boolean isWarning() {
        return compareTo(UNUSED) >= 0;
    }
}
