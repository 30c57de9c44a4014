package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Finds znodes by their paths and values, among the znodes that the caller may read. */
final class Matches {
    /** The length of all paths in a reply. */
    static final int CHARS_MAX = 1 << 20;

    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final long TIME_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final List<String> found = new ArrayList<>();
    private final int limit;
    private long chars;

    private Matches(int limit) {
        this.limit = limit;
    }

    static HttpReply ofText(Exchange exchange) throws Failure {
        String wanted = exchange.text(Parameter.TEXT)
                .orElseThrow(() -> Failure.badRequest("set the parameter text to a part of a path or a value"))
                .toLowerCase(Locale.ROOT);
        String root = exchange.path(false);
        Matches matches = new Matches(limit(exchange));
        Map<String, Object> fields = visit(
                exchange,
                exchange.flag(Parameter.VALUES) ? Selection.all(root, Selection.Detail.DATA) : Selection.all(root),
                member -> !(endsInName(member.path(), wanted) || isInValue(member, wanted))
                        || matches.add(member.path()));
        fields.put("paths", matches.found);
        return Json.reply(200, fields, Map.of());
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

    /** Returns false if the result is full. */
    private boolean add(String path) {
        chars += path.length();
        return found.size() < limit && chars <= CHARS_MAX && found.add(path);
    }

    static int limit(Exchange exchange) throws Failure {
        return exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
    }

    /** Visits znodes until the visitor returns false or the time is over. Returns the fields that say how far it came. */
    static Map<String, Object> visit(Exchange exchange, Selection selection, Predicate<Member> visitor) throws Failure {
        if (!exchange.access().permitsChildrenOf(selection.root())) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        // This request fails if the server does not serve clients.
        exchange.call(new Call.Exists(selection.root(), false));
        long endNanos = System.nanoTime() + TIME_NANOS;
        int visited = 0;
        boolean isCut = false;
        try (SubtreeMembers members = new SubtreeMembers(exchange, selection)) {
            while (!isCut && members.hasNext(Integer.MAX_VALUE)) {
                visited++;
                isCut = !visitor.test(members.next()) || System.nanoTime() - endNanos > 0;
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("visited", visited);
        fields.put("complete", !isCut);
        return fields;
    }
}
