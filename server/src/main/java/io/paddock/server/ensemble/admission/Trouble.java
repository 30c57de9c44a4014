package io.paddock.server.ensemble.admission;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Describes for operators what is wrong with the files or the address of a server. Anybody may read that, so it names no directories. */
public final class Trouble {
    private static final String CATCHES_UP = "is catching up: ";
    private static final String MOVED = "has a new address, and waits for the other voters to confirm it";

    private static final String MOVED_REMEDY =
            "Start the other voters, or correct its `server.N` line. See docs/change/servers.md#move-one-server.";
    private static final String REMEDY =
            "Start all voters, and save a backup while you can. If this lasts, follow docs/recover/servers.md#one-server-has-corrupt-files.";

    private static final Pattern DIRECTORIES = Pattern.compile("[^\\s(]*/");
    private static final int CHARACTERS_MAX = 400;

    private Trouble() {}

    /** Returns what to do about a description. */
    public static String remedy(String description) {
        if (description.contains(MOVED)) {
            return MOVED_REMEDY;
        }
        return description.contains(CATCHES_UP) ? "Keep the other servers running until it has caught up." : REMEDY;
    }

    /**
     * Returns one line, or an empty string if nothing is wrong.
     *
     * @param damage the corruption that a check has found since the start
     * @param progress how far a snapshot has come, or empty
     * @param hasMoved see {@link LocalFacts#hasMoved}
     */
    static String of(AdmissionState state, Optional<String> damage, String progress, boolean hasMoved) {
        if (state.phase() == Phase.WAITING && state.record().condition() != ServerRecord.Condition.NEW) {
            return "has lost data: " + shown(AdmissionRule.lossOf(state.record()));
        }
        if (state.phase() == Phase.FENCED) {
            return "";
        }
        if (hasMoved && state.waitsForPeers() && damage.isEmpty() && progress.isEmpty()) {
            return MOVED;
        }
        if (!hasMoved && state.electable().filter(Set::isEmpty).isPresent()) {
            return "has cut an unreadable end off its newest file log_*, and elects no leader until all voters answer with their logs";
        }
        String catchingUp = progress.isEmpty() ? "" : CATCHES_UP + progress;
        return damage.map(found ->
                        "has a corrupt file: " + shown(found) + (progress.isEmpty() ? "" : "; it " + catchingUp))
                .orElse(catchingUp);
    }

    private static String shown(String text) {
        String line = DIRECTORIES.matcher(text).replaceAll("").replaceAll("\\p{Cntrl}", " ");
        return line.substring(0, Math.min(line.length(), CHARACTERS_MAX));
    }
}
