/**
 * Everything that is served over HTTP. This package opens the ports; {@code transport} handles connections, {@code
 * api} is the HTTP API, and {@code console} serves the web console.
 */
package io.paddock.server.http;
