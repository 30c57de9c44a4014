/**
 * Identifies clients and other servers: {@code auth} has the schemes for logins, {@code tls} keys and certificates.
 */
package io.paddock.server.security;
