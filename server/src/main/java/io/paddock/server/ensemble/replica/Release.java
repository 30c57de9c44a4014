package io.paddock.server.ensemble.replica;

import io.paddock.command.EnsembleFormat;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The release that a server reports in the status that servers exchange.
 *
 * @param version its version, for people
 * @param format the newest {@link EnsembleFormat} that it reads and writes
 */
public record Release(String version, int format) {

    /** The first release reports only the status of Raft. */
    static final Release FIRST = new Release("0.1.0", EnsembleFormat.FIRST);

    private static final Pattern LINE = Pattern.compile("(?m)^release=(\\S{1,100}) format=(\\d{1,9})$");

    /** Returns the line of a server that runs this version of this program. */
    public static String currentLine(String version) {
        return new Release(version, EnsembleFormat.CURRENT).line();
    }

    /** Returns whether the server with this status reads the newest format. Earlier releases report none while they start. */
    public static boolean knowsCurrentFormat(byte[] status) {
        return in(new String(status, StandardCharsets.UTF_8))
                .filter(release -> release.format >= EnsembleFormat.CURRENT)
                .isPresent();
    }

    /** The line of this release. */
    String line() {
        return "release=" + version + " format=" + format;
    }

    /** Returns the release in the status of another server, or nothing if that server is still starting. */
    static Optional<Release> in(String status) {
        Matcher line = LINE.matcher(status);
        if (line.find()) {
            return Optional.of(new Release(line.group(1), Integer.parseInt(line.group(2))));
        }
        return status.startsWith("RaftStatus[") ? Optional.of(FIRST) : Optional.empty();
    }
}
