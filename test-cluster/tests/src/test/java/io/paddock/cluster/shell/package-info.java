/** Runs the shell as a separate process. It contains no tests. */
package io.paddock.cluster.shell;
