package io.paddock.cluster.compare.report;

import java.util.List;

/**
 * One scenario, script or replay in a report.
 *
 * @param name a short name for the table
 * @param description what was done, in a sentence or two
 * @param verdict the result
 * @param notes the reasons for the verdict; a note of several lines, such as a script, keeps its layout
 * @param sides what each system did; may be empty
 */
public record Section(String name, String description, Verdict verdict, List<String> notes, List<Side> sides) {
    /** Copies the lists. */
    public Section {
        notes = List.copyOf(notes);
        sides = List.copyOf(sides);
    }
}
