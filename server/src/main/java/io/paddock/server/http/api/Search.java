package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.store.NamePage;
import io.paddock.store.NamePage.Child;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds znodes by a part of their name. The caller finds only what the ACLs permit. Parents come before their children,
 * and siblings are ordered by name. So the last visited path is all that the next request needs to continue.
 */
final class Search {

    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final long TIME_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The number of siblings that are read at once. */
    private static final int PAGE = 500;

    private final Exchange exchange;
    private final String wanted;
    private final int limit;
    private final long endNanos = System.nanoTime() + TIME_NANOS;
    /** The children of the znodes above the next one to visit, the lowest first. */
    private final Deque<Siblings> above = new ArrayDeque<>();

    private final List<String> found = new ArrayList<>();
    private int visited;

    /** The children of a znode that are still to be visited. */
    private static final class Siblings {
        private final String parent;
        private String last;
        private Iterator<Child> page = Collections.emptyIterator();
        private boolean hasMore = true;

        /** @param last the name of the last child that was visited, or empty */
        Siblings(String parent, String last) {
            this.parent = parent;
            this.last = last;
        }
    }

    private Search(Exchange exchange, String wanted, int limit) {
        this.exchange = exchange;
        this.wanted = wanted.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    static HttpReply run(Exchange exchange) throws Failure {
        String root = exchange.path(false);
        if (!exchange.access().permitsChildrenOf(root)) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        String wanted = exchange.text(Parameter.NAME)
                .orElseThrow(() -> Failure.badRequest("set the parameter name to a part of the znode's name"));
        int limit = exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
        String after = Exchange.legal(exchange.text(Parameter.AFTER).orElse(root), false);
        if (!ZnodePath.isWithin(after, root)) {
            throw Failure.badRequest("the parameter after must be below the path of the search");
        }
        return new Search(exchange, wanted, limit).from(root, after);
    }

    private HttpReply from(String root, String after) throws Failure {
        // This request fails if the server does not serve clients.
        if (exchange.callAll(List.of(new Call.Exists(root, false))).get(0).error() == ErrorCode.OK) {
            begin(root, after);
        }
        String last = after;
        long chars = 0;
        while (!above.isEmpty()
                && found.size() < limit
                && chars < NamePage.CHARS_ENOUGH
                && (visited == 0 || System.nanoTime() < endNanos)) {
            Siblings siblings = above.element();
            Optional<Child> next = next(siblings);
            if (next.isEmpty()) {
                above.remove();
                continue;
            }
            String name = next.get().name();
            last = ZnodePath.child(siblings.parent, name);
            visited++;
            if (name.toLowerCase(Locale.ROOT).contains(wanted)) {
                found.add(last);
                chars += last.length();
            }
            if (next.get().isParent()) {
                above.push(new Siblings(last, ""));
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("paths", found);
        fields.put("visited", visited);
        fields.put("next", above.isEmpty() ? null : last);
        return Json.reply(200, fields, Map.of());
    }

    /** Returns to the place behind the last visited znode, which may be gone. */
    private void begin(String root, String after) {
        String parent = root;
        while (!parent.equals(after)) {
            int begin = ZnodePath.isRoot(parent) ? 1 : parent.length() + 1;
            int slash = after.indexOf('/', begin);
            String name = slash < 0 ? after.substring(begin) : after.substring(begin, slash);
            above.push(new Siblings(parent, name));
            parent = ZnodePath.child(parent, name);
        }
        above.push(new Siblings(parent, ""));
    }

    /** Returns the next child, if there is one. A znode that was deleted, or that the caller may not read, has none. */
    private Optional<Child> next(Siblings siblings) throws Failure {
        if (!siblings.page.hasNext() && siblings.hasMore) {
            ChildNames.Found page = exchange.children(siblings.parent, siblings.last, PAGE);
            siblings.page = page.children().iterator();
            siblings.hasMore = page.hasMore();
        }
        if (!siblings.page.hasNext()) {
            return Optional.empty();
        }
        Child next = siblings.page.next();
        siblings.last = next.name();
        return Optional.of(next);
    }
}
