/** Commands that read, write, watch and lock znodes. */
package io.paddock.shell.command.znode;
