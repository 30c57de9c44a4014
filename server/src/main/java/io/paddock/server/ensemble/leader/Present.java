package io.paddock.server.ensemble.leader;

import io.paddock.command.SteadyTime;

/**
 * What a server knows about the present, to relate the times in the log to it.
 *
 * @param clockMs its own wall clock, less a small error that the other servers show, from which ages count
 * @param steady the same moment in the ensemble's steady time, if it has the current count
 * @param suspendedMs how long its machine can have been suspended, without the log showing it
 * @param isDoubtful whether that clock differs from the log's by an amount that neither the log nor {@code steady} shows
 */
public record Present(long clockMs, SteadyTime steady, long suspendedMs, boolean isDoubtful) {
    /** Returns the present of a program that has only a wall clock. */
    public static Present at(long clockMs) {
        return new Present(clockMs, SteadyTime.NONE, 0, false);
    }
}
