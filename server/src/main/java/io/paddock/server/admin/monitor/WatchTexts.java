package io.paddock.server.admin.monitor;

import io.paddock.server.admin.monitor.ServerStatus.WatchFigures;
import io.paddock.server.admin.monitor.ServerStatus.WatcherStatus;
import io.paddock.server.process.Printable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code wch?} commands, without the empty line or line end that closes them. */
final class WatchTexts {
    private WatchTexts() {}

    static void writeBySession(List<WatcherStatus> watchers, PrintWriter out) {
        for (WatcherStatus watcher : watchers) {
            out.print("0x" + Long.toHexString(watcher.sessionId()) + "\n");
            watcher.forEach(path -> out.print("\t" + Printable.of(path) + "\n"));
        }
        out.print("\n");
    }

    /** Collects only paths that several clients watch, because a client may watch a million others. */
    static void writeByPath(List<WatcherStatus> watchers, PrintWriter out) {
        Map<String, List<Long>> shared = new LinkedHashMap<>();
        for (WatcherStatus watcher : watchers) {
            List<Long> session = List.of(watcher.sessionId());
            watcher.own().forEach(texts -> texts.forEach(path -> writePath(path, session, out)));
            watcher.shared().forEach(path -> add(path, watcher.sessionId(), shared));
        }
        shared.forEach((path, sessions) -> writePath(path, sessions, out));
        out.print("\n");
    }

    private static void writePath(String path, List<Long> sessions, PrintWriter out) {
        out.print(Printable.of(path) + "\n");
        sessions.forEach(session -> out.print("\t0x" + Long.toHexString(session) + "\n"));
    }

    private static void add(String path, long session, Map<String, List<Long>> sessions) {
        sessions.computeIfAbsent(path, missing -> new ArrayList<>(1)).add(session);
    }

    static String numbers(WatchFigures figures) {
        return figures.watchers() + " connections watching " + figures.paths() + " paths\nTotal watches:"
                + figures.watches();
    }

    static Map<String, List<Long>> sessionsByPath(List<WatcherStatus> watchers) {
        Map<String, List<Long>> sessions = new LinkedHashMap<>();
        for (WatcherStatus watcher : watchers) {
            watcher.forEach(path -> add(path, watcher.sessionId(), sessions));
        }
        return sessions;
    }
}
