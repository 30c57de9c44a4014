/**
 * A client's request while this server processes it: the operation, the client, and what must be loaded for the reply.
 *
 * <p>The subpackages build on each other, from the bottom up: {@code state} (the published state and its lock), {@code
 * write} (batches for the log), {@code read} (replies from the published state), {@code apply} (applied entries:
 * changes, events, replies), {@code pipeline} (the order of requests on a connection). None of them uses Netty or
 * Ratis: connections, the log and the channel to the leader are interfaces here.
 *
 * <p>Below them all, {@code wire} has the client protocol, and {@code audit} the audit log.
 */
package io.paddock.server.request;
