package io.paddock.server.ensemble.admission;

import io.paddock.server.ensemble.address.ServerAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One state of the model. A move changes a {@link #copy}. Servers have the ids 1, 2 and so on. For one thread. */
final class ModelWorld {
    final Shared shared;
    private final ModelServer[] servers;

    /** The copies that an operator has made of disks. */
    Map<Integer, ModelServer> backups = Map.of();

    /** The entries that each cluster ID has acknowledged. */
    Map<Long, ModelLog> acknowledged = Map.of();

    /** The first documented limit that the run has exceeded. */
    Oracle.Limit limit = Oracle.Limit.NONE;

    /** A part of the rule that the model disobeys, to show that the search notices. */
    enum Sabotage {
        NONE,
        VOTE_BELOW_FLOOR,
        CAMPAIGN_BELOW_FLOOR,
        KEEP_TERM,
        COUNT_UNFLUSHED,
        SKIP_CONFIRMATION,
        NEVER_VOTE_AS_LEARNER,
        NEVER_ANNOUNCE,
        FOLLOW_LINES
    }

    /** Belongs to all states of one search. */
    static final class Shared {
        final Interner interner = new Interner();
        final Map<ModelDriver.Question, Step> steps = new HashMap<>();
        Sabotage sabotage = Sabotage.NONE;
        boolean drawsMoves;
        /** The addresses of the ensemble of which this one is a copy. */
        Set<ServerAddress> original = Set.of();
    }

    ModelWorld(Shared shared, List<ModelServer> servers) {
        this.shared = shared;
        this.servers = servers.toArray(new ModelServer[0]);
    }

    ModelWorld copy() {
        ModelWorld copy = new ModelWorld(shared, servers());
        copy.backups = backups;
        copy.acknowledged = acknowledged;
        copy.limit = limit;
        return copy;
    }

    List<ModelServer> servers() {
        return Arrays.asList(servers);
    }

    ModelServer server(int id) {
        return servers[id - 1];
    }

    Set<Integer> where(Predicate<ModelServer> condition) {
        Set<Integer> ids = new TreeSet<>();
        for (ModelServer server : servers) {
            if (condition.test(server)) {
                ids.add(server.id);
            }
        }
        return ids;
    }

    void edit(int id, Consumer<ModelServer> change) {
        put(server(id).edited(change));
    }

    void put(ModelServer server) {
        servers[server.id - 1] = server.canonical(shared.interner);
    }

    ModelRaft raft() {
        return new ModelRaft(this);
    }

    ModelDriver driver(int id) {
        return new ModelDriver(this, id, () -> {});
    }

    ModelAddresses addresses() {
        return new ModelAddresses(this);
    }

    Oracle oracle() {
        return new Oracle(this);
    }

    static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        Map<K, V> changed = new TreeMap<>(map);
        changed.put(key, value);
        return changed;
    }

    static List<Set<Integer>> subsets(Set<Integer> ids) {
        List<Set<Integer>> subsets = new ArrayList<>(List.of(Set.of()));
        for (int id : ids) {
            for (Set<Integer> without : List.copyOf(subsets)) {
                Set<Integer> larger = new TreeSet<>(without);
                larger.add(id);
                subsets.add(larger);
            }
        }
        return subsets;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ModelWorld that
                && Arrays.equals(servers, that.servers)
                && limit == that.limit
                && backups.equals(that.backups)
                && acknowledged.equals(that.acknowledged);
    }

    @Override
    public int hashCode() {
        return Objects.hash(Arrays.hashCode(servers), backups, acknowledged, limit);
    }

    @Override
    public String toString() {
        return servers().stream().map(server -> "    " + server + "\n").collect(Collectors.joining())
                + "    acknowledged " + acknowledged.values() + ", exceeded limit " + limit;
    }
}
