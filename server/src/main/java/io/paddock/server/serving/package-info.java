/**
 * Decides which clients this server serves, and connects their sockets with the path of requests.
 */
package io.paddock.server.serving;
