/**
 * The files of a ZooKeeper server: reads them, also while it writes, keeps it from starting, and writes them anew. Knows
 * neither the network nor Raft.
 */
package io.paddock.server.storage.zookeeper;
