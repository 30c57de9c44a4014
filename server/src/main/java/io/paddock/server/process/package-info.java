/**
 * The parts of the Java process that know nothing about the server in it: threads, limits of the operating system,
 * the version, reports on the start, and a log in which text from clients is harmless.
 *
 * <p>A server stops by itself only if it cannot go on safely. It then logs {@code this server stops at once} and exits
 * with status 3. The causes are:
 *
 * <ul>
 *   <li>A write or fsync of its log, store, snapshots or identity fails, or it cannot repair a corrupt store.
 *   <li>A thread fails that replicates, applies or checks data, or that handles sessions, leases, membership or access.
 *   <li>The ensemble rejects it, because another process has its id or its release does not fit.
 * </ul>
 *
 * <p>A full heap also ends the process with status 3, without that message.
 *
 * <p>Other failures cause a warning, and the server keeps serving. That applies to statistics, JMX, backups, the log
 * archive, the change feed, the status file, {@code operator-secret}, the requests of operators and the warm-up of a
 * migration. The start script renames a {@code paddock.log} or {@code paddock.out} that it cannot write.
 *
 * <p> One thread writes the log, with any Log4j configuration, so a frozen disk or a pipe that nobody reads does not
 * delay the server. Up to 8 MB of messages wait for that thread, about 15,000 lines. Beyond that, the server drops new
 * messages, errors last, and counts them in {@code log_messages_dropped}. When the log works again, a warning at the
 * gap gives their number.
 *
 * <p>A server that stops, or cannot start, waits up to 3 s for its last messages, including those in a buffered or
 * {@code Async} appender. A server that is killed, or runs out of heap, loses the messages that still wait. If a write
 * fails, as on a full disk, Log4j reports that on the error output; such messages are not counted.
 */
package io.paddock.server.process;
