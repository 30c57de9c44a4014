package io.paddock.ratis.server.impl;

/**
 * Does not count entries that a follower reports as missing. Ratis remembers the highest index that a follower ever
 * acknowledged, also when the follower has lost its disk since.
 */
final class FollowerProgress {
    private FollowerProgress() {}

    /** The follower needs the log from {@code next} on. */
    static void setNextIndex(FollowerInfoImpl follower, long next) {
        follower.setNextIndex$ratis(next);
        if (next >= 0) {
            follower.matchIndex.updateUnconditionally(match -> Math.min(match, next - 1), follower::debug);
            follower.commitIndex.updateUnconditionally(commit -> Math.min(commit, next - 1), follower::debug);
        }
    }
}
