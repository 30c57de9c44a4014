package io.paddock.server.request.read;

import io.paddock.compact.TextSet;
import io.paddock.compact.Texts;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.tree.Znode;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Interprets paths in reads. Like ZooKeeper 3.9.5, reads do not validate paths: a znode with an invalid path does not
 * exist.
 */
public final class ReadPaths {

    private ReadPaths() {}

    /** Returns the znode at a path, or empty if the view does not know. */
    static Optional<Znode> znode(ReadView view, String path) {
        String normal = normal(path);
        return normal.startsWith("/") ? view.znode(normal) : Optional.of(Znode.ABSENT);
    }

    /** Like {@link #znode}, with the data. */
    static Optional<ReadView.Content> content(ReadView view, String path) {
        String normal = normal(path);
        return normal.startsWith("/")
                ? view.content(normal)
                : Optional.of(new ReadView.Content(Znode.ABSENT, Optional.empty()));
    }

    /** For reads, the empty path is the root (ZooKeeper 3.9.5). */
    static String normal(String path) {
        return path.isEmpty() ? "/" : path;
    }

    /** Returns the children that a listing shows. A walk through the whole tree would fail at the stored access rules. */
    static Texts shown(String parent, Texts names, Optional<Predicate<String>> filter) {
        if (filter.isEmpty() && !parent.equals(OperatorPaths.ROOT)) {
            return names;
        }
        TextSet shown = new TextSet();
        for (String name : names) {
            if (isShown(parent, name, filter)) {
                shown.add(name);
            }
        }
        return shown;
    }

    static boolean isShown(String parent, String name, Optional<Predicate<String>> filter) {
        boolean isOfRules = parent.equals(OperatorPaths.ROOT) && name.equals(ZnodePath.nameOf(ZnodePath.RULES));
        return !isOfRules && (filter.isEmpty() || filter.get().test(name));
    }

    /** Returns the record that {@code call} needs, if it needs only one. */
    public static Optional<ColdKey> recordFor(Call call) {
        return switch (call.kind()) {
            case EXISTS -> key(ColdKey.Part.ZNODE, ((Call.Exists) call).path());
            case GET_DATA -> key(ColdKey.Part.DATA, ((Call.GetData) call).path());
            case GET_ACL -> key(ColdKey.Part.ZNODE, ((Call.GetAcl) call).path());
            case WRITE,
                    RECONFIG,
                    OPERATE,
                    SYNC,
                    GET_CHILDREN,
                    COUNT_DESCENDANTS,
                    GET_EPHEMERALS,
                    WHO_AM_I,
                    MULTI_READ,
                    QUERIES,
                    CONSTANT,
                    SET_WATCHES,
                    ADD_WATCH,
                    REMOVE_WATCHES,
                    PING,
                    AUTHENTICATE,
                    SASL,
                    REFUSED -> Optional.empty();
        };
    }

    private static Optional<ColdKey> key(ColdKey.Part part, String path) {
        String normal = normal(path);
        return normal.startsWith("/") ? Optional.of(new ColdKey(part, normal)) : Optional.empty();
    }
}
