package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.script.SuperUser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** Packs requests into steps, and opens their sessions as the super user when they are first needed. Owned by one thread. */
public final class Pipelines {
    /** Servers reduce it to their maximum. Steps end sessions, so that none depends on the speed of a replay. */
    static final int TIMEOUT_MS = 400_000;

    private static final long WEIGHT_MAX = 512 << 10;

    private final Traffic.Sink sink;
    private final Set<String> opened = new HashSet<>();
    private final List<Operation> waiting = new ArrayList<>();
    private String session = "";
    private OptionalInt outcome = OptionalInt.empty();
    private long weight;

    Pipelines(Traffic.Sink sink) {
        this.sink = sink;
    }

    /** Returns the steps that open a session of the super user. */
    public static List<Step> openAsSuperUser(String session) {
        return List.of(
                new Step.Open(session, TIMEOUT_MS, Step.ReadOnly.NO, 0),
                Step.of(session, Operation.authenticate(SuperUser.AUTH)));
    }

    void add(String actor, Operation operation, OptionalInt expected) throws IOException, InterruptedException {
        if (!actor.equals(session) || !expected.equals(outcome) || weight >= WEIGHT_MAX) {
            flush();
        }
        if (opened.add(actor)) {
            for (Step step : openAsSuperUser(actor)) {
                sink.accept(step, OptionalInt.empty());
            }
        }
        session = actor;
        outcome = expected;
        waiting.add(operation);
        weight += operation.weight();
    }

    /** Closes a session, if it has had a request. */
    void close(String actor) throws IOException, InterruptedException {
        if (opened.remove(actor)) {
            flush();
            sink.accept(Step.of(actor, Operation.of(OperationKind.CLOSE_SESSION)), OptionalInt.of(0));
        }
    }

    void flush() throws IOException, InterruptedException {
        if (!waiting.isEmpty()) {
            sink.accept(new Step.Requests(session, waiting), outcome);
        }
        waiting.clear();
        weight = 0;
    }
}
