package io.paddock.shell.command.dispatch;

import io.paddock.spelling.EditDistance;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that a misspelt one may stand for. */
final class NearestName {
    private static final int STEPS_MAX = 2;

    private NearestName() {}

    /** Returns the command for a word that other tools use for it. */
    static Optional<String> ofSynonym(String typed) {
        return Optional.ofNullable(
                switch (typed.toLowerCase(Locale.ROOT)) {
                    case "undo", "undelete", "revert", "recover" -> "restore";
                    case "cat", "less", "more", "show", "read" -> "get";
                    case "mkdir", "touch", "add", "mk" -> "create";
                    case "del", "remove", "rmdir" -> "rm";
                    case "move", "rename" -> "mv";
                    case "copy" -> "cp";
                    case "list", "dir", "ll" -> "ls";
                    case "vi", "vim", "nano" -> "edit";
                    case "tail" -> "watch";
                    case "backup", "save" -> "snapshot";
                    case "import", "load" -> "apply";
                    case "chmod" -> "setAcl";
                    case "login", "auth" -> "addauth";
                    case "member", "members" -> "config";
                    case "unlock" -> "locks";
                    case "multi" -> "txn";
                    default -> null;
                });
    }

    /** Returns the name with the smallest number of different letters, unless that is too large. */
    static Optional<String> of(String typed, List<String> names) {
        String lower = typed.toLowerCase(Locale.ROOT);
        int stepsMax = Math.min(STEPS_MAX, typed.length() / 2);
        return names.stream()
                .filter(name -> Math.abs(name.length() - lower.length()) <= stepsMax)
                .filter(name -> EditDistance.between(lower, name.toLowerCase(Locale.ROOT)) <= stepsMax)
                .min(Comparator.comparingInt(name -> EditDistance.between(lower, name.toLowerCase(Locale.ROOT))));
    }
}
