/**
 * Session ids and timeouts. Nothing here is replicated: the leader proposes expiries, and the state machine decides.
 */
package io.paddock.server.session;
