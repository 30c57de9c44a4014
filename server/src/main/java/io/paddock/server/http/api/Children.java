package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Returns children in pages, ordered by name. */
final class Children {

    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;
    /** A page with data ends after this many bytes. */
    private static final int DATA_BYTES_MAX = 1 << 20;

    private Children() {}

    /**
     * Returns a page of children as fields of a reply.
     *
     * @param details what to return for each child: names, stats or data
     */
    static Map<String, Object> page(Exchange exchange, String path, String details) throws Failure, IOException {
        int limit = exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
        // One more, to find out whether this is the last page.
        ChildNames.Found found =
                exchange.children(path, exchange.text(Parameter.AFTER).orElse(""), limit + 1);
        if (found.error() != ErrorCode.OK) {
            throw Failure.of(found.error());
        }
        List<String> names = found.names();
        List<String> page = names.subList(0, Math.min(names.size(), limit));
        List<Map<String, Object>> children = new ArrayList<>();
        int taken = details.equals("names")
                ? named(page, children)
                : detailed(exchange, path, page, details.equals("data"), children);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("children", children);
        fields.put("next", taken < names.size() || found.hasMore() ? names.get(taken - 1) : null);
        return fields;
    }

    private static int named(List<String> page, List<Map<String, Object>> children) {
        page.forEach(name -> children.add(Map.of("name", name)));
        return page.size();
    }

    /** Adds children with their stats. Returns the number of names that were processed, at least 1 of them. */
    private static int detailed(
            Exchange exchange, String parent, List<String> page, boolean hasData, List<Map<String, Object>> children)
            throws Failure, IOException {
        List<Reply> stats = exchange.callAll(page.stream()
                .<Call>map(name -> new Call.Exists(ZnodePath.child(parent, name), false))
                .toList());
        int taken = 0;
        long bytes = 0;
        List<Call> reads = new ArrayList<>();
        List<Map<String, Object>> readable = new ArrayList<>();
        for (; taken < page.size() && bytes < DATA_BYTES_MAX; taken++) {
            Reply reply = stats.get(taken);
            Map<String, Object> child = new LinkedHashMap<>(Map.of("name", page.get(taken)));
            if (reply.error() == ErrorCode.OK) {
                ClientStat stat = reply.stat();
                child.put("stat", Json.stat(stat));
                readable.add(child);
                reads.add(new Call.GetData(ZnodePath.child(parent, page.get(taken)), false));
                bytes += hasData ? stat.dataLength() : 0;
            } else {
                child.put("error", Failure.nameOf(reply.error()));
            }
            // A child that was deleted meanwhile is left out.
            if (reply.error() != ErrorCode.NO_NODE) {
                children.add(child);
            }
        }
        if (hasData) {
            addData(readable, exchange.callAll(reads));
        }
        return taken;
    }

    private static void addData(List<Map<String, Object>> children, List<Reply> replies) throws IOException {
        for (int i = 0; i < replies.size(); i++) {
            Map<String, Object> child = children.get(i);
            Reply reply = replies.get(i);
            if (reply.error() == ErrorCode.OK) {
                Bytes data = reply.data();
                child.put("stat", Json.stat(reply.stat()));
                Json.putData(child, data, "auto");
            } else {
                child.put("error", Failure.nameOf(reply.error()));
            }
        }
    }
}
