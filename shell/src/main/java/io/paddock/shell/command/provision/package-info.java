/** Commands that compare and copy trees, between files and ensembles. */
package io.paddock.shell.command.provision;
