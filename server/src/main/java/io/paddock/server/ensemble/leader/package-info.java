/**
 * The duties of the leader: it expires sessions, removes empty containers and expired TTL znodes, and keeps the
 * ensemble's time although clocks differ or jump. It only proposes; the state machine decides.
 */
package io.paddock.server.ensemble.leader;
