package io.paddock.server.tool;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.path.ZnodePath;
import io.paddock.raft.DurableFiles;
import io.paddock.server.admin.past.Replay;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.store.StoreException;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists the changes in the files of a stopped server: {@code LogMain PATH [--since MOMENT] [--until MOMENT] CONFIG|DATADIR}.
 *
 * <p>Exit status: 1 if the files cannot be read, 2 for wrong arguments or settings.
 */
public final class LogMain {
    private final ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
    private final Map<String, Moment> moments =
            new HashMap<>(Map.of("--since", Moment.BEGINNING, "--until", Moment.END));
    private final List<String> words = new ArrayList<>();
    private long lastZxid = -1;

    private LogMain() {}

    /** Runs the program. */
    public static void main(String[] arguments) {
        new ToolRunner("Cannot read the log: ").run(() -> {
            LogMain main = new LogMain();
            main.parse(List.of(arguments).iterator());
            ToolRunner.adoptServerSettings();
            main.run();
        });
    }

    private void parse(Iterator<String> arguments) throws ConfigException {
        while (arguments.hasNext()) {
            String argument = arguments.next();
            String[] option = argument.split("=", 2);
            if (moments.containsKey(option[0])) {
                String value = option.length == 1 && arguments.hasNext() ? arguments.next() : option[option.length - 1];
                Moment moment = Moment.parse(value, now)
                        .orElseThrow(() -> usage(option[0] + " needs " + Moment.EXAMPLES + "."));
                moments.put(option[0], moment.resolved(now.toInstant().toEpochMilli()));
            } else if (argument.startsWith("-")) {
                throw usage("Unknown option " + argument + ".");
            } else {
                words.add(argument);
            }
        }
        if (words.size() != 2 || !ZnodePath.isLegal(words.get(0))) {
            throw usage("Name a znode, and the server's zoo.cfg or data directory.");
        }
    }

    private static ConfigException usage(String mistake) {
        return new ConfigException(
                mistake + " Usage: paddock log PATH [--since MOMENT] [--until MOMENT] CONFIG|DATADIR");
    }

    private void run() throws ConfigException, IOException, InterruptedException {
        DataDirectory data = directories(Path.of(words.get(1)));
        if (DirectoryLock.isHeld(data.root())) {
            throw new IOException("a server is running on " + data.root() + "; use the shell's command 'log'");
        }
        PastFiles files = PastFiles.in(data, segments(data));
        PastQuery query =
                new PastQuery(PastQuery.Kind.LOG, words.get(0), moments.get("--since"), moments.get("--until"), 0);
        Path scratch = Files.createTempDirectory("paddock-log-");
        try {
            String remark = Replay.offline(files, query, scratch, record -> print((PastRecord.Changed) record));
            if (!remark.isEmpty()) {
                System.err.println("Note: " + remark);
            }
        } finally {
            DataDirectory.delete(scratch);
        }
        if (lastZxid < 0) {
            System.err.println("No changes");
        } else if (lastZxid > storedZxid(data)) {
            System.err.println("Note: the newest changes are only in the log, and may not have been committed");
        }
    }

    private static DataDirectory directories(Path given) throws ConfigException, IOException {
        if (!DurableFiles.isDirectory(new DataDirectory(given, given).checkpoints())) {
            return DataDirectory.of(ConfigLoader.load(new String[] {given.toString()}, System.getProperties())
                    .config());
        }
        Path note = given.resolve(DataDirectory.LOG_PLACE);
        return new DataDirectory(
                given,
                DurableFiles.exists(note) ? given.resolve(Files.readString(note).strip()) : given);
    }

    /** The name of the group's directory depends on a setting, which a data directory lacks. */
    private static Path segments(DataDirectory data) throws IOException {
        try (Stream<Path> found = Files.find(data.log(), 2, (path, attributes) -> path.endsWith("current"))) {
            return found.findFirst().orElseThrow(() -> new IOException(data.log() + " has no log"));
        }
    }

    /** A store that is corrupt or missing confirms no change. */
    private static long storedZxid(DataDirectory data) throws IOException {
        try {
            return WriteBehindStore.readPosition(data.store(data.newestStore())).zxid();
        } catch (StoreException unreadable) {
            return 0;
        }
    }

    private void print(PastRecord.Changed change) {
        if (lastZxid < 0) {
            System.out.println(change.titles(now.getZone()));
        }
        lastZxid = change.zxid();
        System.out.println(change.line(now.getZone()));
    }
}
