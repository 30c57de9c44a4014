/** Starts Paddock as the server for the shell's own tests. It contains no tests and no commands. */
package io.paddock.cluster.shell;
