/**
 * The results of commands: exit statuses, and messages for failures.
 *
 * <p>Knows ZooKeeper's exceptions, but no commands and no output. Its name is the shell's, because the previous
 * release's compiled tests, which judge this one, refer to it.
 */
package io.paddock.shell.outcome;
