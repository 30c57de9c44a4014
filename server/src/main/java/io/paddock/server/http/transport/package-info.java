/**
 * Serves pages for operators over HTTP. Knows requests, replies and their limits; {@link io.paddock.server.admin.monitor}
 * creates the contents.
 */
package io.paddock.server.http.transport;
