/**
 * The parts that commands share, such as syntax and invocation. The subpackages have one file for each command.
 *
 * <p>A command translates its arguments to calls of the ZooKeeper client, and the replies to output. It works the same
 * in scripts and at a prompt, and never ends the process.
 */
package io.paddock.shell.command;
