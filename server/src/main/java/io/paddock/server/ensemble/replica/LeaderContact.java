package io.paddock.server.ensemble.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Reports to {@link Leadership} whether there is a connection to the leader. A server that restarts often connects before
 * all its parts exist, and no later event reports that connection. Thread-safe.
 */
public final class LeaderContact {

    @GuardedBy("this")
    private OptionalInt connected = OptionalInt.empty();

    @GuardedBy("this")
    private Optional<Leadership> leadership = Optional.empty();

    public synchronized void up(int leader) {
        connected = OptionalInt.of(leader);
        leadership.ifPresent(listener -> listener.channelUp(leader));
    }

    public synchronized void down(int leader) {
        if (connected.equals(OptionalInt.of(leader))) {
            connected = OptionalInt.empty();
        }
        leadership.ifPresent(listener -> listener.channelDown(leader));
    }

    /** Reports the current connection, and all changes from now on. */
    public synchronized void reportTo(Leadership listener) {
        leadership = Optional.of(listener);
        connected.ifPresent(listener::channelUp);
    }
}
