/** Finds a command by its name, runs it and explains it. No command package depends on this one. */
package io.paddock.shell.command.dispatch;
