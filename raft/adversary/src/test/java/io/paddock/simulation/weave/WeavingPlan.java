package io.paddock.simulation.weave;

import java.util.List;

/**
 * Decides what a simulation weaves in addition to the JDK's threads and locks. The agent creates it by name, before it
 * loads the product.
 */
public interface WeavingPlan {

    /** Adds the methods that the product calls instead of others. */
    void substitute(Substitutes substitutes);

    /** Prefixes of the classes to weave, with slashes. */
    List<String> product();

    /** Prefixes of classes that are not woven, although they are part of the product. */
    List<String> exceptions();
}
