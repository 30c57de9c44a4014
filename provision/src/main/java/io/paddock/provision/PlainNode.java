package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A znode as a {@link PlainFormat} shows it.
 *
 * @param data empty also for a znode without data
 * @param children by their names
 */
record PlainNode(String path, String data, Map<String, PlainNode> children) {

    /** Returns the root of a subtree, without the records of provisioning. Parents must come before their children. */
    static PlainNode of(String root, Collection<FetchedZnode> znodes) {
        int deepest = ZnodePaths.depth(root) + SourceNode.LEVELS_MAX;
        Map<String, PlainNode> nodes = new HashMap<>();
        for (FetchedZnode znode : znodes) {
            String path = znode.path();
            boolean isRoot = path.equals(root);
            if (!isRoot && Marker.isWithinOne(path)) {
                continue;
            }
            if (ZnodePaths.depth(path) > deepest) {
                throw unfit(path, "it is more than " + SourceNode.LEVELS_MAX + " levels below " + root);
            }
            String data = znode.content().isNull()
                    ? ""
                    : znode.content().text().orElseThrow(() -> unfit(path, "its data is not text in UTF-8"));
            PlainNode node = new PlainNode(path, data, new LinkedHashMap<>());
            nodes.put(path, node);
            if (!isRoot) {
                Objects.requireNonNull(nodes.get(ZnodePaths.parent(path)))
                        .children()
                        .put(ZnodePaths.name(path), node);
            }
        }
        return Objects.requireNonNull(nodes.get(root));
    }

    /** Returns the children in their order, if this znode is a list as {@code apply} stores one. */
    Optional<List<PlainNode>> elements() {
        List<PlainNode> elements = IntStream.range(0, children.size())
                .mapToObj(index -> children.get(ListFormat.element(index)))
                .takeWhile(Objects::nonNull)
                .toList();
        boolean isList = data.isEmpty() && !children.isEmpty() && elements.size() == children.size();
        return isList ? Optional.of(elements) : Optional.empty();
    }

    /**
     * Returns the znodes that have data or no children, by their keys. The root counts only with data, by its own name.
     *
     * @param keyOf turns a path below the root into a key
     */
    Map<String, PlainNode> flat(UnaryOperator<String> keyOf) {
        Map<String, PlainNode> byKey = new LinkedHashMap<>();
        if (!data.isEmpty()) {
            byKey.put(keyOf.apply(ZnodePaths.name(path)), this);
        }
        children.forEach((name, child) -> child.addTo(byKey, name, keyOf));
        return byKey;
    }

    private void addTo(Map<String, PlainNode> byKey, String relative, UnaryOperator<String> keyOf) {
        if (children.isEmpty() || !data.isEmpty()) {
            String key = keyOf.apply(relative);
            PlainNode other = byKey.putIfAbsent(key, this);
            if (other != null) {
                throw unfit(other.path() + " has the key '" + key + "' too");
            }
        }
        children.forEach((name, child) -> child.addTo(byKey, relative + "/" + name, keyOf));
    }

    ShellFailure unfit(String reason) {
        return unfit(path, reason);
    }

    private static ShellFailure unfit(String path, String reason) {
        return ShellFailure.refused("The file cannot hold " + path + ": " + reason);
    }
}
