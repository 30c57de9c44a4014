/**
 * Reports on a running server for operators: four-letter commands, HTTP commands, metrics for Prometheus, and management
 * beans for JMX.
 *
 * <p>The texts are those of ZooKeeper 3.9.5, byte for byte, because monitoring tools parse them. This package only formats: {@link
 * io.paddock.server.admin.monitor.ServerStatus} and {@link io.paddock.server.metrics.ServerStatistics} supply the values. It knows no sockets and no Raft.
 */
package io.paddock.server.admin.monitor;
