package io.paddock.cluster.faults.locks;

import java.time.Duration;

/**
 * A client with its own session, which waits for a lock and never releases it.
 *
 * @param name one word, unique within its library
 * @param connectString the servers that it knows; it begins with the first
 * @param session the session timeout
 * @param path the path of the lock
 */
public record Contender(String name, String connectString, Duration session, String path) {}
