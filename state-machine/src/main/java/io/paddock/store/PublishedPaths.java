package io.paddock.store;

import io.paddock.path.ZnodePath;
import io.paddock.store.GenerationChain.Live;
import io.paddock.store.NamePage.Child;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Walks the published paths without collecting them: those on disk, corrected by the live generations.
 *
 * <p>Only for the apply thread. That may be in the middle of an entry, whose end the writer would wait for. But it may
 * read the generations, and nothing is published meanwhile.
 */
record PublishedPaths(Disk disk, GenerationChain chain) {

    /** See {@link StateStore#forEachChild}. */
    void forEachChild(String parent, Predicate<String> taker) {
        Live live = chain.live();
        Map<String, PendingZnode> changed = new HashMap<>();
        for (Generation generation : List.of(live.writing(), live.current())) {
            generation.childChanges(parent).forEach(child -> changed.put(child.path(), child));
        }
        for (PendingZnode child : changed.values()) {
            if (child.exists() && !taker.test(child.name())) {
                return;
            }
        }
        String after = "";
        List<Child> page;
        do {
            page = disk.children(parent, after, Disk.ZNODES_AT_ONCE);
            for (Child child : page) {
                after = child.name();
                if (!changed.containsKey(ZnodePath.child(parent, after)) && !taker.test(after)) {
                    return;
                }
            }
        } while (page.size() == Disk.ZNODES_AT_ONCE);
    }

    /** See {@link StateStore#forEachDescendant}. Returns their number. */
    long forEachDescendant(String path, Consumer<String> taker) {
        Live live = chain.live();
        String prefix = ZnodePath.isRoot(path) ? path : path + '/';
        Map<String, Boolean> changed = new HashMap<>();
        for (Generation generation : List.of(live.writing(), live.current())) {
            for (PendingZnode pending : generation.znodes()) {
                if (pending.path().startsWith(prefix) && !pending.path().equals(path)) {
                    changed.put(pending.path(), pending.exists());
                }
            }
        }
        long count = disk.countDescendants(path, found -> {
            boolean isUnchanged = !changed.containsKey(found);
            if (isUnchanged) {
                taker.accept(found);
            }
            return isUnchanged;
        });
        changed.values().removeIf(exists -> !exists);
        changed.keySet().forEach(taker);
        return count + changed.size();
    }
}
