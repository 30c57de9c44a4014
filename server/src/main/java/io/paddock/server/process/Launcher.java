package io.paddock.server.process;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts that the start script passes in system properties, for messages. */
public final class Launcher {
    /** The beginning of the names of these properties. They are not settings. */
    public static final String PREFIX = "paddock.launcher.";

    private Launcher() {}

    /** Returns how the operator calls {@code bin/paddock}. */
    public static String paddockCommand() {
        return property("paddock").orElse("bin/paddock");
    }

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

    /** Returns the warnings of options and variables that have no effect with the launcher in use. */
    public static List<String> warnings() {
        return Stream.of(LaunchNote.UNUSED, LaunchNote.INEFFECTIVE, LaunchNote.CONFIGURED_JAVA_HOME)
                .flatMap(note -> note.text().stream())
                .toList();
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(PREFIX + name));
    }
}
