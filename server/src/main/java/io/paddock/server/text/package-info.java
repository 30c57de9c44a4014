/**
 * Makes text from clients harmless for logs and terminals. Knows nothing about the server itself.
 */
package io.paddock.server.text;
