package io.paddock.cluster.compare.report;

import java.util.Locale;

/** The result of one comparison, from the best to the worst. */
public enum Verdict {
    SAME(0, "Both systems kept their guarantees and gave the same answers. Measurements may differ."),
    SKIPPED(0, "The comparison cannot run here, for the stated reason."),
    DOCUMENTED_DIFFERENCE(0, "The systems behaved differently, each as its own documentation allows."),
    NOT_REACHED(3, "The run did not reach the intended situation, so it proves nothing."),
    VIOLATION(1, "A system broke its own guarantees, or the systems differ in an undocumented way.");

    private final int exitStatus;
    private final String meaning;

    Verdict(int exitStatus, String meaning) {
        this.exitStatus = exitStatus;
        this.meaning = meaning;
    }

    /** Returns the name for people. */
    public String title() {
        return key().replace('-', ' ');
    }

    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String meaning() {
        return meaning;
    }

    int exitStatus() {
        return exitStatus;
    }
}
