package io.paddock.shell;

import io.paddock.shell.program.Watchdog;

/** The process that {@code lock} and {@code elect} start next to their program. It needs no library. */
public final class WatchdogMain {
    private WatchdogMain() {}

    /** Runs a {@link Watchdog} with the arguments of its constructor. */
    public static void main(String[] words) throws InterruptedException {
        new Watchdog(words[0], Long.parseLong(words[1])).run(System.in, System.out);
    }
}
