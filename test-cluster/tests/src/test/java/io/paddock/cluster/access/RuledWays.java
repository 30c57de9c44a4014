package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.soon;
import static io.paddock.cluster.wire.KeeperRequests.ALL;
import static io.paddock.cluster.wire.KeeperRequests.ANY;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.cluster.access.DrawnRules.Tenant;
import io.paddock.cluster.access.Way.Seen;
import io.paddock.cluster.wire.KeeperRequests;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.Code;

/** The ways in that name a path, each with the grant that it needs according to the manual. */
final class RuledWays {
    private static final int SEQUENTIAL = 2;
    private static final int CONTAINER = 4;
    private static final int NO_AUTH = Code.NOAUTH.intValue();

    private RuledWays() {}

    enum Need {
        STAT,
        READ,
        /** For a listing, which above a grant shows only the children that lead to one. */
        LIST,
        /** For the data. Above a grant, only a znode that is missing or empty gives an answer. */
        DATA,
        /** For a listing with the data of each child that it shows. */
        CHILD_DATA,
        ACL,
        WRITE,
        DELETE,
        ADMIN,
        CREATE,
        /** For the parent. */
        SIBLING,
        /** For the path itself, and without a way to meet it. */
        CHILD;

        boolean isMet(DrawnRules rules, Tenant tenant, String path) {
            return switch (this) {
                case STAT, LIST -> rules.grants(tenant, "r", path) || rules.leadsToOne(tenant, path);
                case READ -> rules.grants(tenant, "r", path);
                case DATA ->
                    rules.grants(tenant, "r", path)
                            || (rules.leadsToOne(tenant, path) && !DrawnRules.EXISTING.contains(path));
                case CHILD_DATA ->
                    LIST.isMet(rules, tenant, path)
                            && DrawnRules.childrenOf(path)
                                    .noneMatch(child ->
                                            LIST.isMet(rules, tenant, child) && !rules.grants(tenant, "r", child));
                case ACL -> rules.grants(tenant, "ra", path) || rules.leadsToOne(tenant, path);
                case WRITE -> rules.grants(tenant, "w", path);
                case DELETE -> rules.grants(tenant, "d", path);
                case ADMIN -> rules.grants(tenant, "a", path);
                case CREATE ->
                    rules.grants(tenant, "c", path)
                            || (rules.leadsToOne(tenant, path) && DrawnRules.EXISTING.contains(path));
                case SIBLING -> rules.grants(tenant, "c", path.substring(0, path.lastIndexOf('/')));
                case CHILD -> rules.grants(tenant, "c", path);
            };
        }
    }

    /** The connections of a tenant. */
    record Visit(GuardedServer server, Tenant tenant, RawClient zooKeeper, RawClient clickHouse) {}

    interface Attempt {
        Seen at(Visit visit, String path) throws Exception;
    }

    record RuledWay(String name, Need need, Attempt attempt) {
        boolean isHttp() {
            return name.contains(" /v1/");
        }
    }

    static List<RuledWay> all() {
        return Stream.of(reads(), writes(), multis(), reserved(), routes())
                .flatMap(List::stream)
                .toList();
    }

    private static List<RuledWay> reads() {
        return List.of(
                frame("exists", Need.STAT, path -> Requests.exists(1, path)),
                frame("getData", Need.DATA, path -> Requests.getData(1, path)),
                frame("getChildren", Need.LIST, path -> Requests.getChildren(1, path)),
                frame("getChildren2", Need.LIST, path -> request(OpCode.GET_CHILDREN_2, of(path).bool(false))),
                frame("getAcl", Need.ACL, path -> request(OpCode.GET_ACL, of(path))),
                frame("count", Need.READ, path -> request(OpCode.GET_ALL_CHILDREN_NUMBER, of(path))),
                frame("addWatch", Need.READ, path -> request(OpCode.ADD_WATCH, of(path).int32(0))),
                frame("addWatch, recursive", Need.READ, path -> Requests.watchTree(1, path)),
                frame("filteredList", Need.LIST, path -> KeeperRequests.filteredList(path, ALL)),
                frame("listWithData", Need.CHILD_DATA, path -> KeeperRequests.listWithStatAndData(path, ALL)),
                frame("listRecursive", Need.READ, path -> KeeperRequests.listRecursive(path, ANY)),
                frame("checkNotExists", Need.STAT, path -> KeeperRequests.checkNotExists(path, ANY)),
                frame("checkStat", Need.STAT, path -> KeeperRequests.checkStat(path, KeeperRequests.anyStat())));
    }

