package io.paddock.shell;

import io.paddock.provision.text.TerminalText;
import io.paddock.shell.command.ExpectedWord;
import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.session.ShellSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Completes commands, options, paths of znodes and local files at the prompt. */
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
        } else if (expected.equals(ExpectedWord.FILE)) {
            completeFile(line.word(), candidates);
        }
    }

    private static void completeFile(String typed, List<Candidate> candidates) {
        int begin = typed.startsWith("@") ? 1 : 0;
        String before = typed.substring(0, Math.max(begin, typed.lastIndexOf('/') + 1));
        boolean showsHidden = typed.startsWith(".", before.length());
        try (Stream<Path> files = Files.list(Path.of(before.substring(begin)))) {
            for (Path file : files.toList()) {
                String name = String.valueOf(file.getFileName());
                if (isTypable(name) && (showsHidden || !name.startsWith("."))) {
                    boolean isDirectory = Files.isDirectory(file);
                    String shown = isDirectory ? name + "/" : name;
                    candidates.add(new Candidate(joined(before, shown), shown, null, null, null, null, !isDirectory));
                }
            }
        } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
            // TAB has no place for a message. The command itself will report the cause.
        }
    }

    private void completePath(String typed, List<Candidate> candidates) {
        String typedParent = typed.substring(0, typed.lastIndexOf('/') + 1);
        String parent = session.workingPath().resolve(typedParent.isEmpty() ? "." : typedParent);
        String typedName = typed.substring(typedParent.length());
        for (String child : session.childrenForCompletion(parent, typedName)) {
            if (isTypable(child)) {
                // No blank after it, because a slash may follow.
                candidates.add(new Candidate(joined(typedParent, child), child, null, null, null, null, false));
            }
        }
    }

    /** JLine echoes a completed name as it is, so names that a terminal would execute are left out. */
    private static boolean isTypable(String name) {
        return TerminalText.of(name).equals(name) && name.indexOf('\n') < 0;
    }

    /** A word that begins with a dash would be an option. */
    private static String joined(String parent, String name) {
        return (parent.isEmpty() && name.startsWith("-") ? "./" : parent) + name;
    }
}
