package io.paddock.server.ensemble.leader;

import io.paddock.command.SteadyTime;
import io.paddock.machine.CoordinationMachine;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/** The clocks, the state and the peers of a server, as {@link EnsembleTime} needs them. Any thread; only {@link #await} waits. */
public interface TimeHost {

    /** The clocks of another server. One that is starting, or runs an earlier release, lacks some. */
    record Reading(OptionalLong clockMs, SteadyTime steady) {}

    /** Returns the wall clock, in ms since 1970. */
    long clockMs();

    /** Returns the monotonic clock. */
    long nanos();

    /** Returns the replicated state. */
    CoordinationMachine machine();

    /** Returns the ids of the other members. */
    Set<Integer> others();

    /** Returns the leader, if this server knows one. */
    OptionalInt leader();

    /** Returns whether this server leads, and has applied all entries of earlier terms. */
    boolean leads();

    /** Sends a new request for the clocks of another server. */
    CompletionStage<Reading> read(int server);

    /** Waits for the answers to such requests, or until the time is up. */
    default void await(Future<?> answers, long timeoutMs) {
        try {
            answers.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException silent) {
            LoggerFactory.getLogger(TimeHost.class).debug("the clocks of the other servers are not known yet", silent);
        }
    }

    /** Sends a batch to the leader's log. It may be lost. */
    void propose(byte[] batch);
}