    private static List<RuledWay> writes() {
        return List.of(
                frame("create", Need.CREATE, path -> Requests.create(1, path, "", 0)),
                frame("create, sequential", Need.SIBLING, path -> Requests.create(1, path, "", SEQUENTIAL)),
                frame("create, a number", Need.CHILD, path -> Requests.create(1, path + "/", "", SEQUENTIAL)),
                frame("create2", Need.CREATE, path -> creation(OpCode.CREATE_2, path, 0)),
                frame("createContainer", Need.CREATE, path -> creation(OpCode.CREATE_CONTAINER, path, CONTAINER)),
                frame("createIfNotExists", Need.CREATE, path -> KeeperRequests.createIfNotExists(path, "", 0)),
                frame("setData", Need.WRITE, path -> Requests.setData(1, path, TenantTree.dataOf(path))),
                frame("setAcl", Need.ADMIN, path -> request(OpCode.SET_ACL, openAcl(path))),
                frame("delete", Need.DELETE, path -> Requests.delete(1, path)),
                frame("tryRemove", Need.DELETE, path -> KeeperRequests.tryRemove(path, ANY)),
                frame("removeRecursive", Need.DELETE, path -> KeeperRequests.removeRecursive(path, ANY)));
    }

    private static List<RuledWay> multis() {
        return List.of(
                part("multi, check", Need.STAT, path -> request(OpCode.CHECK, of(path).int32(ANY))),
                part("multi, create", Need.CREATE, path -> Requests.create(1, path, "", 0)),
                part("multi, createIfNotExists", Need.CREATE, path -> KeeperRequests.createIfNotExists(path, "", 0)),
                part("multi, setData", Need.WRITE, path -> Requests.setData(1, path, TenantTree.dataOf(path))),
                part("multi, removeRecursive", Need.DELETE, path -> KeeperRequests.removeRecursive(path, ANY)),
                partRead("multiRead, getData", Need.DATA, Visit::zooKeeper, path -> Requests.getData(1, path)),
                partRead("multiRead, getChildren", Need.LIST, Visit::zooKeeper, path -> Requests.getChildren(1, path)),
                partRead("ClickHouse, exists", Need.STAT, Visit::clickHouse, path -> Requests.exists(1, path)),
                partRead("ClickHouse, getData", Need.DATA, Visit::clickHouse, path -> Requests.getData(1, path)));
    }

    private static List<RuledWay> reserved() {
        String root = ReservedPathWays.ROOT;
        return List.of(
                frame("children", Need.LIST, path -> Requests.getData(1, root + "/children/1000=" + path)),
                frame("kinds", Need.STAT, path -> Requests.getData(1, root + "/kinds/elsewhere/" + path)),
                frame("subtree", Need.LIST, path -> Requests.getData(1, root + "/subtree/sda,9,100000" + path)),
                frame("changes", Need.READ, path -> Requests.getData(1, root + "/changes/0x100000001" + path)),
                frame("sequence", Need.CHILD, path -> Requests.setData(1, root + "/sequence" + path, "0")),
                frame("tree", Need.DELETE, path -> Requests.delete(1, root + "/tree" + path)),
                frame("quota", Need.LIST, path -> Requests.getChildren(1, "/zookeeper/quota" + path)));
    }

