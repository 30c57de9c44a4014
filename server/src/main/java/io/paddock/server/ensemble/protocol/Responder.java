package io.paddock.server.ensemble.protocol;

import java.util.Optional;

/** Answers the questions of other servers. */
public interface Responder {
    /** Returns the reply, or nothing if this server cannot give one now. May wait for the disk. */
    <R> Optional<R> answer(Question<R> question);
}
