package io.paddock.server.tool;

import io.paddock.server.process.Launcher;
import io.paddock.server.tool.setup.CertCommand;
import io.paddock.server.tool.setup.InitCommand;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;

/**
 * Writes the files of a secure ensemble: {@code SetupMain init|cert ARGUMENT...}.
 *
 * <p>Exit status: 0 on success, 1 if a file cannot be read or written, 2 for wrong arguments.
 */
public final class SetupMain {

    private SetupMain() {}

    /** Runs the program. */
    public static void main(String[] arguments) {
        new ToolRunner("Cannot write the files: ").run(() -> {
            List<String> words = List.of(arguments).subList(1, arguments.length);
            try {
                if (arguments[0].equals("init")) {
                    new InitCommand(words, Launcher.paddockCommand(), System.out::println).run();
                } else {
                    new CertCommand(words, Launcher.paddockCommand(), System.out::println).run();
                }
            } catch (GeneralSecurityException unusable) {
                throw new IOException("a key or certificate is unusable: " + unusable.getMessage(), unusable);
            }
        });
    }
}
