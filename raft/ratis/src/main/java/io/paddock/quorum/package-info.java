/**
 * The rule for the quorums of one membership. It is in this module so that Ratis and Paddock count with the same code,
 * and it knows neither of them.
 *
 * <p>Raft needs only that any two quorums overlap. ZooKeeper's hierarchical quorums do: both hold more than half of the
 * groups, so they share a group, and both hold more than half of the weight of that group.
 *
 * <p>Quorums by <i>different</i> weights need not overlap. So groups and weights are part of Raft's configuration entry,
 * and change by joint consensus. If each server read them from its own file, two servers could each be a quorum during an
 * edit. Ratis' priority cannot hold them, because Ratis uses it in elections. A change is one step, because single
 * additions would pass through quorums that nobody has configured.
 *
 * <ul>
 *   <li>A voter of weight 0 may be elected, and then yields. When the voters continue from an older log, it can have the
 *       only log for which the others vote.
 *   <li>A server that is a quorum alone bootstraps alone, because Altinity's manifest starts no other pod before that.
 *   <li>Weight does not show who is right. A server is fenced for its digest only if the others are a quorum and most of
 *       the voters.
 * </ul>
 */
@NullMarked
package io.paddock.quorum;

import org.jspecify.annotations.NullMarked;
