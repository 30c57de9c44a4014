/**
 * Changes of the ensemble's members: the meaning of a client's reconfig, the steps by which the leader changes Raft's
 * members, and their copy in {@code /zookeeper/config}. Uses neither sockets nor Ratis.
 */
package io.paddock.server.ensemble.reconfig;
