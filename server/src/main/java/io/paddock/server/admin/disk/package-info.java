/**
 * Keeps disks from filling up: measures them, frees space, and decides when the ensemble rejects growth. Nothing here is
 * replicated or stored, and apply does not depend on it.
 */
package io.paddock.server.admin.disk;
