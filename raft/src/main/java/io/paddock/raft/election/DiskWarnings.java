package io.paddock.raft.election;

import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names a slow disk in the log. Only for the role thread. */
final class DiskWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWarnings.class);
    private static final long QUIET_MS = 60_000;

    private final DiskSpeed speed;
    private final Path directory;
    private long quietUntilMs = Long.MIN_VALUE;
    private boolean wasSlow;

    DiskWarnings(DiskSpeed speed, Path directory) {
        this.speed = speed;
        this.directory = directory;
    }

    void look(long thresholdMs, long nowMs, long pauseMs) {
        long longestMs = speed.look(nowMs, pauseMs);
        if (longestMs > thresholdMs && nowMs >= quietUntilMs) {
            quietUntilMs = nowMs + QUIET_MS;
            LOG.warn(
                    "a slow fsync of the log took {} ms, more than fsync.warningthresholdms. Check the disk of {}",
                    longestMs,
                    directory);
        }
        boolean isSlow = speed.isSlow();
        if (isSlow && !wasSlow) {
            LOG.warn(
                    "the disk of this server is slow: an fsync of the log usually takes {} ms. Check the disk of {}",
                    speed.atLeastMs(),
                    directory);
        } else if (wasSlow && !isSlow) {
            LOG.info("the disk of this server is fast again");
        }
        wasSlow = isSlow;
    }
}
