/**
 * The audit log, which records who changed what in ZooKeeper 3.9.5's format.
 *
 * <p>One request can produce more audit lines than a queue holds, so a caller waits before lines are dropped. Otherwise a
 * client could hide a change in a burst, on a working disk. A stalled audit log does not stop its server, because a log
 * collector that stalls for all servers would then stop the ensemble.
 */
package io.paddock.server.request.audit;
