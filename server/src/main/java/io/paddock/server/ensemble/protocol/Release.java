package io.paddock.server.ensemble.protocol;

import io.paddock.command.EnsembleFormat;

/**
 * The release that a server runs.
 *
 * @param version its version, for people
 * @param format the newest {@link EnsembleFormat} that it reads and writes
 */
public record Release(String version, int format) {

    /** What an operator must do about a server that is {@link PeerStatus#isOutdated outdated}. */
    public static final String REMEDY = "Stop that server, and start it with this release";

    /** The format of release 0.7.0, the oldest one whose servers can run next to this one. */
    static final int FORMAT_MIN = 8;

    /** Returns why an outdated server is refused, for the logs of both sides. */
    public static String refusalOf(int server) {
        return "server " + server + " runs a release before 0.7.0, so it cannot take part in this ensemble. " + REMEDY;
    }

    /** Returns whether the release reads the newest format of this program. */
    public boolean knowsCurrentFormat() {
        return format >= EnsembleFormat.CURRENT;
    }
}
