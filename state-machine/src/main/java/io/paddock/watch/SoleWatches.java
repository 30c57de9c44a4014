package io.paddock.watch;

import io.paddock.budget.MemoryBudget;
import io.paddock.compact.SeededHash;
import io.paddock.compact.SlotTable;
import io.paddock.compact.TextSet;
import io.paddock.compact.Texts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The paths that have only one watcher. Almost all paths are here when a client watches a million of them.
 *
 * <p>Guarded by the lock of its {@link WatchTable}.
 */
final class SoleWatches<W> {

    /*
     * A group has the paths that one client watches with the same kinds, as bytes. One hash table for all groups leads from a path to its
     * group. So a watch takes a few dozen bytes and no object.
     */

    /** The heap of a watch in addition to its path: a slot in each of two hash tables. */
    static final long WATCH_BYTES = 35;
    /** The heap of a group without paths. */
    private static final long GROUP_BYTES = 350;

    private final MemoryBudget budget;
    private final SlotTable slots = new SlotTable();
    private final List<Group<W>> groups = new ArrayList<>();
    /** The indexes in {@link #groups} that can be used again. */
    private final Deque<Integer> free = new ArrayDeque<>();

    private final Map<W, List<Group<W>>> byWatcher = new HashMap<>();
    private final PathWatches<W> none = new PathWatches<>();
    /** Replaces groups that are gone, so that the list does not keep their clients in memory. */
    private final Group<W> closed = new Group<>(0, none, new TextSet());

    /**
     * The paths that a client watches with the same kinds.
     *
     * @param index where the group is in the list
     * @param watches the client and the kinds
     */
    record Group<W>(int index, PathWatches<W> watches, TextSet paths) {}

    SoleWatches(MemoryBudget budget) {
        this.budget = budget;
    }

    boolean isEmpty() {
        return slots.size() == 0;
    }

    /** Returns the watch on a path, which cannot be changed, or an empty object. */
    PathWatches<W> find(String path) {
        if (isEmpty()) {
            return none;
        }
        int slot = slotOf(path);
        return slots.isUsed(slot) ? groups.get(slots.place(slot)).watches() : none;
    }

    /** Returns the slot of a path, or a free one. */
    private int slotOf(String path) {
        int hash = hash(path);
        int slot = slots.first(hash);
        while (slots.isUsed(slot)
                && !(slots.hasHash(slot, hash)
                        && groups.get(slots.place(slot)).paths().contains(path))) {
            slot = slots.next(slot);
        }
        return slot;
    }

    private static int hash(String path) {
        return (int) SeededHash.of(path.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a watch on a path that is not here yet. */
    void add(String path, W watcher, int kinds) {
        Group<W> group = groupOf(watcher, kinds);
        long before = group.paths().utf8Bytes();
        group.paths().add(path);
        slots.add(hash(path), group.index());
        budget.addLasting(WATCH_BYTES + group.paths().utf8Bytes() - before);
    }

    private Group<W> groupOf(W watcher, int kinds) {
        List<Group<W>> own = byWatcher.computeIfAbsent(watcher, key -> new ArrayList<>(1));
        for (Group<W> group : own) {
            if (group.watches().kindsOf(watcher) == kinds) {
                return group;
            }
        }
        int index = free.isEmpty() ? groups.size() : free.pop();
        Group<W> group = new Group<>(index, PathWatches.shared(watcher, kinds), new TextSet());
        if (index == groups.size()) {
            groups.add(group);
        } else {
            groups.set(index, group);
        }
        own.add(group);
        budget.addLasting(GROUP_BYTES);
        return group;
    }

    /** Removes the watch on a path, which must be here. */
    void remove(String path) {
        int slot = slotOf(path);
        Group<W> group = groups.get(slots.place(slot));
        slots.remove(slot);
        long before = group.paths().utf8Bytes();
        group.paths().remove(path);
        budget.addLasting(group.paths().utf8Bytes() - before - WATCH_BYTES);
        if (group.paths().isEmpty()) {
            W watcher = group.watches().first();
            List<Group<W>> own = byWatcher.get(watcher);
            own.remove(group);
            if (own.isEmpty()) {
                byWatcher.remove(watcher);
            }
            close(group);
        }
    }

    private void close(Group<W> group) {
        groups.set(group.index(), closed);
        free.push(group.index());
        budget.addLasting(-GROUP_BYTES);
    }

    /**
     * The paths of a client that is gone. Nobody finds them any more, but their slots are still in use.
     *
     * @param paths the path whose slot is removed next
     */
    record Leftover<W>(Group<W> group, Texts.Cursor paths) {}

    /** Hides all watches of a client. The caller frees the slots of each group, and then the group itself. */
    List<Leftover<W>> hide(W watcher) {
        List<Group<W>> own = byWatcher.remove(watcher);
        if (own == null) {
            return List.of();
        }
        own.forEach(group -> groups.set(group.index(), closed));
        return own.stream()
                .map(group -> new Leftover<>(group, group.paths().cursor()))
                .toList();
    }

    /** Frees the slot of the next path. Returns false if there is none. */
    boolean freeNext(Leftover<W> leftover) {
        Texts.Cursor paths = leftover.paths();
        if (!paths.next()) {
            return false;
        }
        int hash = (int) SeededHash.of(paths.array(), paths.offset(), paths.length());
        slots.remove(slots.slotOf(hash, leftover.group().index()));
        return true;
    }

    /** Frees a group without slots. */
    void free(Group<W> group) {
        if (isEmpty()) {
            slots.clear();
        }
        budget.addLasting(-group.paths().utf8Bytes() - group.paths().size() * WATCH_BYTES);
        close(group);
    }

    /** Returns the watches of a client. */
    List<Group<W>> of(W watcher) {
        return byWatcher.getOrDefault(watcher, List.of());
    }

    /** Returns the watches of each client. */
    Map<W, List<Group<W>>> byWatcher() {
        return byWatcher;
    }
}
