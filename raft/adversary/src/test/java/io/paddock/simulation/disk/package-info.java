/**
 * Disks in memory that lose unflushed data. Woven classes use them in place of {@link java.nio.file.Files} and
 * {@link java.nio.channels.FileChannel}.
 */
package io.paddock.simulation.disk;
