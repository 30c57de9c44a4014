package io.paddock.server.ensemble.admission;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Describes for operators what is wrong with the files of a server. Anybody may read that, so it names no directories. */
public final class Trouble {
    private static final String CATCHES_UP = "is catching up: ";
    private static final String REMEDY =
            "Start all voters, and save a backup while you can. If this lasts, follow docs/operate/runbooks/corrupt-files.md.";

    private static final Pattern DIRECTORIES = Pattern.compile("[^\\s(]*/");
    private static final int CHARACTERS_MAX = 400;

    private Trouble() {}

    /** Returns what to do about a description. */
    public static String remedy(String description) {
        return description.contains(CATCHES_UP) ? "Keep the other servers running until it has caught up." : REMEDY;
    }

    /**
     * Returns one line, or an empty string if nothing is wrong.
     *
     * @param damage the corruption that a check has found since the start
     * @param progress how far a snapshot has come, or empty
     */
    static String of(AdmissionState state, Optional<String> damage, String progress) {
        if (state.phase() == Phase.WAITING && state.record().condition() != ServerRecord.Condition.NEW) {
            return "has lost data: " + shown(AdmissionRule.lossOf(state.record()));
        }
        if (state.phase() == Phase.FENCED) {
            return "";
        }
        if (state.electable().filter(Set::isEmpty).isPresent()) {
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
