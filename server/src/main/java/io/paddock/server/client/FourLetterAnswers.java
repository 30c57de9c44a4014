package io.paddock.server.client;

import io.paddock.server.request.wire.FourLetterCommand;
import java.io.PrintWriter;

/** Answers four-letter commands. Any thread. */
public interface FourLetterAnswers {

    /**
     * Writes the answer to a command, or the refusal if the configuration does not allow it.
     *
     * @param argument the eight bytes that follow {@code stmk}, as a number; ignored for other commands
     * @param out gets long answers in pieces, so that they take little memory
     */
    void answer(FourLetterCommand command, long argument, PrintWriter out);
}
