/**
 * The requests and pages in which a ZooKeeper client reads a subtree from Paddock. It knows neither the server nor
 * ZooKeeper's client.
 */
@NullMarked
package io.paddock.subtree;

import org.jspecify.annotations.NullMarked;
