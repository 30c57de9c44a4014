/**
 * Authentication: one file for each scheme by which a client can prove its identity. Only {@link io.paddock.server.security.auth.JaasFile} reads a file; nothing here
 * knows a connection.
 */
package io.paddock.server.security.auth;
