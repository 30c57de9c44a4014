package io.paddock.server.http.api;

import io.paddock.acl.AclEntry;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Returns a subtree as of one zxid. */
final class Trees {

    /** A reply is built in memory. */
    private static final int ZNODES_MAX = 10_000;

    /** The limit for paths, data and ACLs. */
    private static final int BYTES_MAX = 4 << 20;

    private Trees() {}

    static HttpReply get(Exchange exchange) throws Failure {
        String path = exchange.readablePath();
        String encoding = exchange.text(Parameter.ENCODING).orElse("auto");
        // The frozen tree then has every acknowledged write.
        exchange.call(new Call.Sync(Bytes.EMPTY));
        exchange.awaitTurnForLongReply();
        Selection wanted = Selection.all(path, Selection.Detail.DATA, Selection.Detail.ACL);
        try (SubtreeMembers reading = new SubtreeMembers(exchange, wanted)) {
            List<Member> members = readAll(reading);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", path);
            fields.put("zxid", Json.hex(reading.zxid()));
            exchange.clusterId().ifPresent(clusterId -> fields.put("history", clusterId));
            fields.put("znodes", members.stream().map(member -> fields(member, encoding)));
            return Json.reply(200, fields, Map.of());
        }
    }

    private static List<Member> readAll(SubtreeMembers reading) throws Failure {
        List<Member> members = new ArrayList<>();
        long bytes = 0;
        while (reading.hasNext(ZNODES_MAX + 1 - members.size())) {
            members.add(reading.next());
            bytes += members.getLast().contentBytes();
            if (members.size() > ZNODES_MAX || bytes > BYTES_MAX) {
                throw new Failure(
                        Failure.TOO_LONG,
                        "ReplyTooLong",
                        "the subtree has more than 10,000 znodes or 4 MiB; read it in parts, or download a backup");
            }
        }
        if (!members.getFirst().isReadable()) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        return members;
    }

    private static Map<String, Object> fields(Member member, String encoding) {
        if (member.data().isEmpty()) {
            return new TreeMap<>(Map.of("path", member.path(), "error", Failure.nameOf(ErrorCode.NO_AUTH)));
        }
        return fields(
                member.path(),
                member.stat().orElseThrow(),
                member.data().get(),
                member.acl().orElseThrow(),
                encoding);
    }

    /** Returns a znode with all that a copy keeps. */
    static Map<String, Object> fields(String path, Znode znode, Bytes data, String encoding, boolean seesHashes) {
        return fields(
                path,
                znode.stat(),
                data,
                seesHashes ? znode.acl().entries() : znode.acl().maskedEntries(),
                encoding);
    }

    private static Map<String, Object> fields(
            String path, ZnodeStat stat, Bytes data, List<AclEntry> acl, String encoding) {
        Map<String, Object> fields = Json.fields(path, forClients(stat));
        if (!encoding.equals("none")) {
            Json.putData(fields, data, encoding);
        }
        fields.put("acl", Acls.fields(acl));
        Json.putKindAndSequence(fields, stat);
        return fields;
    }

    static ClientStat forClients(ZnodeStat stat) {
        return new ClientStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid());
    }
}
