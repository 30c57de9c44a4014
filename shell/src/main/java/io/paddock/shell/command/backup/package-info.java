/** Commands for backups and earlier states of the tree. */
package io.paddock.shell.command.backup;
