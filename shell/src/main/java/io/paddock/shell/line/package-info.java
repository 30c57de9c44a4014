/**
 * Splits text into command lines and words, and words into options and arguments.
 *
 * <p>Knows nothing about commands or servers.
 */
package io.paddock.shell.line;
