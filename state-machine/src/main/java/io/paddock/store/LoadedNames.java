package io.paddock.store;

import io.paddock.path.ZnodePath;
import io.paddock.store.GenerationChain.Since;
import io.paddock.store.NamePage.Child;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A page of children as the disk had them, which the generations since then update. Immutable.
 *
 * <p>The disk sorts names by their bytes. Java's order of strings is the same, because a name has no surrogates.
 */
final class LoadedNames implements StateStore.LoadedPage {

    private final GenerationChain chain;
    private final String parent;
    private final String after;
    private final List<Child> onDisk;
    private final Optional<String> end;
    private final long asOf;

    private LoadedNames(
            GenerationChain chain, String parent, String after, List<Child> onDisk, Optional<String> end, long asOf) {
        this.chain = chain;
        this.parent = parent;
        this.after = after;
        this.onDisk = onDisk;
        this.end = end;
        this.asOf = asOf;
    }

    /** Reads a page from disk, without a lock. */
    static LoadedNames read(Disk disk, GenerationChain chain, String parent, String after, int limit) {
        // Read this first: the disk may then have more than these generations, but never less.
        long asOf = chain.retiredNumber();
        List<Child> children = new ArrayList<>();
        Optional<String> end = Optional.of(after);
        for (long chars = 0; end.isPresent() && children.size() < limit && chars < NamePage.CHARS_ENOUGH; ) {
            int wanted = Math.min(Disk.ZNODES_AT_ONCE, limit - children.size());
            List<Child> some = disk.children(parent, end.get(), wanted);
            children.addAll(some);
            chars += NamePage.charsOf(some);
            end = some.size() < wanted
                    ? Optional.empty()
                    : Optional.of(some.get(wanted - 1).name());
        }
        return new LoadedNames(chain, parent, after, children, end, asOf);
    }

    @Override
    public Optional<NamePage> current() {
        return chain.since(asOf).map(this::updated);
    }

    private NamePage updated(Since since) {
        SortedMap<String, Boolean> children = new TreeMap<>();
        onDisk.forEach(child -> children.put(child.name(), child.isParent()));
        List<Generation> later = new ArrayList<>(since.retired());
        later.add(since.live().writing());
        later.add(since.live().current());
        later.forEach(generation -> addAndRemove(children, generation));
        List<Child> page = new ArrayList<>(children.size());
        children.forEach((name, wasParent) -> page.add(new Child(name, isParent(name, wasParent, later))));
        return new NamePage(page, end);
    }

    private void addAndRemove(SortedMap<String, Boolean> children, Generation generation) {
        for (PendingZnode child : generation.childChanges(parent)) {
            String name = child.name();
            if (name.compareTo(after) > 0 && (end.isEmpty() || name.compareTo(end.get()) <= 0)) {
                if (child.exists()) {
                    children.putIfAbsent(name, false);
                } else {
                    children.remove(name);
                }
            }
        }
    }

    private boolean isParent(String name, boolean wasParent, List<Generation> later) {
        String path = ZnodePath.child(parent, name);
        boolean isParent = wasParent;
        for (Generation generation : later) {
            Znode changed = generation.find(path).znode();
            isParent = changed.exists() ? changed.stat().numChildren() > 0 : isParent;
        }
        return isParent;
    }
}
