/**
 * Processes the requests of each connection in order.
 *
 * <p>A client may send a write, a read and another write without waiting. The read must see only the first write, even if
 * both writes are in one log entry. So the read waits in the queue of its connection, and the apply thread answers it just
 * before it publishes the second write. If the read needs the disk, that thread releases the publish lock meanwhile. The
 * entry then becomes visible in two steps, which clients cannot distinguish from two entries. Holding back the second
 * write instead would cost a round trip for each change between writing and reading.
 */
package io.paddock.server.request.pipeline;
