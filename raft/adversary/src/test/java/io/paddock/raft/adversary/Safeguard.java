package io.paddock.raft.adversary;

import io.paddock.raft.adversary.Faults.Fault;
import java.util.List;

/**
 * A part of the product that the simulator can revert.
 *
 * @param name see {@link io.paddock.simulation.Reverted}
 * @param fault a kind of fault that reveals its absence
 * @param property the one that fails without it
 */
record Safeguard(String name, Fault fault, Property property) {

    static final List<Safeguard> ALL = List.of(
            new Safeguard("RoleChange", Fault.HEAR_LEADER_LATE, Property.ONE_LOG),
            new Safeguard("FlushedAppend", Fault.REPEAT_ENTRIES, Property.DURABLE_BEFORE_APPLIED),
            new Safeguard("LatestMembers", Fault.CHANGE_MEMBERS, Property.CURRENT_MEMBERSHIP),
            new Safeguard("FollowerProgress", Fault.WIPE, Property.DURABLE_BEFORE_APPLIED),
            new Safeguard(UnsafeEarlyCommit.LEADERS_FLUSH, Fault.SLOW_DISK, Property.DURABLE_BEFORE_APPLIED),
            new Safeguard(UnsafeEarlyCommit.CHECK_OF_THE_TERM, Fault.REPLACE_OLD_ENTRIES, Property.ONE_LOG),
            new Safeguard(UnsafeEarlyCommit.OWN_FLUSH, Fault.SLOW_DISK, Property.DURABLE_BEFORE_APPLIED),
            new Safeguard(UnsafeEarlyCommit.FOLLOWERS_FLUSH, Fault.SLOW_DISK, Property.DURABLE_BEFORE_APPLIED),
            new Safeguard(UnsafeEarlyCommit.READ_OF_EARLY_COMMITS, Fault.SLOW_NETWORK, Property.LINEARIZABLE_READS),
            new Safeguard(SimulatedState.STORE_BEHIND_LOG, Fault.END_WITH_BACKLOG, Property.INTACT_LOG_IS_READABLE),
            new Safeguard(OldInstallation.ENDS_WITH_AN_OFFER, Fault.LOSE_LEADER_DURING_SNAPSHOT, Property.ALL_SERVE),
            new Safeguard(OldInstallation.ONE_AT_A_TIME, Fault.LOSE_LEADER_DURING_SNAPSHOT, Property.ALL_SERVE),
            new Safeguard(UnsafeAdmission.FLOOR, Fault.WIPE_AND_LOSE_LEADER, Property.ONE_LOG),
            new Safeguard(UnsafeAdmission.CONFIRMATION, Fault.RESTORE_AND_LOSE_LEADER, Property.ONE_LOG),
            new Safeguard(UnsafeAdmission.INCARNATIONS, Fault.RESTORE_AND_LOSE_LEADER, Property.LOSS_IS_NOTICED),
            new Safeguard(UnsafeAdmission.QUORUM_OF_WITNESSES, Fault.LOSE_NEWEST_LOGS, Property.ONE_LOG),
            new Safeguard(UnsafeAdmission.AWARE_FOLLOWERS, Fault.START_UNNOTICED, Property.FOLLOWER_IS_WITNESS),
            new Safeguard(UnsafeTail.TORN_END, Fault.TORN_WRITE, Property.QUORUM_SERVES),
            new Safeguard(Forwarder.PROBE, Fault.SICK_SERVER, Property.SOUND_SERVERS_SERVE),
            new Safeguard(UnsafeLease.TERM_OF_EXPIRY, Fault.STEP_DOWN, Property.WARNED_BEFORE_EXPIRY),
            new Safeguard(UnsafeLease.REPEATED_REPORTS, Fault.MOVE_CLIENTS, Property.WARNED_BEFORE_EXPIRY),
            new Safeguard(UnsafeLease.DATE_OF_REQUEST, Fault.MOVE_CLIENTS, Property.WARNED_BEFORE_EXPIRY));
}
