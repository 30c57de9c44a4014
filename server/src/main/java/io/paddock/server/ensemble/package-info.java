/**
 * This server as a member of its ensemble: how it joins, replicates, answers other servers, does the work of a leader,
 * and leaves if its state is wrong.
 */
package io.paddock.server.ensemble;
