/**
 * Finds damage in the store of this server, and replaces a damaged store with the state of the other servers. It uses
 * the healing of a server that has lost its data, see docs/decisions/0015-damaged-stores.md. It knows nothing of clients.
 */
package io.paddock.server.ensemble.repair;
