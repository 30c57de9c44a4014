package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.soon;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.cluster.access.DrawnRules.Tenant;
import io.paddock.cluster.access.RuledWays.RuledWay;
import io.paddock.cluster.access.RuledWays.Visit;
import io.paddock.cluster.access.Way.Seen;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.KeeperRequests;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;

/** Lets the tenants of {@link DrawnRules} try each of the {@link RuledWays} on a tree without ACLs, and finds the faults. */
final class TenantTree {
    private final GuardedServer server;
    private final DrawnRules rules;
    private final Random random;
    private final List<String> faults = new ArrayList<>();
    private final Set<String> outcomes;
    private Map<String, String> state = Map.of();

    /** @param outcomes gets each way with whether it was allowed */
    TenantTree(GuardedServer server, Random random, Set<String> outcomes) {
        this.server = server;
        this.rules = new DrawnRules(random);
        this.random = random;
        this.outcomes = outcomes;
    }

    static String dataOf(String path) {
        return "<data of " + path + ">";
    }

    List<String> faults() throws Exception {
        server.useRules(rules.text());
        plant();
        for (int user = 0; user < DrawnRules.USERS; user++) {
            // The HTTP client cannot choose its address.
            Tenant tenant = new Tenant("user" + user, user % 3 == 0 ? "127.0.0.2" : "127.0.0.1");
            try (RawClient zooKeeper = connect(tenant, Handshake.forNewSession(GuardedServer.TIMEOUT_MS));
                    RawClient clickHouse = connect(tenant, KeeperRequests.handshake(GuardedServer.TIMEOUT_MS))) {
                restoreWatches(tenant, zooKeeper);
                clickHouse.call(Requests.authenticate(tenant.login()), soon());
                clickHouse.call(KeeperRequests.discovery(), soon());
                for (RuledWay way : RuledWays.all()) {
                    Tenant caller = way.isHttp() ? new Tenant(tenant.user(), "127.0.0.1") : tenant;
                    attempt(way, new Visit(server, caller, zooKeeper, clickHouse), DrawnRules.anyPath(random));
                }
                zooKeeper.events().stream()
                        .filter(event -> !RuledWays.Need.STAT.isMet(rules, tenant, event.path()))
                        .forEach(event -> faults.add(tenant + " hears " + event));
            }
        }
        return faults.isEmpty()
                ? faults
                : Stream.concat(faults.stream(), Stream.of(rules.text())).toList();
    }

    private RawClient connect(Tenant tenant, Handshake hello) throws Exception {
        RawClient client =
                RawClient.connectFrom(tenant.address(), server.process().address());
        client.handshake(hello, soon());
        return client;
    }

    /** Each watch has missed its event, which the tenant must get exactly if it has the grant, before or after its login. */
    private void restoreWatches(Tenant tenant, RawClient client) throws Exception {
        List<String> paths = Stream.concat(DrawnRules.EXISTING.stream(), DrawnRules.MISSING.stream())
                .toList();
        Request watches = new Request(
                1,
                OpCode.SET_WATCHES,
                new WireWriter()
                        .int64(0)
                        .texts(paths)
                        .texts(List.of())
                        .texts(paths)
                        .toBytes());
        Request login = Requests.authenticate(tenant.login());
        for (Request request : random.nextBoolean() ? List.of(watches, login) : List.of(login, watches)) {
            client.call(request, soon());
        }
        client.call(Requests.sync(2, "/"), soon());
        List<String> expected = Stream.concat(
                        paths.stream().filter(path -> RuledWays.Need.STAT.isMet(rules, tenant, path)),
                        paths.stream().filter(path -> RuledWays.Need.LIST.isMet(rules, tenant, path)))
                .sorted()
                .toList();
        List<String> heard =
                client.events().stream().map(Received.Event::path).sorted().toList();
        if (!heard.equals(expected)) {
            faults.add(tenant + " restores " + heard + " instead of " + expected);
        }
    }

    private void attempt(RuledWay way, Visit visit, String path) throws Exception {
        String place = way.name() + " at " + path + " as " + visit.tenant();
        Seen seen = way.attempt().at(visit, path);
        outcomes.add(way.name() + " " + seen.isAllowed());
        if (seen.isAllowed() != way.need().isMet(rules, visit.tenant(), path)) {
            faults.add(place + (seen.isAllowed() ? " is allowed" : " is denied"));
        }
        DrawnRules.EXISTING.stream()
                .filter(znode -> seen.text().contains(dataOf(znode)) && !rules.grants(visit.tenant(), "r", znode))
                .forEach(znode -> faults.add(place + " shows " + znode));
        if (way.need() == RuledWays.Need.LIST
                && !way.isHttp()
                && seen.isAllowed()
                && DrawnRules.EXISTING.contains(path)) {
            checkListing(visit, path, place);
        }
        if (way.need().compareTo(RuledWays.Need.ACL) < 0) {
            return;
        }
        Map<String, String> after = read();
        Set<String> changed = Stream.concat(state.keySet().stream(), after.keySet().stream())
                .filter(znode -> !state.getOrDefault(znode, "").equals(after.getOrDefault(znode, "")))
                .collect(Collectors.toCollection(TreeSet::new));
        changed.stream()
                .filter(znode -> !seen.isAllowed() || !rules.grants(visit.tenant(), "cdwa", znode))
                .forEach(znode -> faults.add(place + " changes " + znode));
        if (!changed.isEmpty()) {
            plant();
        }
    }

    private void checkListing(Visit visit, String path, String place) throws Exception {
        List<String> expected = DrawnRules.childrenOf(path)
                .filter(child -> RuledWays.Need.LIST.isMet(rules, visit.tenant(), child))
                .map(child -> child.substring(path.length() + 1))
                .toList();
        WireReader reply = new WireReader(
                visit.zooKeeper().call(Requests.getChildren(1, path), soon()).body());
        List<String> listed = reply.texts().stream().sorted().toList();
        if (!listed.equals(expected)) {
            faults.add(place + " lists " + listed + " instead of " + expected);
        }
    }

    private Map<String, String> read() throws KeeperException, InterruptedException {
        Map<String, String> found = new TreeMap<>();
        if (server.root().exists("/t", false) != null) {
            for (String path : ZKUtil.listSubTreeBFS(server.root(), "/t")) {
                Stat stat = server.root().exists(path, false);
                found.put(path, stat.getCzxid() + " " + stat.getMzxid() + " " + stat.getAversion());
            }
        }
        return found;
    }

    private void plant() throws KeeperException, InterruptedException {
        if (server.root().exists("/t", false) != null) {
            server.root().delete(ReservedPathWays.ROOT + "/tree/t", Integer.MAX_VALUE);
        }
        server.root()
                .multi(DrawnRules.EXISTING.stream()
                        .map(path -> Op.create(
                                path, dataOf(path).getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .toList());
        state = read();
    }
}
