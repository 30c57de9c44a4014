package io.paddock.shell;

import io.paddock.shell.line.EnteredLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;

/**
 * A line editor that returns pasted lines as one text, also if the terminal does not mark them as pasted: input that
 * already waits behind a line break belongs to the same text. For one thread at a time.
 */
final class PasteReader extends LineReaderImpl {
    /** The parts of a long paste arrive within this time of each other. */
    private static final long GAP_MS_MAX = 100;

    private final InputStream keyboard;

    /** The terminal reads from {@code keyboard}, which reports without a delay whether input is waiting. */
    PasteReader(Terminal terminal, InputStream keyboard) {
        super(terminal, "paddock", new HashMap<>());
        this.keyboard = keyboard;
        // An exclamation mark in data is not a reference to the history.
        setOpt(Option.DISABLE_EVENT_EXPANSION);
        getWidgets().put(CALLBACK_INIT, () -> {
            allowSignals();
            return true;
        });
    }

    /** JLine's raw mode keeps the terminal from sending signals, so Ctrl-Z would not suspend the shell. */
    private void allowSignals() {
        Attributes attributes = terminal.getAttributes();
        attributes.setLocalFlag(Attributes.LocalFlag.ISIG, true);
        terminal.setAttributes(attributes);
    }

    /** Between prompts, only whole lines count. */
    boolean isInputWaiting() {
        try {
            return keyboard.available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes and returns the input that has arrived since the last prompt. */
    String takeWaitingInput() throws IOException {
        StringBuilder text = new StringBuilder();
        Attributes before = terminal.enterRawMode();
        try {
            allowSignals();
            for (int c = terminal.reader().read(GAP_MS_MAX);
                    c >= 0;
                    c = terminal.reader().read(GAP_MS_MAX)) {
                text.append((char) c);
            }
        } finally {
            terminal.setAttributes(before);
        }
        return text.toString().replace(BRACKETED_PASTE_BEGIN, "").replace(BRACKETED_PASTE_END, "");
    }

    /** JLine enters raw mode again when a suspended shell continues. */
    @Override
    protected void handleSignal(Terminal.Signal signal) {
        super.handleSignal(signal);
        if (signal == Terminal.Signal.CONT) {
            allowSignals();
        }
    }

    /** Reads a marked paste. JLine would make two line breaks of CRLF, and read ahead unnoticed. */
    @Override
    protected String doReadStringUntil(String end) {
        StringBuilder text = new StringBuilder();
        for (int c = readCharacter(); c >= 0; c = readCharacter()) {
            text.appendCodePoint(c);
            int at = text.indexOf(end, text.length() - end.length());
            if (at >= 0) {
                text.setLength(at);
                break;
            }
        }
        return EnteredLines.withLineFeeds(text.toString());
    }

    /** If the last line of a paste has no line break, the whole text waits for Enter. */
    @Override
    protected boolean acceptLine() {
        if (!isInputWaiting()) {
            return super.acceptLine();
        }
        StringBuilder waiting = new StringBuilder(getLastBinding().equals("\r") ? "\r" : "\n");
        while (isText(peekCharacter(GAP_MS_MAX))) {
            waiting.appendCodePoint(readCharacter());
        }
        String text = EnteredLines.withLineFeeds(waiting.toString());
        boolean isComplete = text.endsWith("\n");
        buf.cursor(buf.length());
        buf.write(isComplete ? text.substring(0, text.length() - 1) : text);
        return !isComplete || super.acceptLine();
    }

    private static boolean isText(int c) {
        return c >= 0 && (!Character.isISOControl(c) || Character.isWhitespace(c));
    }
}
