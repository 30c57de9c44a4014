/**
 * Configuration in files: reads several formats, compares them with the znodes of an ensemble, changes these to match,
 * and exports them.
 *
 * <p>Knows files and the interface of a tree, but no client, no commands and no terminal. Checks everything that can be
 * checked before the first write.
 */
package io.paddock.provision;
