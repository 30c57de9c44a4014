/** The audit log, which records who changed what in ZooKeeper 3.9.5's format. */
package io.paddock.server.request.audit;
