package io.paddock.simulation.disk;

import java.util.TreeMap;

/** The names that programs see, and those that survive a power loss. */
final class Directory implements Node {
    TreeMap<String, Node> names = new TreeMap<>();
    final TreeMap<String, Node> durableNames = new TreeMap<>();
}
