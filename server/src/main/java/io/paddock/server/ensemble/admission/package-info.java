/**
 * Decides whether this server follows, votes and serves, as docs/internals/admission.md specifies. {@link
 * io.paddock.server.ensemble.admission.AdmissionRule} is the pure function, and {@code
 * Admission} runs it. The package knows no socket, store or client.
 *
 * <p>The rule has more cases than examples can cover, which is why it is a function that tests can search. These simpler
 * rules were rejected:
 *
 * <ul>
 *   <li>No vote until the server has caught up: two voters, or a leader that dies while it adds a member, would need
 *       exceptions.
 *   <li>Waiting for all servers at each start: one dead server would keep the others from restarting.
 *   <li>Asking the peers before Raft starts, also with a log: a server without a quorum could not serve read-only clients,
 *       and would read its log twice.
 *   <li>Rejecting empty data directories unless a setting allows them: everybody would leave that setting on.
 * </ul>
 *
 * <p>The whole record is in one file, because two files cannot change atomically.
 */
package io.paddock.server.ensemble.admission;
