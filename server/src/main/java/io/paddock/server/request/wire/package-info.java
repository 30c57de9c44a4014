/**
 * ZooKeeper 3.9.5's client protocol: decodes frames into {@link io.paddock.server.request.wire.Call calls}, and encodes replies
 * and events. Checks every length against the available bytes before using it. Knows nothing about sessions, state or
 * threads.
 */
package io.paddock.server.request.wire;
