package io.paddock.server.http.api;

import io.paddock.acl.AclEntry;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        // This request fails if the server does not serve clients.
        exchange.call(new Call.Exists(from, false));
        Selection source = Selection.toDepth(
                from, isRecursive ? Selection.ANY_DEPTH : 0, Selection.Detail.DATA, Selection.Detail.ACL);
        try (SubtreeMembers members = new SubtreeMembers(exchange, source)) {
            while (members.hasNext(ZNODES_MAX)) {
                add(members.next());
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

    /** Adds the step for a znode. */
    private void add(Member member) throws Failure {
        String path = member.path();
        ZnodeStat stat = member.stat().orElseThrow(() -> Failure.of(ErrorCode.NO_AUTH));
        if (member.data().isEmpty() || (isRecursive && stat.numChildren() > 0 && !member.isReadable())) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        if (copied + ephemerals == ZNODES_MAX) {
            throw tooLong();
        }
        if (stat.ephemeralOwner() != 0) {
            ephemerals++;
            return;
        }
        Bytes data = member.data().get();
        List<AclEntry> acl = member.acl().orElseThrow();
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
    }

    private static Failure tooLong() {
        return new Failure(
                Failure.TOO_LONG,
                "RequestTooLong",
                "the subtree has more than " + ZNODES_MAX
                        + " znodes, or more data than jute.maxbuffer allows; copy it in parts");
    }
}
