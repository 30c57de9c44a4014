/** Commands that show and manage servers and their clients. */
package io.paddock.shell.command.ensemble;
