package io.paddock.ratis.server.impl;

import io.paddock.ratis.util.AwaitForSignal;
import java.util.concurrent.TimeUnit;

/** Lets the apply thread of an idle server sleep. Ratis polls ten times a second to make up for lost signals. */
final class ApplyWait {

    /** Ratis does not signal every change of its state, such as the end after a failure. */
    private static final long TIMEOUT_SECONDS = 2;

    private ApplyWait() {}

    static boolean awaitWithLongTimeout(AwaitForSignal signal, long unusedTime, TimeUnit unusedUnit)
            throws InterruptedException {
        return signal.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
