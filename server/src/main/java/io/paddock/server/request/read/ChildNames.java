package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.store.ColdKey;
import io.paddock.store.NamePage;
import io.paddock.store.NamePage.Child;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads the names of a znode's children in pages, which need no more time and memory when there are a million of them.
 * The names are sorted. A client that reads all pages gets every child that exists all the time.
 *
 * <p>Thread-safe; may wait for the disk.
 */
public final class ChildNames {

    private static final int FILTERED_AT_ONCE = 1000;
    private static final NamePage NONE = new NamePage(List.of(), Optional.empty());

    private final PublishedState state;

    public ChildNames(PublishedState state) {
        this.state = state;
    }

    /**
     * Some children.
     *
     * @param error why there are none, or {@link ErrorCode#OK}
     * @param hasMore whether others may follow
     */
    public record Found(ErrorCode error, List<Child> children, boolean hasMore) {
        /** Copies the children. */
        public Found {
            children = List.copyOf(children);
        }

        /** Returns their names. */
        public List<String> names() {
            return children.stream().map(Child::name).toList();
        }
    }

    /** A page, or why there is none. */
    private record Part(ErrorCode error, NamePage page) {}

    /**
     * Returns the children whose names follow {@code after}, which need not exist.
     *
     * @param after empty for the first names
     * @param limit the number of children; there are fewer only if no others follow, or if the names are very long
     * @param identities decide whether the client may read them
     * @param access decides which of them it sees
     */
    public Found after(String path, String after, int limit, List<Identity> identities, ClientAccess access) {
        Optional<Predicate<String>> filter = access.filterFor(path);
        List<Child> found = new ArrayList<>();
        Optional<String> begin = Optional.of(after);
        long chars = 0;
        while (begin.isPresent() && found.size() < limit && chars < NamePage.CHARS_ENOUGH) {
            String last = begin.get();
            int missing = filter.isPresent() ? FILTERED_AT_ONCE : limit - found.size();
            Part part = state.read(store -> read(store, path, identities, () -> store.loadNames(path, last, missing)));
            if (part.error() != ErrorCode.OK) {
                return new Found(part.error(), List.of(), false);
            }
            List<Child> shown = part.page().children().stream()
                    .filter(child -> ReadPaths.isShown(path, child.name(), filter))
                    .toList();
            found.addAll(shown);
            chars += NamePage.charsOf(shown);
            begin = part.page().end();
        }
        return new Found(
                ErrorCode.OK,
                found.subList(0, Math.min(limit, found.size())),
                begin.isPresent() || found.size() > limit);
    }

    private Part read(
            StateStore store, String path, List<Identity> identities, Supplier<StateStore.LoadedPage> loading) {
        // Most znodes have no children and are in memory, so the disk is not necessary.
        Optional<Part> found = find(path, identities, () -> Optional.of(store.view()), Optional::empty);
        while (found.isEmpty()) {
            StateStore.LoadedPage page = loading.get();
            StateStore.Loaded znode = store.load(Set.of(new ColdKey(ColdKey.Part.ZNODE, path)));
            found = find(path, identities, () -> store.view(znode), page::current);
        }
        return found.get();
    }

    /** Returns nothing if something was not loaded or is out of date. */
    private Optional<Part> find(
            String path,
            List<Identity> identities,
            Supplier<Optional<ReadView>> views,
            Supplier<Optional<NamePage>> pages) {
        state.lock().lockShared();
        try {
            Optional<Znode> parent = views.get().flatMap(view -> view.znode(path));
            if (parent.isEmpty()) {
                return Optional.empty();
            }
            if (!parent.get().exists()) {
                return Optional.of(new Part(ErrorCode.NO_NODE, NONE));
            }
            if (!AccessCheck.allows(parent.get().acl(), Permission.READ, identities)) {
                return Optional.of(new Part(ErrorCode.NO_AUTH, NONE));
            }
            return (parent.get().stat().numChildren() == 0 ? Optional.of(NONE) : pages.get())
                    .map(page -> new Part(ErrorCode.OK, page));
        } finally {
            state.lock().unlockShared();
        }
    }
}
