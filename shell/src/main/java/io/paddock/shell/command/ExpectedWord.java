package io.paddock.shell.command;

import java.util.Collection;
import java.util.List;

/**
 * The kind of word that fits at a place of a command line, for completion at the prompt and in bash or zsh.
 *
 * @param choices the candidates of a {@link Kind#CHOICE}; none for free text
 */
public record ExpectedWord(Kind kind, List<String> choices) {
    /** The path of a znode. */
    public static final ExpectedWord ZNODE = new ExpectedWord(Kind.ZNODE, List.of());

    /** A local file or directory. */
    public static final ExpectedWord FILE = new ExpectedWord(Kind.FILE, List.of());

    /** A word that cannot be completed. */
    public static final ExpectedWord TEXT = oneOf(List.of());

    /** The source of the candidates. */
    public enum Kind {
        CHOICE,
        ZNODE,
        FILE
    }

    /** Copies the choices. */
    public ExpectedWord {
        choices = List.copyOf(choices);
    }

    /** Returns a choice among these words. */
    public static ExpectedWord oneOf(Collection<String> choices) {
        return new ExpectedWord(Kind.CHOICE, List.copyOf(choices));
    }
}
