package io.paddock.shell.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The names of this machine and its user, for labels that people read. Environment variables override the system. */
public final class LocalNames {
    private static final String UNKNOWN = "?";

    private LocalNames() {}

    /** Java's own method would ask DNS, which may be slow or may not know the name. */
    public static String host(Map<String, String> environment) {
        return known(environment.get("HOSTNAME"))
                .or(() -> outputOf("uname", "-n"))
                .orElse(UNKNOWN);
    }

    /** The user of a container may have only a number. */
    public static String user(Map<String, String> environment) {
        return known(environment.get("USER"))
                .or(() -> known(System.getProperty("user.name")))
                .or(() -> outputOf("id", "-u"))
                .orElse(UNKNOWN);
    }

    private static Optional<String> known(String nameOrNull) {
        return Optional.ofNullable(nameOrNull).filter(name -> !name.isBlank() && !name.equals(UNKNOWN));
    }

    private static Optional<String> outputOf(String... command) {
        try (InputStream output = new ProcessBuilder(command).start().getInputStream()) {
            return known(new String(output.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException missingProgram) {
            return Optional.empty();
        }
    }
}
