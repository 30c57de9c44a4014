/**
 * The command {@code paddock migrate}: its checks, its steps and the rollback. It directs the server through files.
 *
 * <p>If a supervisor keeps restarting ZooKeeper, each attempt holds the client port for a moment; Paddock waits up to
 * 30 s for it.
 *
 * <p>To test whether the data fits ZooKeeper, {@code migrate back} loads a copy into a heap of ZooKeeper's size, less
 * 16 MB for the server itself. It uses the Java and jars that {@code dataDir/zookeeper-profile} names. Java runs as the
 * owner of that file or its directory, or as ZooKeeper's user if both belong to root. The test needs free memory for
 * the tree, and the programs {@code setsid}, {@code timeout} and {@code setpriv}. At most one user other than root may
 * be able to change those files and their directories. Otherwise, and for a ZooKeeper in another container, the command
 * prints {@code Not proved} and relies on an estimate.
 *
 * <p>A retired {@code version-2} gets {@code old-} before the names of its snapshots and logs. If Paddock has not seen
 * ZooKeeper's process, as in an import, it assumes ZooKeeper 3.4 or 3.5 unless the transaction log has digests.
 */
@NullMarked
package io.paddock.server.migration.command;

import org.jspecify.annotations.NullMarked;
