/**
 * Runs other programs, and stops them with their descendants. Under a lock, a second process enforces the deadline, so
 * it also holds when the shell is paused or killed. This package knows nothing of sessions or znodes.
 *
 * <p>While a shell holds a lock or waits for it, it confirms its znode with about ten transactions per session
 * timeout. The watchdog stops the program if these confirmations cease. The watchdog's parent, an {@code sh}
 * process, restarts it up to four times, and the program then stops a few seconds late. The program does not stop
 * if that parent dies too, if all Java processes are paused, or if the program has replaced its environment, as
 * with {@code env -i}.
 *
 * <p>On Linux, the shell recognizes a daemon by the inherited variable {@code PADDOCK_RUN_...}, so it misses one
 * that clears its environment. On other systems, it can miss any daemon.
 */
package io.paddock.shell.program;
