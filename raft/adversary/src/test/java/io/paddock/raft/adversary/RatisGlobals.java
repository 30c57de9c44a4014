package io.paddock.raft.adversary;

import io.paddock.ratis.util.BatchLogger;
import io.paddock.ratis.util.TimeDuration;
import java.util.function.Consumer;
import javax.management.MBeanServer;
import javax.management.ObjectInstance;
import javax.management.ObjectName;

/** Replaces the state that Ratis keeps for the whole JVM, through which one run would change the next. */
public final class RatisGlobals {

    private static long nextCallId;

    private RatisGlobals() {}

    /** Call before each run. */
    static void reset() {
        nextCallId = 1;
    }

    /** Replaces {@link io.paddock.ratis.rpc.CallId#get}. */
    public static long get() {
        return nextCallId;
    }

    /** Replaces {@link io.paddock.ratis.rpc.CallId#getAndIncrement}. */
    public static long getAndIncrement() {
        return nextCallId++;
    }

    /** Logs each message, where {@link BatchLogger} would count repetitions. */
    public static void print(BatchLogger.Key key, Object name, Consumer<String> log) {
        log.accept("");
    }

    public static void print(BatchLogger.Key key, Object name, Consumer<String> log, TimeDuration period) {
        print(key, name, log);
    }

    /** Registers nothing, because a killed server would keep its name. */
    public static ObjectInstance registerMBean(MBeanServer server, Object bean, ObjectName name) {
        return new ObjectInstance(name, bean.getClass().getName());
    }

    public static void unregisterMBean(MBeanServer server, ObjectName name) {}
}
