/** Commands for the shell's own state: its connection, working path and history. */
package io.paddock.shell.command.prompt;
