package io.paddock.raft.adversary;

/** The properties that each run checks. Only a {@link Limit} that names one excuses its violation. */
enum Property {
    ONE_LEADER_PER_TERM,
    /** All servers with one cluster ID apply the same entries, except those that a reported rollback drops. */
    ONE_LOG,
    /** Only an operator creates another cluster ID. */
    ONE_CLUSTER_ID,
    /** A server that has applied an entry, and has not lost its store, joins no other ensemble. */
    STAYS_IN_ITS_ENSEMBLE,
    /** A quorum has each entry on disk before a server applies it. */
    DURABLE_BEFORE_APPLIED,
    APPLIED_BEFORE_ACKNOWLEDGED,
    /** No server uses a membership that was replaced before an entry that it applies. */
    CURRENT_MEMBERSHIP,
    /** A server notices its loss if its own disk, or a member that it reaches, has evidence. */
    LOSS_IS_NOTICED,
    /** A server follows only a start that it has recorded, so it recognises a copy of its leader from before that start. */
    FOLLOWER_IS_WITNESS,
    /** A server that begins to serve has the writes that were acknowledged before its start. */
    SERVES_ACKNOWLEDGED_WRITES,
    /** A rollback drops no entry that the store of one of its voters has. */
    ROLLBACK_KEEPS_BEST_COPY,
    NO_FENCE_WITHOUT_ROLLBACK,
    /** Only a recovery order makes a serving server restart. */
    NO_RESTART_WHILE_SERVING,
    /** No crash leaves a log that looks corrupt. */
    INTACT_LOG_IS_READABLE,
    /** A server halts only if its disk fails. */
    NO_HALT,
    NO_UNCAUGHT_EXCEPTION,
    /** A quorum with its data serves without an operator. */
    QUORUM_SERVES,
    /** When the faults have ended and the operator has given the necessary orders, all members apply a new write. */
    ALL_SERVE,
    /** While one server is sick, the others keep their clients, whose writes take at most one and a half ticks. */
    SOUND_SERVERS_SERVE,
    SICK_SERVER_STOPS_SERVING,
    /** Neither a sick follower nor a burden on all servers deposes the leader. */
    NO_NEEDLESS_ELECTION,
    /** A client is disconnected a third of its timeout before its session expires; a sixth if its server freezes late. */
    WARNED_BEFORE_EXPIRY,
    /**
     * A running client that tries one server after the other keeps its session through any outage of the ensemble. A silent one
     * keeps it as long as by the {@link ZooKeeperRule}.
     */
    NO_EARLY_EXPIRY,
    /** A dead client's session ends within its timeout and two ticks of its death, an election or the return of service. */
    NO_LATE_EXPIRY,
    /** A read shows every entry that any server had applied before the documented bound. */
    RECENT_READS,
    /** A read behind a barrier shows every entry that any server had applied when it arrived. */
    LINEARIZABLE_READS
}
