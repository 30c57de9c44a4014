/**
 * Subtrees of znodes as values: their paths and their content, and {@link Tree}, through which they are read and
 * written.
 *
 * <p>Knows no client, no command, no file and no source of configuration.
 */
package io.paddock.provision.tree;
