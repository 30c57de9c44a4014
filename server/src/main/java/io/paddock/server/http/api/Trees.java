package io.paddock.server.http.api;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.read.Subtrees;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Returns a subtree as of one zxid. */
final class Trees {

    private Trees() {}

    static HttpReply get(Exchange exchange) throws Failure {
        String path = exchange.readablePath();
        String encoding = exchange.text(Parameter.ENCODING).orElse("auto");
        // The frozen tree then has every acknowledged write.
        exchange.call(new Call.Sync(Bytes.EMPTY));
        exchange.awaitTurnForLongReply();
        return reply(exchange, path, exchange.server().subtrees().read(path, exchange.identities()), encoding);
    }

    private static HttpReply reply(Exchange exchange, String path, Subtrees.Subtree tree, String encoding)
            throws Failure {
        if (tree.members().isEmpty()) {
            throw Failure.of(ErrorCode.NO_NODE);
        }
        if (tree.members().get(0).znode().isEmpty()) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        if (!tree.isWhole()) {
            throw new Failure(
                    Failure.TOO_LONG,
                    "ReplyTooLong",
                    "the subtree has more than 10,000 znodes or 4 MiB; read it in parts, or download a backup");
        }
        List<Identity> identities = exchange.identities();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("zxid", Json.hex(tree.zxid()));
        exchange.clusterId().ifPresent(clusterId -> fields.put("history", clusterId));
        fields.put("znodes", tree.members().stream().map(member -> fields(member, encoding, identities)));
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> fields(Subtrees.Member member, String encoding, List<Identity> identities) {
        if (member.znode().isEmpty()) {
            return new TreeMap<>(Map.of("path", member.path(), "error", Failure.nameOf(ErrorCode.NO_AUTH)));
        }
        Znode znode = member.znode().get();
        return fields(
                member.path(),
                znode,
                member.data(),
                encoding,
                AccessCheck.allows(znode.acl(), Permission.ADMIN, identities));
    }

    /** Returns a znode with all that a copy keeps. */
    static Map<String, Object> fields(String path, Znode znode, Bytes data, String encoding, boolean seesHashes) {
        Map<String, Object> fields = Json.fields(path, forClients(znode.stat()));
        if (!encoding.equals("none")) {
            Json.putData(fields, data, encoding);
        }
        fields.put(
                "acl",
                Acls.fields(znode.acl().entries().stream()
                        .map(entry -> seesHashes ? entry : Acls.withoutHash(entry))
                        .toList()));
        Json.putKindAndSequence(fields, znode.stat());
        return fields;
    }

    private static ClientStat forClients(ZnodeStat stat) {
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
