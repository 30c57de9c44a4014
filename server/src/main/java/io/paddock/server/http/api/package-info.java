/**
 * The HTTP API for programs without a ZooKeeper client. {@link io.paddock.server.http.api.Routes} lists its
 * operations. Each caller has a session of its own, through a client inside this process. So its requests take the
 * same path, with the same limits, as those of every other client.
 */
package io.paddock.server.http.api;
