package io.paddock.server.http.api;

import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the parents of sequential ephemerals, which locks and elections have, page by page. A page begins after a path and
 * not at a position, so locks that come and go hide no other one. Owned by the thread that processes the request.
 */
final class Queues {
    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{10}$");

    private final String root;
    private final String part;
    private final String after;
    private final int limit;
    /** The first paths among those that the search has met so far. */
    private final NavigableSet<String> page = new TreeSet<>();

    private long chars;
    /** The first path that had to leave the page, or empty. No later one may enter it. */
    private String dropped = "";

    private Queues(Exchange exchange) throws Failure {
        root = exchange.path(false);
        part = exchange.text(Parameter.PATH_PART).orElse("").toLowerCase(Locale.ROOT);
        after = exchange.text(Parameter.AFTER).orElse("");
        limit = Matches.limit(exchange);
    }

    static HttpReply find(Exchange exchange) throws Failure {
        Queues queues = new Queues(exchange);
        Map<String, Object> fields = Matches.visit(exchange, Selection.all(queues.root), member -> {
            queues.consider(member);
            return true;
        });
        fields.put("paths", List.copyOf(queues.page));
        fields.put("next", queues.dropped.isEmpty() ? null : queues.page.last());
        return Json.reply(200, fields, Map.of());
    }

    private void consider(Member member) {
        boolean isContender =
                member.stat().filter(stat -> stat.ephemeralOwner() != 0).isPresent()
                        && !member.path().equals(root)
                        && SEQUENTIAL.matcher(member.path()).find();
        if (isContender) {
            add(ZnodePath.parentOf(member.path()));
        }
    }

    private void add(String path) {
        boolean isInRange = path.compareTo(after) > 0 && (dropped.isEmpty() || path.compareTo(dropped) < 0);
        if (isInRange && path.toLowerCase(Locale.ROOT).contains(part) && page.add(path)) {
            chars += path.length();
            while (page.size() > limit || (chars > Matches.CHARS_MAX && page.size() > 1)) {
                dropped = page.removeLast();
                chars -= dropped.length();
            }
        }
    }
}
