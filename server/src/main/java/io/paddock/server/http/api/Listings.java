package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.store.NamePage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Returns the children of a znode by their position, with a filter. Owned by the thread that processes the request. */
final class Listings {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final int NAMES_AT_ONCE = 5000;

    private final String part;
    private final String start;
    private final long offset;
    private final int limit;
    private final List<String> page = new ArrayList<>();
    private long pageChars;
    private int before;
    private int count;

    private Listings(Exchange exchange) throws Failure {
        part = exchange.text(Parameter.NAME_PART).orElse("").toLowerCase(Locale.ROOT);
        start = exchange.text(Parameter.START).orElse("");
        offset = exchange.number(Parameter.OFFSET, 0, Integer.MAX_VALUE).orElse(0L);
        limit = exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
    }

    static HttpReply get(Exchange exchange) throws Failure, IOException {
        return new Listings(exchange).reply(exchange, exchange.path(false));
    }

    private HttpReply reply(Exchange exchange, String path) throws Failure, IOException {
        if (!exchange.access().permitsChildrenOf(path)) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        int all = exchange.call(new Call.Exists(path, false)).stat().numChildren();
        // Without a filter, the stat has the count, and the names after the page need not be read.
        boolean showsAll = part.isEmpty()
                && !ZnodePath.isWithin(ZnodePath.RULES, path)
                && exchange.access().filterFor(path).isEmpty();
        String after = "";
        boolean hasMore = true;
        while (hasMore && !(showsAll && isFull())) {
            ChildNames.Found found =
                    exchange.children(path, after, showsAll && offset == 0 && start.isEmpty() ? limit : NAMES_AT_ONCE);
            if (found.error() != ErrorCode.OK) {
                throw Failure.of(found.error());
            }
            for (String name : found.names()) {
                take(name);
                after = name;
            }
            hasMore = found.hasMore();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("offset", before);
        fields.put("count", hasMore ? Math.max(all, count) : count);
        List<Map<String, Object>> children = new ArrayList<>();
        var _ = Children.addPreviews(exchange, path, page, "auto", children);
        fields.put("children", children);
        return Json.reply(200, fields, Map.of());
    }

    private void take(String name) {
        if (!part.isEmpty() && !name.toLowerCase(Locale.ROOT).contains(part)) {
            return;
        }
        if (count++ < offset || (page.isEmpty() && name.compareTo(start) < 0)) {
            before++;
        } else if (!isFull()) {
            page.add(name);
            pageChars += name.length();
        }
    }

    private boolean isFull() {
        return page.size() == limit || pageChars > NamePage.CHARS_ENOUGH;
    }
}
