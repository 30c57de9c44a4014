/**
 * Gives each server a network namespace and a file system of its own, so that Linux itself loses packets and data. Needs
 * root. It knows nothing of the faults or the servers.
 */
package io.paddock.cluster.faults.kernel;
