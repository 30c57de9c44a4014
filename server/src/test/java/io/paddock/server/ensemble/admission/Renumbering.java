package io.paddock.server.ensemble.admission;

import io.paddock.server.ensemble.admission.ModelServer.Status;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * Makes the counters of one server canonical. The rule only compares them, so the starts that no disk remembers can be
 * left out. A server that has restarted then returns to a state that the search knows.
 */
record Renumbering(ModelWorld world, int id) {
    void apply() {
        if (world.server(id).starts < 2
                || !world.where(server -> !server.stale.isEmpty()).isEmpty()) {
            return;
        }
        BitSet remembered = new BitSet();
        remembered.set(0);
        remembered.set(world.server(id).starts);
        world.servers().forEach(holder -> collect(holder, remembered));
        world.backups.values().forEach(holder -> collect(holder, remembered));
        int forgotten = remembered.nextClearBit(0);
        if (forgotten < world.server(id).starts) {
            LongUnaryOperator lower =
                    number -> number / ModelServer.START_MS > forgotten ? number - ModelServer.START_MS : number;
            world.servers().stream()
                    .filter(holder -> holder.starts > 0 && holder.status != Status.FOREIGN)
                    .toList()
                    .forEach(holder -> world.put(renumbered(holder, lower)));
            world.backups = new TreeMap<>(world.backups);
            world.backups.replaceAll((owner, copy) -> renumbered(copy, lower).canonical(world.shared.interner));
            world.edit(id, next -> next.starts--);
            apply();
        }
    }

    private void collect(ModelServer holder, BitSet starts) {
        Consumer<Long> add = number -> starts.set((int) (number / ModelServer.START_MS));
        RollbackCounters counters = holder.stored.counters();
        add.accept(counters.seenOf(id));
        add.accept(counters.starts().getOrDefault(id, 0L));
        if (holder.id == id) {
            add.accept(counters.incarnation());
            add.accept(counters.announcedToAll());
            counters.announced().values().forEach(add);
        }
    }

    private ModelServer renumbered(ModelServer holder, LongUnaryOperator lower) {
        return holder.edited(next -> {
            next.stored = renumbered(holder.id, next.stored, lower);
            next.state = next.state.with(renumbered(holder.id, next.state.record(), lower));
        });
    }

    private ServerRecord renumbered(int holder, ServerRecord record, LongUnaryOperator lower) {
        RollbackCounters old = record.counters();
        LongUnaryOperator own = holder == id ? lower : LongUnaryOperator.identity();
        Map<Integer, Long> announced = new TreeMap<>(old.announced());
        Map<Integer, Long> seen = new TreeMap<>(old.seen());
        Map<Integer, Long> starts = new TreeMap<>(old.starts());
        announced.replaceAll((peer, number) -> own.applyAsLong(number));
        seen.computeIfPresent(id, (peer, number) -> lower.applyAsLong(number));
        starts.computeIfPresent(id, (peer, number) -> lower.applyAsLong(number));
        return record.with(new RollbackCounters(
                own.applyAsLong(old.incarnation()), own.applyAsLong(old.announcedToAll()), announced, seen, starts));
    }
}
