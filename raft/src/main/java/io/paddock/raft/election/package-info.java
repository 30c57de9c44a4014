/**
 * Replaces a leader that is dead or makes no progress, notices when this server is left behind, and reports who leads.
 *
 * <p>A server can be half alive, with a frozen volume, a blocked port or a stuck thread. Its heartbeats go on, so Raft
 * would keep it as the leader. {@code LeaderRule} and {@code ServiceRule} therefore measure progress. They cost two pings
 * a second for each follower. A follower that alone cannot reach the leader loses its clients, although another leader
 * might reach everybody.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>A detector for each kind of fault: the next kind would have none, and each detector needs the help of the sick
 *       server.
 *   <li>A write in each tick as a heartbeat: an idle ensemble would fsync for ever.
 *   <li>Forwarding writes over the Raft port while the peer port is blocked: a second way for every message is rarely
 *       used, and so rarely works.
 *   <li>Ratis' pre-vote against a stuck leader: a candidate stops following, and each heartbeat ends its round.
 * </ul>
 */
package io.paddock.raft.election;
