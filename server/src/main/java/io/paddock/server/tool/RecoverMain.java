package io.paddock.server.tool;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.Launcher;
import io.paddock.server.tool.recover.RecoverCommand;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Compares the copies of all servers, and continues from one: {@code RecoverMain [--from N [--yes]] [zoo.cfg]}.
 *
 * <p>Exit status: 0 after a report or a recovery, 1 if it fails or rejects the order, 2 for wrong arguments or settings.
 */
public final class RecoverMain {

    private static final String FROM = "--from";

    private final List<String> files = new ArrayList<>();
    private OptionalInt from = OptionalInt.empty();
    private boolean isConfirmed;

    private RecoverMain() {}

    /** Runs the program. */
    public static void main(String[] arguments) {
        new ToolRunner("Cannot recover: ").run(() -> {
            RecoverMain main = new RecoverMain();
            main.parse(List.of(arguments).iterator());
            ToolRunner.adoptServerSettings();
            main.run();
        });
    }

    private void parse(Iterator<String> arguments) throws ConfigException {
        while (arguments.hasNext()) {
            String argument = arguments.next();
            if (argument.equals(FROM)) {
                choose(arguments.hasNext() ? arguments.next() : "");
            } else if (argument.startsWith(FROM + "=")) {
                choose(argument.substring(FROM.length() + 1));
            } else if (argument.equals("--yes")) {
                isConfirmed = true;
            } else if (argument.startsWith("-")) {
                throw usage("Unknown option " + argument + ".");
            } else {
                files.add(argument);
            }
        }
        if (isConfirmed && from.isEmpty()) {
            throw usage("--yes needs --from.");
        }
    }

    private void choose(String server) throws ConfigException {
        if (from.isPresent() || !server.matches("[0-9]{1,3}")) {
            throw usage("--from needs the id of one server.");
        }
        from = OptionalInt.of(Integer.parseInt(server));
    }

    private static ConfigException usage(String mistake) {
        return new ConfigException(mistake + " Usage: " + Launcher.recoverCommand() + " [--from N [--yes]] [CONFIG]");
    }

    private void run() throws ConfigException, IOException, InterruptedException {
        ServerConfig config = ConfigLoader.load(files.toArray(String[]::new), System.getProperties())
                .config();
        Consumer<String> out = System.out::println;
        try (RecoverCommand command = new RecoverCommand(config, out)) {
            if (from.isPresent()) {
                command.order(from.getAsInt(), () -> isConfirmed || ask());
            } else {
                command.propose(files.isEmpty() ? "" : quoted(files.get(0)));
            }
        }
    }

    private static String quoted(String word) {
        return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static boolean ask() throws IOException {
        System.out.print("Continue? [yes/no] ");
        System.out.flush();
        String answer = TextFile.reader(System.in).readLine();
        if (answer == null) {
            System.out.println();
            return false;
        }
        return answer.strip().matches("(?i)y|yes");
    }
}
