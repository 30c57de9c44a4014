package io.paddock.raft.adversary;

/** The faults of a server that is still alive. */
enum Illness {
    NONE,
    FROZEN_DISK,
    /** Each fsync takes a tenth of a second. */
    SLOW_DISK,
    STUCK_APPLY,
    /** It reports no sessions, and does not check its own progress. */
    STUCK_TIMER,
    /** Nothing reaches its peer port. */
    BLOCKED_PORT,
    /** It reaches no other server's peer port. */
    BLOCKED_DIALING,
    /** It answers pings, but proposes no write. */
    SWALLOWS_WRITES,
    PAUSED,
    /** It receives nothing. */
    DEAF,
    /** Nothing that it sends arrives. */
    MUTE,
    /** It is a follower, and only its leader cannot reach it. */
    APART_FROM_LEADER;

    /** Returns whether a follower with it cannot serve, and can notice that. */
    boolean leavesFollowerBehind() {
        return this != BLOCKED_PORT && this != SWALLOWS_WRITES && this != PAUSED && this != SLOW_DISK;
    }
}
