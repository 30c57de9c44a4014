package io.paddock.server.process;

import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Java's cache of host names. It keeps addresses for 30 s and failures for 10 s. For so long, a server would not find
 * another one that has returned under its name with a new address, as containers do.
 */
public final class NameCache {
    private static final String MISSING = "networkaddress.cache.negative.ttl";
    /** The value in the file {@code java.security} of every JDK. */
    private static final String MISSING_DEFAULT_SECONDS = "10";

    private static final String SECONDS = "1";
    private static final long PAUSE_NANOS = 1_000_000;

    private static final String FOUND_OPTION = "sun.net.inetaddr.ttl";
    private static final String MISSING_OPTION = "sun.net.inetaddr.negative.ttl";
    private static final String FILE_OPTION = "java.security.properties";

    /** Options that run code before the main class, and files of options, which may contain those. */
    private static final Predicate<String> RUNS_EARLY = Pattern.compile(
                    "-Dcom\\.sun\\.management.*|-javaagent:.*|-agent(lib|path):.*|@.*|-XX:VMOptionsFile=.*")
            .asMatchPredicate();

    private NameCache() {}

    /**
     * Returns the JVM options that do the work of {@link #shorten}, if the operator's options would resolve a name before
     * that can run. Java reads both times only once. It prefers the security properties to these options, and every JDK
     * sets one of them, so a file has to remove that.
     *
     * @param chosen the operator's options
     * @param home the directory of the installation
     */
    public static List<String> options(List<String> chosen, Path home) {
        if (chosen.stream().noneMatch(RUNS_EARLY)) {
            return new ArrayList<>();
        }
        List<String> options =
                new ArrayList<>(List.of("-D" + FOUND_OPTION + "=" + SECONDS, "-D" + MISSING_OPTION + "=" + SECONDS));
        if (MISSING_DEFAULT_SECONDS.equals(Security.getProperty(MISSING))) {
            options.add("-D" + FILE_OPTION + "=" + home.resolve("conf").resolve("name-cache.security"));
        }
        // JAVA_TOOL_OPTIONS comes before the command line, and would lose.
        options.removeIf(option -> {
            String name = option.substring(0, option.indexOf('=') + 1);
            return chosen.stream().anyMatch(own -> own.startsWith(name));
        });
        return options;
    }

    /** Shortens both times, unless the operator has set them. Call before the first name is resolved. */
    public static void shorten(Properties system) {
        system.putIfAbsent(FOUND_OPTION, SECONDS);
        // Java logs a change of a security property, and the start of Log4j resolves a name. So this is the only one.
        if (!isShortened(system)) {
            Security.setProperty(MISSING, system.getProperty(MISSING_OPTION, SECONDS));
        }
    }

    /** Waits for {@link #shorten} on another thread, but not for the start of Log4j at its end. */
    public static void awaitShortened(Properties system) {
        while (!system.containsKey(FOUND_OPTION) || !isShortened(system)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static boolean isShortened(Properties system) {
        return !MISSING_DEFAULT_SECONDS.equals(Security.getProperty(MISSING))
                || MISSING_DEFAULT_SECONDS.equals(system.getProperty(MISSING_OPTION));
    }
}
