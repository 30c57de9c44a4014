/**
 * Runs multithreaded programs in simulated time, one thread at a time, in an order that a seed decides. Woven classes
 * use it in place of the JVM's threads, locks and clocks. It does not depend on Raft.
 */
package io.paddock.simulation;
