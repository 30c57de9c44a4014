package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.past.PastQuery;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.server.request.wire.Reply;
import io.paddock.store.NamePage;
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

    /** More data needs the memory of a long reply. */
    private static final int LONG_DATA_BYTES = 256 << 10;

    private static final String NO_AUTH = Failure.nameOf(ErrorCode.NO_AUTH);

    private record Page(List<Member> members, boolean hasMore) {}

    private Children() {}

    /**
     * Returns a page of children as fields of a reply. Their names, stats and data are those of one moment.
     *
     * @param details what to return for each child: names, stats, data or previews
     */
    static Map<String, Object> page(Exchange exchange, String path, String details) throws Failure, IOException {
        int limit = exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
        String after = exchange.text(Parameter.AFTER).orElse("");
        if (after.contains("/")) {
            throw Failure.badRequest("after must be the name of a child, without a slash");
        }
        String encoding = exchange.text(Parameter.ENCODING).orElse("auto");
        boolean hasData = details.equals("data");
        Page page = read(
                exchange,
                hasData ? Selection.children(path, after, Selection.Detail.DATA) : Selection.children(path, after),
                limit);
        List<String> names = page.members().stream()
                .map(member -> ZnodePath.nameOf(member.path()))
                .toList();
        List<Map<String, Object>> children = new ArrayList<>(names.size());
        int taken = names.size();
        switch (details) {
            case "names" -> names.forEach(name -> children.add(Map.of("name", name)));
            case "previews" -> taken = addPreviews(exchange, path, names, encoding, children);
            default -> {
                for (int i = 0; i < taken; i++) {
                    children.add(fields(names.get(i), page.members().get(i), hasData, encoding));
                }
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("children", children);
        fields.put("next", taken < names.size() || page.hasMore() ? names.get(taken - 1) : null);
        return fields;
    }

    private static Page read(Exchange exchange, Selection selection, int limit) throws Failure {
        List<Member> members = new ArrayList<>();
        long dataBytes = 0;
        long nameChars = 0;
        try (SubtreeMembers found = new SubtreeMembers(exchange, selection)) {
            if (!found.hasNext(limit + 2) || !found.next().isReadable()) {
                throw Failure.of(ErrorCode.NO_AUTH);
            }
            // One more, to find out whether this is the last page.
            while (found.hasNext(limit + 1 - members.size())) {
                if (members.size() == limit || dataBytes >= DATA_BYTES_MAX || nameChars >= NamePage.CHARS_ENOUGH) {
                    return new Page(members, true);
                }
                Member member = found.next();
                members.add(member);
                dataBytes += member.data().map(Bytes::length).orElse(0);
                nameChars += member.path().length() - selection.root().length();
                if (dataBytes > LONG_DATA_BYTES) {
                    exchange.awaitTurnForLongReply();
                }
            }
            return new Page(members, false);
        }
    }

    private static Map<String, Object> fields(String name, Member member, boolean hasData, String encoding) {
        Map<String, Object> child = new LinkedHashMap<>();
        child.put("name", name);
        member.stat().ifPresent(stat -> child.put("stat", Json.stat(Trees.forClients(stat))));
        member.data().ifPresent(data -> Json.putData(child, data, encoding));
        if (member.stat().isEmpty() || (hasData && member.data().isEmpty())) {
            child.put("error", NO_AUTH);
        }
        return child;
    }

    /**
     * Adds children with their previews. Reads them singly, so that the long values among them stay on the disk.
     *
     * @return the number of names that were processed, at least 1 of them
     */
    static int addPreviews(
            Exchange exchange, String parent, List<String> page, String encoding, List<Map<String, Object>> children)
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
                String path = ZnodePath.child(parent, page.get(taken));
                addMarks(exchange, path, child);
                if (stat.dataLength() <= PREVIEWED_BYTES_MAX) {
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
        addData(readable, exchange.callAll(reads), encoding);
        return taken;
    }

    /** Adds the signs of a secret, to a child that the caller may read and whose children it may therefore list. */
    private static void addMarks(Exchange exchange, String path, Map<String, Object> child) throws Failure {
        child.put("public", exchange.isPublic(path));
        child.put(
                "provisioned",
                exchange.storedStat(ZnodePath.child(path, PastQuery.MARKER)).isPresent());
    }

    private static void addData(List<Map<String, Object>> children, List<Reply> replies, String encoding)
            throws IOException {
        for (int i = 0; i < replies.size(); i++) {
            Map<String, Object> child = children.get(i);
            Reply reply = replies.get(i);
            if (reply.error() == ErrorCode.OK) {
                Bytes data = start(reply.data());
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
