package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/** Prints changes, or updates a file and runs a program after them, until it is stopped. */
public final class WatchCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("watch", "Prints the next change of a znode; with -f all changes of its subtree.")
                .flag("follow the whole subtree until stopped by Ctrl-C", "-f")
                .value("count", "exit after this many changes, or runs of the program without their repetitions", "-n")
                .flag("run the program once at the start too", "--initial")
                .value("ms", "stop a run of the program after this time", "--timeout")
                .value(
                        "file",
                        "keep this file equal to the subtree, and run the program when its text changes",
                        "--file")
                .value("format", "json, yaml, properties or env (default: by the file's name)", "--format")
                .choices("format", List.of("json", "yaml", "properties", "env"))
                .value(
                        "mode",
                        "the file's permissions (default: 644 if everybody may read the data, else 600)",
                        "--mode")
                .argument(Syntax.PATH, "the znode, which need not exist yet unless --file is given")
                .program(
                        "after --, a program to run after each change, with PADDOCK_EVENT, PADDOCK_PATH and the data on its standard input")
                .status(ExitStatus.REFUSED, "the program cannot start, or with -n its last run has exceeded --timeout")
                .status(ExitStatus.NOT_AUTHORISED, "with a program: the credentials no longer open a watched znode")
                .statusOfProgram("with -n: the status of the last run of the program")
                .example("watch /app/config", "exits after the next change")
                .example("watch -f /app", "prints a line for each change")
                .example("watch -f /app -- ./reload.sh", "one run at a time, until it is stopped")
                .example("watch --file app.json /app -- ./reload.sh", "replaces the file, and then runs the program")
                .example("watch --file app.env -n 1 /app", "writes the file once");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (!call.has("--file") && (call.has("--format") || call.has("--mode"))) {
            throw call.usage("--format and --mode need --file");
        }
        if (call.count() == 1 && (call.has("--initial") || call.has("--timeout"))) {
            throw call.usage("--initial and --timeout need -- and a program");
        }
        if (call.count() > 1 || call.has("--file")) {
            new ProgramWatch(call).run();
        } else {
            printChanges(call);
        }
    }

    private static void printChanges(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        boolean isFollowing = call.has("-f");
        AddWatchMode mode = isFollowing ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT;
        long left = call.number("-n", isFollowing ? Long.MAX_VALUE : 1);
        BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
        Watcher watcher = events::add;
        ZooKeeper zooKeeper = call.zooKeeper();
        zooKeeper.addWatch(path, watcher, mode);
        Optional<MissedChanges> missed = isFollowing ? MissedChanges.begin(zooKeeper, path) : Optional.empty();
        call.output().remark("Watching " + path + (isFollowing ? " and its descendants" : ""));
        boolean isExpired = false;
        boolean isBehind = false;
        try {
            while (left > 0) {
                // No event is taken before the gap is closed, because it would count as the last known change.
                if (isBehind) {
                    try {
                        if (isExpired) {
                            zooKeeper = call.session().zooKeeperOfAnySession();
                            zooKeeper.addWatch(path, watcher, mode);
                        }
                        left -= printMissed(call, zooKeeper, missed, left);
                        isBehind = false;
                    } catch (KeeperException.SessionExpiredException expired) {
                        isExpired = true;
                    } catch (KeeperException.ConnectionLossException lost) {
                        // The next request waits for a connection.
                    }
                    continue;
                }
                WatchedEvent event = events.take();
                if (!isChange(event)) {
                    isExpired = event.getState() == KeeperState.Expired;
                    isBehind = isExpired || event.getState() == KeeperState.SyncConnected;
                } else if (missed.isEmpty() || missed.get().isNew(event.getZxid())) {
                    print(call, word(event.getType()), event.getPath(), event.getZxid());
                    left--;
                }
            }
        } finally {
            stop(zooKeeper, path, watcher);
        }
    }

    /** Prints the changes without a connection, up to a number. Returns how many. */
    private static long printMissed(Invocation call, ZooKeeper zooKeeper, Optional<MissedChanges> missed, long countMax)
            throws KeeperException, InterruptedException {
        Optional<List<MissedChanges.Change>> found =
                missed.isPresent() ? missed.get().find(zooKeeper) : Optional.empty();
        if (found.isEmpty()) {
            call.output().remark("Watching again; changes made in the meantime are not reported");
            return 0;
        }
        found.get().stream()
                .limit(countMax)
                .forEach(change -> print(call, change.kind(), change.path(), change.zxid()));
        return found.get().size();
    }

    static boolean isChange(WatchedEvent event) {
        return switch (event.getType()) {
            case NodeCreated, NodeDeleted, NodeDataChanged, NodeChildrenChanged -> true;
            case None, DataWatchRemoved, ChildWatchRemoved, PersistentWatchRemoved -> false;
        };
    }

    private static void print(Invocation call, String word, String path, long zxid) {
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("event", Json.string(word))
                            .and("path", Json.string(path))
                            .and("zxid", Json.hex(zxid)));
        } else {
            call.output().line(word + " " + path);
        }
    }

    static String word(EventType type) {
        return switch (type) {
            case NodeCreated -> "created";
            case NodeDeleted -> "deleted";
            case NodeDataChanged -> "changed";
            case NodeChildrenChanged -> "children";
            default -> type.name().toLowerCase(Locale.ROOT);
        };
    }

    /** Does not wait for the reply, so that the prompt appears at once after Ctrl-C. */
    static void stop(ZooKeeper zooKeeper, String path, Watcher watcher) {
        zooKeeper.removeWatches(path, watcher, Watcher.WatcherType.Any, true, (rc, p, ctx) -> {}, null);
    }
}
