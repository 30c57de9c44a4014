package io.paddock.json;

import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;

/** The spaces and line ends between values. */
public enum JsonLayout {
    /** None. */
    COMPACT,
    /** One field or element on each line. */
    INDENTED,
    /** As in ZooKeeper 3.9.5's AdminServer: one field on each line, and the elements of a list side by side. */
    ZOOKEEPER;

    PrettyPrinter newPrinter() {
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        return switch (this) {
            case COMPACT -> new MinimalPrettyPrinter();
            case INDENTED ->
                new DefaultPrettyPrinter(Separators.createDefaultInstance()
                                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                                .withObjectEmptySeparator("")
                                .withArrayEmptySeparator(""))
                        .withObjectIndenter(lines)
                        .withArrayIndenter(lines);
            case ZOOKEEPER -> new DefaultPrettyPrinter().withObjectIndenter(lines);
        };
    }
}
