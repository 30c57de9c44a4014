package io.paddock.raft;

import java.util.Optional;

/** Knows where the members are now, which the log may not know yet. Called for each request, by any thread; must not block. */
@FunctionalInterface
public interface PeerLocator {
    /** The addresses in the log are right. */
    PeerLocator NONE = _ -> Optional.empty();

    /** Returns {@code host:port} of a server's Raft port, or nothing if the address in the membership counts. */
    Optional<String> raftAddressOf(int server);
}
