package io.paddock.cluster.compare.recipes;

/** The znodes of one set of recipes. */
record Znodes(String root) {
    /** The name of {@link #list}, which is also that of the discovered service. */
    static final String LIST = "list";

    /** The name of the child whose data changes. */
    static final String FIRST = "first";

    /** Returns the parent of the znodes that the caches and watchers follow. */
    String list() {
        return root + "/" + LIST;
    }

    String child(String name) {
        return list() + "/" + name;
    }

    String lock() {
        return root + "/lock";
    }

    String latch() {
        return root + "/latch";
    }

    /** Returns the ephemeral of the {@code PersistentNode}. */
    String member() {
        return root + "/member";
    }

    /** Returns the ephemeral by which service discovery registers an instance. */
    String registration() {
        return root + "/own/instance";
    }
}
