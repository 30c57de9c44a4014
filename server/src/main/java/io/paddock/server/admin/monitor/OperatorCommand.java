package io.paddock.server.admin.monitor;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The commands of the AdminServer that only operators may send. */
public enum OperatorCommand {
    RESTORE("POST", "rest"),
    SHED_CONNECTIONS("POST", "shed"),
    SNAPSHOT("GET", "snap");

    private final String method;
    private final String alias;

    OperatorCommand(String method, String alias) {
        this.method = method;
        this.alias = alias;
    }

    /** Returns the command with this name or alias. */
    public static Optional<OperatorCommand> of(String name) {
        return Arrays.stream(values())
                .filter(command -> name.equals(command.text()) || name.equals(command.alias))
                .findFirst();
    }

    /** Returns its HTTP method. */
    public String method() {
        return method;
    }

    /** Returns its name in answers. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