    private static List<RuledWay> routes() {
        String acl = "{\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"permissions\":\"cdrwa\"}]}";
        return List.of(
                route("GET /v1/znodes%s?children=previews", Need.DATA, ""),
                route("GET /v1/znodes%s?encoding=none", Need.STAT, ""),
                route("GET /v1/znodes%s?encoding=none&wait=1", Need.STAT, ""),
                route("POST /v1/znodes%s", Need.CREATE, ""),
                route("DELETE /v1/znodes%s?recursive=true", Need.DELETE, ""),
                route("GET /v1/acls%s", Need.ACL, ""),
                route("PUT /v1/acls%s", Need.ADMIN, acl),
                route("GET /v1/trees%s", Need.READ, ""),
                route("GET /v1/search%s?name=a", Need.LIST, ""),
                route("GET /v1/matches%s?text=a&values=true", Need.LIST, ""),
                route("GET /v1/queues%s", Need.LIST, ""),
                route("GET /v1/exports%s?open=true", Need.READ, ""),
                route("POST /v1/plans?root=%s", Need.READ, "{}"),
                route("GET /v1/revisions%s", Need.READ, ""),
                route("GET /v1/changes%s", Need.READ, ""),
                route("GET /v1/locks%s", Need.READ, ""),
                route("GET /v1/watches%s", Need.READ, ""),
                route("POST /v1/transactions", Need.DELETE, "{\"steps\":[{\"delete\":\"%s\"}]}"),
                route("POST /v1/imports?dryRun=true", Need.DELETE, "{\"steps\":[{\"delete\":\"%s\"}]}"));
    }

    private static WireWriter of(String path) {
        return new WireWriter().text(path);
    }

    private static WireWriter openAcl(String path) {
        return of(path).int32(1).int32(31).text("world").text("anyone").int32(ANY);
    }

    private static Request request(int opCode, WireWriter body) {
        return new Request(1, opCode, body.toBytes());
    }

    private static Request creation(int opCode, String path, int flags) {
        return new Request(1, opCode, Requests.create(1, path, "", flags).body());
    }

    private static RuledWay frame(String name, Need need, Function<String, Request> request) {
        return new RuledWay(name, need, (visit, path) -> {
            Received.Reply reply = visit.zooKeeper().call(request.apply(path), soon());
            return new Seen(reply.error() != NO_AUTH, new String(reply.body().toArray(), ISO_8859_1));
        });
    }

    private static RuledWay part(String name, Need need, Function<String, Request> request) {
        return new RuledWay(
                name,
                need,
                (visit, path) -> firstPart(visit.zooKeeper(), KeeperRequests.multi(List.of(request.apply(path)))));
    }

    private static RuledWay partRead(
            String name, Need need, Function<Visit, RawClient> client, Function<String, Request> request) {
        return new RuledWay(
                name,
                need,
                (visit, path) ->
                        firstPart(client.apply(visit), KeeperRequests.multiRead(List.of(request.apply(path)))));
    }

    private static Seen firstPart(RawClient client, Request multi) throws Exception {
        Received.Reply reply = client.call(multi, soon());
        WireReader header = new WireReader(reply.body());
        header.int32();
        header.bool();
        return new Seen(header.int32() != NO_AUTH, new String(reply.body().toArray(), ISO_8859_1));
    }

    private static RuledWay route(String line, Need need, String json) {
        return new RuledWay(line, need, (visit, path) -> {
            String[] parts = line.replace("%s", path).split(" ", 2);
            String login =
                    Base64.getEncoder().encodeToString(visit.tenant().login().getBytes(UTF_8));
            HttpRequest request = HttpRequest.newBuilder(visit.server().uri(Caller.CERTIFICATE, parts[1]))
                    .method(parts[0], HttpRequest.BodyPublishers.ofString(json.replace("%s", path)))
                    .header("Content-Type", json.isEmpty() ? "application/octet-stream" : "application/json")
                    .header("Authorization", "Basic " + login)
                    .timeout(Duration.ofMinutes(1))
                    .build();
            HttpResponse<InputStream> reply =
                    visit.server().http(Caller.CERTIFICATE).send(request, HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = reply.body()) {
                if (reply.statusCode() == 400 || reply.statusCode() >= 500) {
                    throw new AssertionError(new String(body.readAllBytes(), UTF_8));
                }
                boolean isEndless = line.contains("/changes") && reply.statusCode() == 200;
                return new Seen(reply.statusCode() != 403, isEndless ? "" : new String(body.readAllBytes(), UTF_8));
            }
        });
    }
}
