/**
 * Keys and certificates: turns files into the key and trust managers for TLS handshakes. Reads the files at the start,
 * and again after a change if that is enabled. Knows nothing about connections.
 */
package io.paddock.server.security.tls;
