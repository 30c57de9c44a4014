package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Finds znodes by their paths and values, and the parents of locks, among the znodes that the caller may read. */
final class Matches {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final long TIME_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int CHARS_MAX = 1 << 20;
    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{10}$");

    private final Set<String> found = new LinkedHashSet<>();
    private final long endNanos = System.nanoTime() + TIME_NANOS;
    private int visited;
    private long chars;
    private boolean isCut;

    /** Returns the path that a znode adds to the result, if any. */
    private interface Finder {
        Optional<String> in(Member member);
    }

    private Matches() {}

    static HttpReply ofText(Exchange exchange) throws Failure {
        String wanted = exchange.text(Parameter.TEXT)
                .orElseThrow(() -> Failure.badRequest("set the parameter text to a part of a path or a value"))
                .toLowerCase(Locale.ROOT);
        String root = exchange.path(false);
        return new Matches()
                .find(
                        exchange,
                        exchange.flag(Parameter.VALUES)
                                ? Selection.all(root, Selection.Detail.DATA)
                                : Selection.all(root),
                        member -> Optional.of(member.path())
                                .filter(path -> endsInName(path, wanted) || isInValue(member, wanted)));
    }

    /** Otherwise, all descendants of a matching znode would bury the other results. */
    private static boolean endsInName(String path, String wanted) {
        String lower = path.toLowerCase(Locale.ROOT);
        int at = lower.lastIndexOf(wanted);
        return at >= 0 && at + wanted.length() > lower.lastIndexOf('/');
    }

    private static boolean isInValue(Member member, String wanted) {
        return member.data()
                .filter(data -> new String(data.array(), StandardCharsets.UTF_8)
                        .toLowerCase(Locale.ROOT)
                        .contains(wanted))
                .isPresent();
    }

    static HttpReply ofQueues(Exchange exchange) throws Failure {
        String root = exchange.path(false);
        return new Matches()
                .find(
                        exchange,
                        Selection.all(root),
                        member -> member.stat()
                                .filter(stat -> stat.ephemeralOwner() != 0
                                        && !member.path().equals(root))
                                .filter(_ -> SEQUENTIAL.matcher(member.path()).find())
                                .map(_ -> ZnodePath.parentOf(member.path())));
    }

    private HttpReply find(Exchange exchange, Selection selection, Finder finder) throws Failure {
        int limit = exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
        if (!exchange.access().permitsChildrenOf(selection.root())) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        // This request fails if the server does not serve clients.
        exchange.call(new Call.Exists(selection.root(), false));
        try (SubtreeMembers members = new SubtreeMembers(exchange, selection)) {
            while (!isCut && members.hasNext(Integer.MAX_VALUE)) {
                isCut = System.nanoTime() - endNanos > 0;
                visited++;
                finder.in(members.next()).ifPresent(path -> add(path, limit));
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("paths", List.copyOf(found));
        fields.put("visited", visited);
        fields.put("complete", !isCut);
        return Json.reply(200, fields, Map.of());
    }

    private void add(String path, int limit) {
        if (!found.contains(path)) {
            chars += path.length();
            isCut = isCut || found.size() == limit || chars > CHARS_MAX;
            if (!isCut) {
                found.add(path);
            }
        }
    }
}
