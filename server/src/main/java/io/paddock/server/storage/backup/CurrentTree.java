package io.paddock.server.storage.backup;

import io.paddock.command.EnsembleFormat;
import io.paddock.command.FormatFeature;
import io.paddock.path.ZnodePath;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.List;

/** The tree that holds an upload, and that a restore replaces. Its methods may wait for the disk. */
public interface CurrentTree {

    /** Returns a znode, or {@link Znode#ABSENT}. */
    Znode znode(String path);

    /** Returns the data of a znode that existed a moment ago. */
    Bytes data(String path);

    /** Returns the paths of the stored access rules that a restore keeps, parents first. */
    default List<String> keptRules() {
        return List.of();
    }

    /** Returns whether the format of the ensemble has the quotas of tenants. */
    default boolean hasStrictQuotas() {
        return false;
    }

    /** Returns the tree in a store, for the apply thread only. */
    static CurrentTree in(StateStore store) {
        return in(store, EnsembleFormat.CURRENT);
    }

    /** Returns the tree in a store of an ensemble with this format, for the apply thread only. */
    static CurrentTree in(StateStore store, int format) {
        return new CurrentTree() {
            @Override
            public List<String> keptRules() {
                List<String> paths = new ArrayList<>();
                if (FormatFeature.TENANTS.isIn(format)
                        && store.znode(ZnodePath.RULES).exists()) {
                    paths.addAll(List.of(ZnodePath.parentOf(ZnodePath.RULES), ZnodePath.RULES));
                    store.forEachChild(ZnodePath.RULES, name -> paths.add(ZnodePath.child(ZnodePath.RULES, name)));
                }
                return paths.stream().sorted().toList();
            }

            @Override
            public boolean hasStrictQuotas() {
                return FormatFeature.TENANTS.isIn(format);
            }

            @Override
            public Znode znode(String path) {
                return store.znode(path);
            }

            @Override
            public Bytes data(String path) {
                return store.data(path);
            }
        };
    }
}
