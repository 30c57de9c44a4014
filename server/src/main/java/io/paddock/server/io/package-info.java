/**
 * Threads: event loops, the timer, and pools that shrink when they are idle.
 */
package io.paddock.server.io;
