package io.paddock.raft;

/** Stops the process after a failure that could otherwise lose or corrupt data. */
@FunctionalInterface
public interface FatalHandler {

    /**
     * Stops the process at once. Any thread may call it while holding any lock. The caller must not continue its work:
     * this returns in an embedded server, and if a restart within the process replaces a corrupt store.
     *
     * @param reason a sentence for the log
     * @param cause the exception
     */
    void halt(String reason, Throwable cause);
}
