/**
 * Changes of the ensemble's members: the meaning of a client's reconfig, the steps by which the leader changes Raft's
 * members, and their copy in {@code /zookeeper/config}. Uses neither sockets nor Ratis.
 *
 * <p>Clients read the membership from that znode, but Raft keeps it in its log, and the two cannot change atomically.
 * Raft's configuration is authoritative, and the znode follows it, so no client reads a configuration that may never take
 * effect. A request names the old and the wanted membership. A client or a new leader can therefore repeat it safely, and
 * no pending change needs to be stored.
 *
 * <p>The leader changes one server at a time, because new servers that die too early could otherwise leave the ensemble
 * without a leader (RATIS-1912). Only a membership with groups changes in one step. The leader first checks that all new
 * servers and a majority of the new voters are reachable, and reverts the change if a new server stops answering. Before
 * it gives up its own vote, it transfers the leadership. An observer that does not run yet is only a line in the znode.
 */
package io.paddock.server.ensemble.reconfig;
