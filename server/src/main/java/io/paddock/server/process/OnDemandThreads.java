package io.paddock.server.process;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Thread pools for rare work. Idle threads end. */
public final class OnDemandThreads {

    private static final int IDLE_S = 10;

    private OnDemandThreads() {}

    /** At most {@code count} threads. Further tasks wait. */
    public static ExecutorService atMost(int count, ThreadFactory factory) {
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(count, count, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
