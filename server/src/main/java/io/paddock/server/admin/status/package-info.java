/**
 * Collects the contents of the HTTP API about the ensemble: the figures of each server, sessions, watches, elections and
 * backups. Asks the other members of the ensemble, never an address that a user has chosen. Knows neither HTTP nor Raft.
 */
package io.paddock.server.admin.status;
