package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.past.PastQuery;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Returns children in pages, ordered by name. */
final class Children {

    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;
    /** A page with data ends after this many bytes. */
    private static final int DATA_BYTES_MAX = 1 << 20;

    private static final int PREVIEW_BYTES = 200;
    private static final int UTF8_CONTINUATIONS_MAX = 3;
    /** The store reads a value as a whole, so a longer one has no preview. */
    private static final int PREVIEWED_BYTES_MAX = 64 << 10;

    private Children() {}

    /**
     * Returns a page of children as fields of a reply.
     *
     * @param details what to return for each child: names, stats, data or previews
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
        int taken = details.equals("names") ? named(page, children) : detailed(exchange, path, page, details, children);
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
            Exchange exchange, String parent, List<String> page, String details, List<Map<String, Object>> children)
            throws Failure, IOException {
        List<Reply> stats = exchange.callAll(page.stream()
                .<Call>map(name -> new Call.Exists(ZnodePath.child(parent, name), false))
                .toList());
        boolean isPreview = details.equals("previews");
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
                String path = ZnodePath.child(parent, page.get(taken));
                if (isPreview) {
                    addMarks(exchange, path, child);
                }
                if (details.equals("data") || (isPreview && stat.dataLength() <= PREVIEWED_BYTES_MAX)) {
                    readable.add(child);
                    reads.add(new Call.GetData(path, false));
                    bytes += stat.dataLength();
                }
            } else {
                child.put("error", Failure.nameOf(reply.error()));
            }
            // A child that was deleted meanwhile is left out.
            if (reply.error() != ErrorCode.NO_NODE) {
                children.add(child);
            }
        }
        if (!reads.isEmpty()) {
            addData(
                    readable,
                    exchange.callAll(reads),
                    isPreview,
                    exchange.text(Parameter.ENCODING).orElse("auto"));
        }
        return taken;
    }

    /** Adds the signs of a secret, to a child that the caller may read and whose children it may therefore list. */
    private static void addMarks(Exchange exchange, String path, Map<String, Object> child) throws Failure {
        child.put("public", exchange.isPublic(path));
        child.put(
                "provisioned",
                exchange.storedStat(ZnodePath.child(path, PastQuery.MARKER)).isPresent());
    }

    private static void addData(
            List<Map<String, Object>> children, List<Reply> replies, boolean isPreview, String encoding)
            throws IOException {
        for (int i = 0; i < replies.size(); i++) {
            Map<String, Object> child = children.get(i);
            Reply reply = replies.get(i);
            if (reply.error() == ErrorCode.OK) {
                Bytes data = isPreview ? start(reply.data()) : reply.data();
                child.put("stat", Json.stat(reply.stat()));
                Json.putData(child, data, encoding);
            } else {
                child.put("error", Failure.nameOf(reply.error()));
            }
        }
    }

    /** Cuts between two characters, so that a string does not become binary data. */
    private static Bytes start(Bytes data) {
        if (data.length() <= PREVIEW_BYTES) {
            return data;
        }
        byte[] all = data.array();
        int end = PREVIEW_BYTES;
        while (end > PREVIEW_BYTES - UTF8_CONTINUATIONS_MAX && (all[end] & 0xc0) == 0x80) {
            end--;
        }
        return Bytes.of(Arrays.copyOf(all, end));
    }
}
