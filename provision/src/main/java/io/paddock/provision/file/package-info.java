/**
 * Reads files that people wrote or saved, and explains their mistakes. Writes files that only their
 * owner can read.
 *
 * <p>Knows nothing about commands, servers or sources of configuration.
 */
package io.paddock.provision.file;
