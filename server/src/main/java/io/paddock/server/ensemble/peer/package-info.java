/**
 * The connections between servers on the peer port. They carry forwarded batches, session reports, snapshots, the status
 * and questions. The package {@code protocol} has the messages and their bytes.
 */
package io.paddock.server.ensemble.peer;
