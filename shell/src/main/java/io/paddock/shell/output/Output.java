package io.paddock.shell.output;

import io.paddock.provision.text.Json;
import io.paddock.provision.text.TerminalText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The output of commands: data and remarks.
 *
 * <p>Only data goes to standard output, so that scripts can read it. Remarks, warnings and errors go to standard error.
 * A stream that is a terminal gets all text as {@link TerminalText}; other streams get it unchanged. Thread-safe: each call writes complete lines.
 */
public final class Output {
    private static final String CLEAR_LINE = "\u001b[K";
    private static final int WRITE_CHARS = 32 << 10;
    private static final long PROGRESS_NANOS = 50_000_000;
    private static final long REMARK_NANOS = 10_000_000_000L;

    private final Sink data;
    private final Sink remarks;
    private final OutputFormat format;
    private volatile Consumer<String> aside;
    private volatile Consumer<String> remarkAside;
    private volatile boolean isAtTerminal;
    private volatile boolean isProgressShown;
    private volatile long progressNanos;
    private volatile OptionalLong remarkedNanos = OptionalLong.empty();

    /** Creates an output with these streams. */
    public Output(Sink data, Sink remarks, OutputFormat format) {
        this.data = data;
        this.remarks = remarks;
        this.format = format;
        this.aside = data::println;
        this.remarkAside = remarks::println;
    }

    /** Returns whether data is written as JSON. */
    public boolean isJson() {
        return format == OutputFormat.JSON;
    }

    /** Prints a line of data. */
    public void line(String text) {
        endProgress();
        data.println(text);
    }

    /** Prints lines of data with few writes to the stream, each of which costs a system call. */
    public void lines(Iterable<String> lines) {
        List<String> part = new ArrayList<>();
        long chars = 0;
        for (String line : lines) {
            part.add(line);
            chars += line.length() + 1;
            if (chars >= WRITE_CHARS) {
                print(part);
                chars = 0;
            }
        }
        print(part);
    }

    private void print(List<String> part) {
        if (data.isTerminal()) {
            part.forEach(this::line);
        } else if (!part.isEmpty()) {
            bytes((String.join(System.lineSeparator(), part) + System.lineSeparator())
                    .getBytes(StandardCharsets.UTF_8));
        }
        part.clear();
    }

    /** Prints a line of data, in this colour if a person is at a terminal. */
    public void line(String text, Colour colour) {
        if (isAtTerminal && data.isTerminal()) {
            endProgress();
            data.stream().println(colour.paint(TerminalText.of(text)));
        } else {
            line(text);
        }
    }

    /** Prints a JSON value as a line of data. */
    public void json(Json value) {
        endProgress();
        data.println(value.toString());
    }

    /** Prints bytes without anything after them. */
    public void bytes(byte[] bytes) {
        endProgress();
        data.write(bytes);
    }

    /** Returns a stream for data that must arrive completely, so it fails when the reader has gone. Closing it has no effect. */
    public OutputStream byteStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] some, int offset, int length) throws IOException {
                bytes(Arrays.copyOfRange(some, offset, offset + length));
                if (data.hasLostReader().getAsBoolean()) {
                    throw new IOException("the reader of standard output has gone");
                }
            }
        };
    }

    /** Returns whether a terminal displays the data, so that {@link #bytes} does not pass every byte on. */
    public boolean isDataDisplayed() {
        return data.isTerminal();
    }

    /** Returns whether data could not be written, for example because the disk is full. */
    public boolean hasLostData() {
        return data.stream().checkError();
    }

    /** Prints a remark. */
    public void remark(String text) {
        endProgress();
        remarks.println(text);
    }

    /** Returns whether a person reads the remarks. Programs get no advice, so that their input never changes. */
    public boolean showsAdvice() {
        return remarks.isTerminal() && !isJson();
    }

    /** Prints a remark if {@link #showsAdvice}. */
    public void advice(String text) {
        if (showsAdvice()) {
            remark(text);
        }
    }

    /** Enables the progress display and colours, because a person is at a terminal. */
    public void atTerminal() {
        isAtTerminal = true;
    }

    /** Returns whether a person is at a terminal. */
    public boolean isAtTerminal() {
        return isAtTerminal;
    }

    /** Shows the progress on a line that the next call replaces. Only at a terminal. */
    public void progress(String text) {
        long nowNanos = System.nanoTime();
        boolean isDue = !isProgressShown || nowNanos - progressNanos >= PROGRESS_NANOS;
        if (isAtTerminal && isDue) {
            isProgressShown = true;
            progressNanos = nowNanos;
            remarks.stream().print("\r" + CLEAR_LINE + TerminalText.of(text));
            remarks.stream().flush();
        }
    }

    /** Like {@link #progress}. Without a terminal, prints a remark every ten seconds, for the log of a job. */
    public void lastingProgress(String text) {
        long nowNanos = System.nanoTime();
        if (isAtTerminal || isJson()) {
            progress(text);
        } else if (remarkedNanos.isEmpty() || nowNanos - remarkedNanos.getAsLong() >= REMARK_NANOS) {
            remarkedNanos.ifPresent(earlier -> remark(text));
            remarkedNanos = OptionalLong.of(nowNanos);
        }
    }

    /** Removes the progress line. */
    public void endProgress() {
        if (isProgressShown) {
            isProgressShown = false;
            remarks.stream().print("\r" + CLEAR_LINE);
            remarks.stream().flush();
        }
    }

    /**
     * Prints data that arrives while the user may be typing, such as a watch event. By default like {@link #line}; the
     * interactive shell prints it above the current line.
     */
    public void aside(String text) {
        aside.accept(text);
    }

    /** Prints a remark that arrives while the user may be typing, such as a lost connection, above the current line. */
    public void remarkAside(String text) {
        endProgress();
        remarkAside.accept(text);
    }

    /** Redirects {@link #aside}. */
    public void asideTo(Consumer<String> printer) {
        aside = printer;
    }

    /** Redirects {@link #aside} and {@link #remarkAside} to a terminal that prints above the current line. */
    public void asideAndRemarksTo(Consumer<String> printer) {
        aside = text -> printer.accept(TerminalText.of(text));
        remarkAside = aside;
    }
}
