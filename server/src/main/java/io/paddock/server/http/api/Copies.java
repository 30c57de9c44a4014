package io.paddock.server.http.api;

import io.paddock.acl.AclEntry;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.store.NamePage;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Copies znodes with their data, ACLs, kinds and sequence numbers. As the shell's {@code cp}, it leaves out ephemerals. */
final class Copies {

    private static final int ZNODES_MAX = 1000;
    /** Space in a transaction for each step, in addition to paths, data and ids. */
    private static final int STEP_BYTES = 64;

    private final Exchange exchange;
    private final String from;
    private final String to;
    private final boolean isRecursive;
    private final TreeWrite write;
    private int copied;
    private long bytes;
    private int ephemerals;

    /** The length of the paths below {@link #from} that were found, also of those that are not read yet. */
    private long namedChars;

    private Copies(Exchange exchange, String from, String to, boolean isRecursive) {
        this.exchange = exchange;
        this.write = new TreeWrite(exchange);
        this.from = from;
        this.to = to;
        this.isRecursive = isRecursive;
    }

    static HttpReply copy(Exchange exchange) throws Failure, IOException {
        String to = exchange.path(false);
        String from = Exchange.legal(
                exchange.text(Parameter.FROM)
                        .orElseThrow(
                                () -> Failure.badRequest("set the parameter from to the path of the znode to copy")),
                false);
        if (ZnodePath.isWithin(to, from)) {
            throw Failure.badRequest("a znode cannot be copied into itself");
        }
        return new Copies(exchange, from, to, exchange.flag(Parameter.RECURSIVE)).run();
    }

    private HttpReply run() throws Failure, IOException {
        Deque<String> left = new ArrayDeque<>(List.of(from));
        while (!left.isEmpty()) {
            left.addAll(add(left.remove()));
            if (copied + left.size() > ZNODES_MAX) {
                throw tooLong();
            }
        }
        if (copied == 0) {
            throw Failure.badRequest("an ephemeral znode cannot be copied");
        }
        write.run();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", to);
        fields.put("copied", copied);
        fields.put("ephemerals", ephemerals);
        fields.put("warnings", List.of());
        return Json.reply(201, fields, Map.of("location", ApiNames.ZNODES + ApiNames.encoded(to)));
    }

    /**
     * Adds the step for a znode. Returns its children if they shall be copied. Reads one znode at a time, because each
     * may use up the limit.
     */
    private List<String> add(String path) throws Failure, IOException {
        exchange.call(new Call.Exists(path, false));
        ZnodeStat stat = exchange.storedStat(path).orElseThrow(() -> Failure.of(ErrorCode.NO_NODE));
        if (stat.ephemeralOwner() != 0) {
            ephemerals++;
            return List.of();
        }
        Bytes data = exchange.call(new Call.GetData(path, false)).data();
        List<AclEntry> acl = exchange.call(new Call.GetAcl(path)).acl();
        if (acl.stream().anyMatch(Acls::hidesHash)) {
            throw new Failure(
                    403,
                    Failure.nameOf(ErrorCode.NO_AUTH),
                    "only users with the permission a can copy the ACL of " + path);
        }
        String copy = to + path.substring(from.length());
        write.create(copied++, copy, data, Creation.like(stat.owner(), acl));
        write.advance(copy, stat.childCreates());
        bytes += STEP_BYTES + copy.getBytes(StandardCharsets.UTF_8).length + data.length();
        for (AclEntry entry : acl) {
            bytes += STEP_BYTES + entry.id().length();
        }
        if (bytes > exchange.frameBytesMax()) {
            throw tooLong();
        }
        return isRecursive && stat.numChildren() > 0 ? children(path) : List.of();
    }

    private List<String> children(String path) throws Failure {
        ChildNames.Found found = exchange.children(path, "", ZNODES_MAX);
        if (found.error() != ErrorCode.OK) {
            throw Failure.of(found.error());
        }
        namedChars +=
                NamePage.charsOf(found.children()) + (long) found.children().size() * (path.length() - from.length());
        if (found.hasMore() || namedChars > exchange.frameBytesMax()) {
            throw tooLong();
        }
        return found.names().stream().map(name -> ZnodePath.child(path, name)).toList();
    }

    private static Failure tooLong() {
        return new Failure(
                Failure.TOO_LONG,
                "RequestTooLong",
                "the subtree has more than " + ZNODES_MAX
                        + " znodes, or more data than jute.maxbuffer allows; copy it in parts");
    }
}
