/**
 * Decides until when a server serves a session, and from when on the leader may expire it.
 * docs/internals/architecture.md#leases has the rule and derives its margins. As there, <i>t</i> is a tick and <i>T</i>
 * the session timeout.
 *
 * <p>The leader expires a session when the reports of its server cover a silence of <i>T</i>, or when that server has not
 * reported for <i>T</i> + <i>t</i>. The reports of a restarted server do not cover the clients of its earlier start. A new
 * leader starts from <i>T</i> + <i>t</i> until the session's server reports an age, so the clients of a server that is
 * down get that time from each new leader. A standalone server needs no lease, and starts from <i>T</i>.
 *
 * <p>A session that has moved keeps its connection at the former server for <i>t</i>, but at most <i>T</i>/2, and gets
 * <i>t</i> more. The reason is that test suites end a session with a second handle, which fails if the first client
 * notices at once and takes the session back.
 *
 * <p>Leases cost one reply for each report, and a second connection to the leader during large writes. With a tick below a
 * second, sessions last longer than in ZooKeeper after an election. If a client dies together with its server, its session
 * lasts <i>T</i> + <i>t</i> from that moment, because the client might just have pinged.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>Sending each ping through the leader or the log, as etcd and ClickHouse's Keeper do: the cost grows with the
 *       sessions.
 *   <li>One lease for each session: clients ping only every <i>T</i>/3, which leaves no time for an election.
 *   <li>A full timeout from each new leader, as in ZooKeeper: Paddock replaces a leader five times sooner, so recurring
 *       hiccups would keep a dead client's lock for ever.
 *   <li>A full timeout whenever a server is absent for {@code syncLimit}: the loss of a follower would delay locks that
 *       ZooKeeper frees.
 *   <li>Closing connections instead of holding their replies: clients would lose their connections whenever a leader stops
 *       answering.
 *   <li>Applying the commit index before the lease counts: equally slow disks would end all sessions.
 * </ul>
 */
@NullMarked
package io.paddock.server.ensemble.lease;

import org.jspecify.annotations.NullMarked;
