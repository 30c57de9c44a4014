package io.paddock.shell;

import io.paddock.shell.command.ExpectedWord;
import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.output.TerminalText;
import io.paddock.shell.session.ShellSession;
import java.util.List;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Completes commands, options and paths of znodes at the prompt. */
final class PathCompleter implements Completer {
    private final ShellSession session;

    PathCompleter(ShellSession session) {
        this.session = session;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        ExpectedWord expected = CommandTable.expectedAfter(line.words().subList(0, line.wordIndex()), line.word());
        expected.choices().forEach(word -> candidates.add(new Candidate(word)));
        if (expected.equals(ExpectedWord.ZNODE)) {
            completePath(line.word(), candidates);
        }
    }

    private void completePath(String typed, List<Candidate> candidates) {
        String typedParent = typed.substring(0, typed.lastIndexOf('/') + 1);
        String parent = session.workingPath().resolve(typedParent.isEmpty() ? "." : typedParent);
        for (String child : session.childrenForCompletion(parent)) {
            // JLine echoes a completed name as it is, so names that a terminal would execute are left out.
            if (TerminalText.of(child).equals(child)) {
                // No blank after it, because a slash may follow.
                candidates.add(new Candidate(typedParent + child, child, null, null, null, null, false));
            }
        }
    }
}
