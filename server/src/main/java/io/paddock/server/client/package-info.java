/**
 * The client ports, based on Netty. Accepts and limits connections, decides which clients this server serves, decodes
 * frames, passes requests to the request path, and sends the contents of the outbox. Knows nothing about the meaning
 * of requests.
 */
package io.paddock.server.client;
