package io.paddock.server.admin.load;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import io.paddock.server.ensemble.protocol.DescribeLoad;
import io.paddock.server.metrics.Load;
import io.paddock.server.request.read.ZnodePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Merges the loads of all members. Thread-safe; may wait for two seconds and for the disk. */
public final class LoadReports {
    /** A report has so many clients and subtrees by each measure. */
    private static final int ROWS = 20;

    /** A subtree adds nothing to a report if one child causes this part of its load by every measure. */
    private static final double EXPLAINED = 0.9;

    private static final Comparator<Load> BY_REQUESTS = Comparator.comparingDouble(Load::requests)
            .thenComparingDouble(Load::watches)
            .reversed();

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<SortedMap<Integer, Optional<DescribeLoad.Reply>>> members;
    private final ZnodePermissions permissions;

    @GuardedBy("this")
    private SortedMap<Integer, Optional<DescribeLoad.Reply>> last = new TreeMap<>();

    @GuardedBy("this")
    private long askedNanos;

    /** @param members returns the answers of {@link OwnLoad} by server */
    public LoadReports(
            Supplier<SortedMap<Integer, Optional<DescribeLoad.Reply>>> members, ZnodePermissions permissions) {
        this.members = members;
        this.permissions = permissions;
    }

    /** Returns the load. A path that these identities could not find by listing children counts only for its ancestors. */
    public LoadReport read(List<Identity> identities) {
        Map<String, Boolean> readable = new HashMap<>();
        return merge(
                answers(),
                parent -> readable.computeIfAbsent(
                        parent, first -> (permissions.of(parent, identities).orElse(0) & Permission.READ) != 0));
    }

    /** Requests within a second share the answers, so that they do not each wait for a silent server. */
    private synchronized SortedMap<Integer, Optional<DescribeLoad.Reply>> answers() {
        if (last.isEmpty() || System.nanoTime() - askedNanos > FRESH_NANOS) {
            last = members.get();
            askedNanos = System.nanoTime();
        }
        return last;
    }

    /** @param isReadable whether the caller may list a znode. A deleted one may have been closed to it, so it may not */
    static LoadReport merge(SortedMap<Integer, Optional<DescribeLoad.Reply>> answers, Predicate<String> isReadable) {
        Load total = Load.NONE;
        Map<Long, LoadReport.Client> clients = new HashMap<>();
        Map<String, Load> subtrees = new HashMap<>();
        Map<String, Map<Long, Load>> shares = new HashMap<>();
        List<Integer> silent = new ArrayList<>();
        for (Map.Entry<Integer, Optional<DescribeLoad.Reply>> server : answers.entrySet()) {
            if (server.getValue().isEmpty()) {
                silent.add(server.getKey());
                continue;
            }
            DescribeLoad.Reply reply = server.getValue().get();
            total = total.plus(reply.total());
            for (DescribeLoad.Client client : reply.clients()) {
                clients.merge(
                        client.session(),
                        new LoadReport.Client(client.session(), client.address(), server.getKey(), client.load()),
                        LoadReports::moved);
            }
            reply.subtrees().forEach(subtree -> subtrees.merge(subtree.path(), subtree.load(), Load::plus));
            reply.shares()
                    .forEach(share -> shares.computeIfAbsent(share.path(), _ -> new HashMap<>())
                            .merge(share.session(), share.load(), Load::plus));
        }
        subtrees.keySet().removeIf(path -> !isVisible(path, isReadable));
        return new LoadReport(total, heaviestClients(clients), heaviestSubtrees(subtrees, shares), silent);
    }

    /** Combines the loads of a session that has moved between servers. */
    private static LoadReport.Client moved(LoadReport.Client one, LoadReport.Client other) {
        LoadReport.Client connected = one.address().isEmpty() ? other : one;
        return new LoadReport.Client(
                one.session(),
                connected.address(),
                connected.server(),
                one.load().plus(other.load()));
    }

    private static boolean isVisible(String path, Predicate<String> isReadable) {
        return ZnodePath.isRoot(path)
                || (isReadable.test(ZnodePath.parentOf(path)) && isVisible(ZnodePath.parentOf(path), isReadable));
    }

    private static List<LoadReport.Client> heaviestClients(Map<Long, LoadReport.Client> clients) {
        Map<Long, Load> loads = new HashMap<>();
        clients.forEach((session, client) -> loads.put(session, client.load()));
        return LoadTable.heaviest(loads, ROWS).keySet().stream()
                .sorted()
                .map(clients::get)
                .sorted(Comparator.comparing(LoadReport.Client::load, BY_REQUESTS))
                .toList();
    }

    private static List<LoadReport.Subtree> heaviestSubtrees(
            Map<String, Load> all, Map<String, Map<Long, Load>> shares) {
        Map<String, Load> distinct = new HashMap<>(all);
        all.forEach((path, load) -> {
            String parent = ZnodePath.isRoot(path) ? path : ZnodePath.parentOf(path);
            if (!ZnodePath.isRoot(parent) && all.containsKey(parent) && explains(load, all.get(parent))) {
                distinct.remove(parent);
            }
        });
        return new TreeMap<>(LoadTable.heaviest(distinct, ROWS))
                .entrySet().stream()
                        .map(entry -> new LoadReport.Subtree(
                                entry.getKey(),
                                entry.getValue(),
                                LoadTable.heaviest(shares.getOrDefault(entry.getKey(), Map.of()), 1)))
                        .sorted(Comparator.comparing(LoadReport.Subtree::load, BY_REQUESTS))
                        .toList();
    }

    private static boolean explains(Load child, Load parent) {
        return Load.MEASURES.stream()
                .allMatch(measure -> measure.applyAsDouble(child) >= EXPLAINED * measure.applyAsDouble(parent));
    }
}
