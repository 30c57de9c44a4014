/**
 * Splits text into command lines and words, and words into options and arguments.
 *
 * <p>Knows nothing about commands or servers.
 *
 * <p>A backslash at the end of a line, or an unclosed brace or bracket, does not continue a command, and is an
 * error if another line follows. A confirmation never takes the next pasted line as its answer. If a command
 * reads its data from standard input, the remaining pasted lines are that data.
 */
package io.paddock.shell.line;
