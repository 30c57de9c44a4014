package io.paddock.server.process;

/** Starts the server again within its process, because a new start repairs its data without an operator. */
@FunctionalInterface
public interface RestartHandler {

    /** The reason of a restart that is part of ordinary operation. */
    String NEW_MEMBERSHIP = "its membership is replaced";

    /**
     * Requests the restart and returns at once. Write to disk first what the next start must know. Any thread may call it,
     * also repeatedly or while the server starts: that start stops waiting for its ensemble, and is repeated even if it throws.
     *
     * @param reason what is wrong with the data of this server
     */
    void requestRestart(String reason);
}
