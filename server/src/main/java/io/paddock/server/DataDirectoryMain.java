package io.paddock.server;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.DirectoryCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;

/**
 * A program for the scripts that start and stop a server: {@code DataDirectoryMain [--prepare LOG_DIRECTORY] [zoo.cfg]} prints the data directory,
 * so that no script has to parse a configuration file. Errors in other settings do not matter here: the server reports them.
 *
 * <p>With {@code --prepare} it also makes the data and the log directory, and fails if this user cannot write there, because
 * the server could not report that itself.
 *
 * <p>Exit status: 0, 1 when a directory cannot be used, 2 when the configuration does not name one.
 */
public final class DataDirectoryMain {

    private static final String PREPARE = "--prepare";

    private DataDirectoryMain() {}

    /** Runs the program. */
    public static void main(String[] arguments) {
        System.exit(run(arguments, System.getProperties(), System.out, System.err));
    }

    static int run(String[] arguments, Properties systemProperties, PrintStream out, PrintStream err) {
        boolean prepares = arguments.length > 1 && arguments[0].equals(PREPARE);
        String[] rest = prepares ? Arrays.copyOfRange(arguments, 2, arguments.length) : arguments;
        try {
            Path data = ConfigLoader.dataDirectory(rest, systemProperties)
                    .toAbsolutePath()
                    .normalize();
            if (prepares) {
                DirectoryCheck.run(data);
                DirectoryCheck.run(arguments[1].isEmpty() ? data : Path.of(arguments[1]));
            }
            out.println(data);
            return 0;
        } catch (ConfigException wrong) {
            err.println(wrong.getMessage());
            return ConfigException.EXIT_STATUS;
        } catch (IOException unusable) {
            err.println("Paddock cannot start: " + SystemErrors.explain(unusable));
            return 1;
        }
    }
}
