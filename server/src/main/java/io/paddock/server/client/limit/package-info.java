/**
 * The limits that operators set for users and address ranges: whom they match, and how long a request must wait. It
 * knows no connection, clock or store.
 *
 * <p>The limits are lines in one znode, so the log, snapshots and backups carry them without a format of their own. The
 * server writes that znode for the operator, so a nearly full disk does not reject it. A rate applies to each server,
 * because servers would have to exchange counters all the time for one rate of the ensemble.
 *
 * <p>A slowed request waits undecoded, and gets no error: recipes recover from a lost connection, but a rejected deletion
 * leaves a lock behind. The server still reads the socket, because bytes that had waited there would later count as signs
 * of life. HTTP callers get status 429 instead of a wait. A blocked connection is closed only after authentication, when
 * the server can recognise exempt operators.
 */
package io.paddock.server.client.limit;
