/**
 * The migration from ZooKeeper. This package has the part that runs in the server's process, and {@code command} the part
 * that the operator runs. ZooKeeper's files are known only to {@code storage.zookeeper}.
 *
 * <p>ZooKeeper's snapshots and logs contain the sessions, and the password of a session follows from its id, so sessions
 * can survive. But Paddock gets ZooKeeper's ports only when ZooKeeper has stopped, and the logs of its servers end at
 * different transactions. A migration therefore has five steps:
 *
 * <ol>
 *   <li><i>Follow.</i> Each machine builds a store from the files of its ZooKeeper. The log does not show what is
 *       committed, so the last 2,000 transactions (at most 8 MB and 15 s) are held back. A deeper truncation, a snapshot
 *       from ZooKeeper's leader, or a restart begins the import again.
 *   <li><i>Prepare.</i> The process verifies its copy and warms up its code while ZooKeeper still serves, which keeps the
 *       pause short.
 *   <li><i>Fence.</i> Once ZooKeeper's ports are free and its log is closed, the server adds an invalid log, so that
 *       ZooKeeper cannot restart. Only then does it read the last transactions and talk to other servers.
 *   <li><i>Agree.</i> The fenced voters run Paxos for one value, on the peer port with its TLS and SASL. The server with
 *       the highest epoch, zxid and id of a majority proposes its state. The others apply its last transactions and
 *       compare digests. They copy the state instead if those transactions are missing, or exceed 16 MB or a sixteenth of
 *       the heap.
 *   <li><i>Start.</i> The chosen state is Raft's first snapshot, and its digest determines the cluster ID.
 * </ol>
 *
 * <p>To return to ZooKeeper, a server writes the result of its whole log, committed or not, as a ZooKeeper snapshot. Its
 * epoch grows with the term of the last entry. Its accepted epoch grows with the current term, rounded up to a multiple of
 * 100,000, so that servers in different terms accept the same leader.
 *
 * <h2>Why this is safe</h2>
 *
 * <p>ZooKeeper acknowledges a write when a majority has logged it. That majority includes a fenced server, whose log was
 * read after its last write. The fenced servers are a majority, so the remaining ZooKeepers can commit nothing. On the
 * return, ZooKeeper's election compares what Raft's would compare, so it chooses a log with every committed entry.
 *
 * <p>If an operator aborts on one machine and ZooKeeper serves again, its transactions have a later epoch. The servers
 * ignore every state that was adopted before that epoch. The exception is a state that a majority still runs, because
 * ZooKeeper has had no quorum then. docs/zookeeper/migrate.md lists the limits.
 *
 * <h2>Rejected alternatives</h2>
 *
 * <ul>
 *   <li>Joining ZooKeeper as an observer needs its protocol between servers in every version, a changed configuration, and
 *       more ports.
 *   <li>Raft's election cannot choose among the copies, because a snapshot cannot contain writes that may have to be
 *       dropped.
 *   <li>Freezing the ensemble through its log for the return needs a working majority, which is missing when the return
 *       matters most.
 * </ul>
 */
package io.paddock.server.migration;
