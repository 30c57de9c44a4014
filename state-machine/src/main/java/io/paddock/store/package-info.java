/**
 * Stores the replicated state: recent changes in memory, everything else in RocksDB.
 *
 * <p>Knows records, keys and their encoding, but not their meaning: no commands, rules of the tree, or watches. Has one
 * thread, the background writer. The only package that uses RocksDB.
 *
 * <p>The apply thread must not wait for the disk, and the heap must not grow with the tree. So changes gather in memory as
 * a <i>generation</i>. The writer stores each generation, with its log position, as one atomic RocksDB batch. After a
 * crash, the store therefore holds the state after a complete log entry. RocksDB's write-ahead log is off, because the
 * Raft log already has every write.
 *
 * <p>The cache holds encoded znodes off the heap, because Java objects take several times the memory and make garbage
 * collections far longer. Only large values stay on the heap, so that a read copies nothing. They have no fixed share of
 * the cache, which makes reading many of them much slower. On disk, all but small values have their own record, or each
 * new child would rewrite the data of its parent. RocksDB's blob files are no faster.
 *
 * <p>A load from disk is not repeated if a write intervenes, because it would never end under constant writes. The store
 * applies those writes to the result instead.
 */
package io.paddock.store;
