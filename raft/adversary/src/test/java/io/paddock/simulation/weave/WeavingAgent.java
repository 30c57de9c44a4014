package io.paddock.simulation.weave;

import java.lang.instrument.Instrumentation;
import java.util.Arrays;

/**
 * The Java agent, which starts before the simulation's main class. Its argument is the name of the {@link WeavingPlan}.
 */
public final class WeavingAgent {

    private WeavingAgent() {}

    /** Called by the JVM. */
    public static void premain(String planName, Instrumentation jvm) throws Exception {
        WeavingPlan plan = Class.forName(planName)
                .asSubclass(WeavingPlan.class)
                .getDeclaredConstructor()
                .newInstance();
        Substitutes substitutes = Substitutes.ofThreads();
        plan.substitute(substitutes);
        Weaver weaver = new Weaver(substitutes, plan.product(), plan.exceptions());
        jvm.addTransformer(weaver, true);
        Class<?>[] loaded = Arrays.stream(jvm.getAllLoadedClasses())
                .filter(type -> weaver.isWoven(type) && jvm.isModifiableClass(type))
                .toArray(Class<?>[]::new);
        jvm.retransformClasses(loaded);
    }
}
