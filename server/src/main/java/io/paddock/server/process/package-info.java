/**
 * The parts of the Java process that know nothing about the server in it: threads, limits of the operating system,
 * the version, reports on the start, and a log in which text from clients is harmless.
 */
package io.paddock.server.process;
