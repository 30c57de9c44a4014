/**
 * Runs another program until a deadline that the caller keeps extending. A second process enforces the deadline, so it
 * also holds when the shell is paused or killed. This package knows nothing of sessions or znodes.
 */
package io.paddock.shell.program;
