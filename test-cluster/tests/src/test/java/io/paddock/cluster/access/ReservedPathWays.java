package io.paddock.cluster.access;

import static io.paddock.cluster.access.ClientPortWays.NO_DATA;
import static io.paddock.cluster.access.ClientPortWays.delete;
import static io.paddock.cluster.access.ClientPortWays.refusedUnless;
import static io.paddock.cluster.access.ClientPortWays.way;
import static io.paddock.cluster.access.GuardedServer.KAFKA;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.clients.TenantRequest;
import io.paddock.cluster.past.PastClient;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.subtree.SubtreePage;
import io.paddock.subtree.SubtreeRecords;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** The rows for the requests below {@code /zookeeper/paddock}, and for the upload of a snapshot. */
final class ReservedPathWays {

    static final String ROOT = "/zookeeper/paddock";
    static final String UPLOAD = "/zookeeper/restore";
    static final String PART = UPLOAD + "/0000000000";

    private ReservedPathWays() {}

    static List<Way> all() {
        return Stream.of(ofOperators(), ofClients(), ofUploads(), ofAllClients())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Way> ofOperators() {
        return List.of(
                way(
                        "path FINALIZE_UPGRADE",
                        Who.OPERATORS,
                        (client, server) -> set(client, "format", "1000"),
                        Code.BADARGUMENTS),
                way(
                        "path MOVE_LEADER",
                        Who.OPERATORS,
                        (client, server) -> set(client, "leader", ""),
                        Code.BADARGUMENTS),
                way("path EXPIRE_SESSION", Who.OPERATORS, ReservedPathWays::expire),
                way("path BACKUP", Who.OPERATORS, (client, server) -> set(client, "backup", "")),
                way("path SNAPSHOT", Who.OPERATORS, (client, server) -> parts(client, freeze(client)))
                        .showingSecret(),
                way("path PAST", Who.TRUSTED_OPERATORS, ReservedPathWays::past).showingSecret(),
                way(
                        "path PURGE",
                        Who.NAMED_OPERATORS,
                        (client, server) -> set(client, "purge", "invalid"),
                        Code.BADARGUMENTS),
                way("path PURGE_STATUS", Who.NAMED_OPERATORS, (client, server) -> get(client, "purge-status")),
                way("path DESCRIBE_TREE", Who.OPERATORS, (client, server) -> get(client, "restore")),
                way(
                        "path REMOVE_RESERVED",
                        Who.REMOVERS,
                        (client, server) -> delete(client, ROOT + "/tree"),
                        Code.NONODE),
                way("path RESTORE", Who.OPERATORS, (client, server) -> set(client, "restore", "1"), Code.NONODE));
    }

    private static List<Way> ofClients() {
        String stored = ROOT + "/client-limits";
        return List.of(
                way(
                        "path SET_LIMIT",
                        Who.TRUSTED_OPERATORS,
                        (client, server) -> set(client, "limit", "rate=0 digest:absent")),
                way("path LIMITS", Who.TRUSTED_OPERATORS, (client, server) -> get(client, "limits")),
                way("opcode SET_DATA, the limits", Who.NOBODY, (client, server) -> client.setData(stored, NO_DATA, -1)),
                way("opcode DELETE, the limits", Who.NOBODY, (client, server) -> delete(client, stored)),
                way(
                        "path DELETE_TREE, the limits",
                        Who.NOBODY,
                        (client, server) -> delete(client, ROOT + "/tree" + stored)),
                way(
                        "path REMOVE_LIMIT",
                        Who.TRUSTED_OPERATORS,
                        (client, server) -> set(client, "removed-limit", "digest:absent"),
                        Code.NONODE),
                way("path DENIALS", Who.TRUSTED_OPERATORS, (client, server) -> get(client, "denials")),
                way("path TENANTS", Who.TRUSTED_OPERATORS, (client, server) -> get(client, "tenants")),
                way(
                        "path CHANGE_TENANT",
                        Who.TRUSTED_OPERATORS,
                        (client, server) -> set(
                                client,
                                "tenant",
                                TenantRequest.of("rotate", "absent")
                                        .withPassword("new-password")
                                        .text()),
                        Code.NONODE),
                way("opcode DELETE, the rules", Who.NOBODY, (client, server) -> delete(client, ROOT + "/rules/file")),
                way(
                        "path DELETE_TREE, the rules",
                        Who.NOBODY,
                        (client, server) -> delete(client, ROOT + "/tree" + ROOT + "/rules")),
                way(
                        "opcode SET_ACL, the rules",
                        Who.NOBODY,
                        (client, server) -> client.setACL(ROOT + "/rules/file", Ids.OPEN_ACL_UNSAFE, -1)),
                way("path ACCESS", Who.EVERYBODY, (client, server) -> get(client, "access")),
                way(
                        "path ACCESS, of another identity",
                        Who.TRUSTED_OPERATORS,
                        (client, server) ->
                                get(client, "access/" + HexFormat.of().formatHex("/\nsasl:solr".getBytes(UTF_8)))),
                way("path SESSIONS", Who.TRUSTED_OPERATORS, (client, server) -> get(client, "sessions")),
                way(
                        "path TOP, the users",
                        Who.TRUSTED_OPERATORS,
                        (client, server) -> refusedUnless(get(client, "top").contains("digest:"), "")));
    }

    private static List<Way> ofUploads() {
        return List.of(
                way("path UPLOAD", Who.OPERATORS, (client, server) -> {
                    upload(client);
                    return delete(client, ROOT + "/tree" + UPLOAD);
                }),
                duringUpload("reading a part", Who.SUPER_USER, (client, server) -> client.getData(PART, false, null))
                        .showingSecret(),
                duringUpload(
                        "changing its ACL",
                        Who.NOBODY,
                        (client, server) -> client.setACL(PART, Ids.OPEN_ACL_UNSAFE, -1)),
                duringUpload(
                        "next to another write",
                        Who.NOBODY,
                        (client, server) -> client.multi(List.of(Op.delete(PART, -1), Op.delete(server.plant(), -1)))));
    }

    private static List<Way> ofAllClients() {
        return List.of(
                way(
                        "path RIGHTS",
                        Who.OPERATORS,
                        (client, server) -> refusedUnless(get(client, "rights").contains("operator=true"), "")),
                way("path LAST_RESTORE", Who.EVERYBODY, (client, server) -> get(client, "last-restore")),
                way("path SERVERS", Who.EVERYBODY, (client, server) -> get(client, "servers")),
                way("path HEALTH", Who.EVERYBODY, (client, server) -> get(client, "health")),
                way("path TOP", Who.EVERYBODY, (client, server) -> get(client, "top")),
                way(
                        "path TOP, the clients",
                        Who.OPERATORS,
                        (client, server) -> refusedUnless(get(client, "top").contains("\nclient="), "")),
                way("path TOP, a path", Who.FINDERS, (client, server) -> {
                    String path = server.awaitWatchedPath();
                    return refusedUnless(get(client, "top").contains(path), "");
                }),
                way("path CHILDREN", Who.READERS, (client, server) -> get(client, "children/1000=" + KAFKA)),
                way(
                        "opcode SET_DATA, a sequence number",
                        Who.OWNERS,
                        (client, server) -> set(client, "sequence" + KAFKA, "1")),
                way("path KINDS", Who.READERS, (client, server) -> get(client, "kinds" + KAFKA)),
                way("path SUBTREE", Who.READERS, ReservedPathWays::subtree),
                way("path CHANGES", Who.READERS, ReservedPathWays::changes),
                way(
                        "path DELETE_TREE",
                        Who.OWNERS,
                        (client, server) -> delete(client, ROOT + "/tree" + server.plant())),
                way(
                        "opcode GET_DATA, the features",
                        Who.EVERYBODY,
                        (client, server) -> client.getData(ROOT, false, null)),
                way(
                        "opcode CREATE, a reserved path",
                        Who.NOBODY,
                        (client, server) -> client.create(ROOT, NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)),
                way(
                        "opcode MULTI, a reserved path",
                        Who.NOBODY,
                        (client, server) -> client.multi(
                                List.of(Op.create(ROOT, NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)))));
    }

    /** A znode whose ACL denies the client is in the reply, but without its data. */
    private static String subtree(ZooKeeper client, GuardedServer server) throws KeeperException, InterruptedException {
        byte[] page = client.getData(ROOT + "/subtree/sda,9,100000" + KAFKA, false, null);
        return refusedUnless(
                SubtreeRecords.decode(SubtreePage.decode(page).records())
                        .getFirst()
                        .hasData(),
                new String(page, ISO_8859_1));
    }

    static String get(ZooKeeper client, String request) throws KeeperException, InterruptedException {
        return new String(client.getData(ROOT + "/" + request, false, null), ISO_8859_1);
    }

    static String set(ZooKeeper client, String request, String argument) throws KeeperException, InterruptedException {
        return client.setData(ROOT + "/" + request, argument.getBytes(UTF_8), -1)
                .toString();
    }

    /** Freezes the tree and returns the id of the snapshot. */
    static String freeze(ZooKeeper client) throws KeeperException, InterruptedException {
        return get(client, "snapshot").lines().findFirst().orElseThrow().substring("id=".length());
    }

    static String parts(ZooKeeper client, String id) throws KeeperException, InterruptedException {
        StringBuilder all = new StringBuilder();
        String part = get(client, "snapshot/" + id + "/0");
        for (int next = 1; !part.isEmpty(); next++) {
            all.append(part);
            part = get(client, "snapshot/" + id + "/" + next);
        }
        return all.toString();
    }

    /** Uploads the secret with an open ACL, as the shell of an earlier release does. */
    static void upload(ZooKeeper client) throws KeeperException, InterruptedException {
        client.create(UPLOAD, NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create(PART, GuardedServer.SECRET.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static Way duringUpload(String variant, Who who, ClientPortWays.Use use) {
        return way("path UPLOAD, " + variant, who, (client, server) -> {
            upload(server.root());
            try {
                return use.of(client, server);
            } finally {
                delete(server.root(), ROOT + "/tree" + UPLOAD);
            }
        });
    }

    private static String past(ZooKeeper client, GuardedServer server) throws Exception {
        PastClient past = new PastClient(client);
        return new String(past.result(past.await("znode,0s" + KAFKA)), ISO_8859_1);
    }

    private static String expire(ZooKeeper client, GuardedServer server) throws Exception {
        try (RawClient victim = RawClient.openSession(server.process().address(), GuardedServer.TIMEOUT_MS)) {
            return set(
                    client,
                    "expired-session",
                    "0x" + Long.toHexString(victim.session().sessionId()));
        }
    }

    private static String changes(ZooKeeper client, GuardedServer server) throws Exception {
        String path = server.plantAndProtect();
        String request = "changes/" + server.placeBefore(path) + path;
        String mark = server.mark(path);
        Deadline deadline = GuardedServer.soon();
        String page = get(client, request);
        while (!page.contains(mark) && !deadline.hasPassed()) {
            Deadline.pause();
            page = get(client, request);
        }
        return refusedUnless(page.contains("created " + path + "\n"), page);
    }
}
