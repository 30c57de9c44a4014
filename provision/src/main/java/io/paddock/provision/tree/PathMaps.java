package io.paddock.provision.tree;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Builds large maps in the order of {@link ZnodePaths#ORDER}. Inserting one path after the other compares each with
 * some thirty others. Paths arrive nearly sorted, so sorting them needs about two comparisons for each, and {@link
 * TreeMap} copies a sorted map without any.
 */
public final class PathMaps {

    private PathMaps() {}

    /** Returns the values by their paths. Of several values with one path, the last one counts. */
    public static <V> NavigableMap<String, V> of(Collection<V> values, Function<V, String> path) {
        List<Map.Entry<String, V>> entries = new ArrayList<>(values.size());
        values.forEach(value -> entries.add(Map.entry(path.apply(value), value)));
        entries.sort(Map.Entry.comparingByKey(ZnodePaths.ORDER));
        List<Map.Entry<String, V>> distinct = new ArrayList<>(entries.size());
        for (Map.Entry<String, V> entry : entries) {
            if (!distinct.isEmpty() && distinct.getLast().getKey().equals(entry.getKey())) {
                distinct.removeLast();
            }
            distinct.add(entry);
        }
        return new Sorted<>(distinct).copy();
    }

    /** Presents sorted entries to the constructor of {@link TreeMap}. */
    @SuppressWarnings("JdkObsolete") // that constructor takes this type
    private static final class Sorted<V> extends AbstractMap<String, V> implements SortedMap<String, V> {
        private final List<Entry<String, V>> entries;

        Sorted(List<Entry<String, V>> entries) {
            this.entries = entries;
        }

        @Override
        public Set<Entry<String, V>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public Iterator<Entry<String, V>> iterator() {
                    return entries.iterator();
                }

                @Override
                public int size() {
                    return entries.size();
                }
            };
        }

        @Override
        public Comparator<String> comparator() {
            return ZnodePaths.ORDER;
        }

        private NavigableMap<String, V> copy() {
            return new TreeMap<>(this);
        }

        @Override
        public SortedMap<String, V> subMap(String from, String to) {
            return copy().subMap(from, to);
        }

        @Override
        public SortedMap<String, V> headMap(String to) {
            return copy().headMap(to);
        }

        @Override
        public SortedMap<String, V> tailMap(String from) {
            return copy().tailMap(from);
        }

        @Override
        public String firstKey() {
            return entries.getFirst().getKey();
        }

        @Override
        public String lastKey() {
            return entries.getLast().getKey();
        }
    }
}
