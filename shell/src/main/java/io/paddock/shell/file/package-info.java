/**
 * Reads files that people wrote or saved: detects the encoding, and parses properties files. Writes files that
 * only their owner can read.
 *
 * <p>Knows nothing about commands, servers or sources of configuration.
 */
package io.paddock.shell.file;
