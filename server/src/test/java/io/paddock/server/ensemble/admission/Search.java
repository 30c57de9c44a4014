package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.admission.ModelServer.Status;
import io.paddock.server.ensemble.admission.Oracle.Limit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Visits every state that the protocol, starts of stopped servers and a list of events can reach, in any order. Breadth
 * first, so the trace of a violation is a shortest one. From each state it also follows one fair run without events or
 * starts to its end, to check liveness. For one thread.
 */
final class Search {
    private static final int STATES_MAX = Integer.getInteger("paddock.search.states", 1_000_000);
    private static final int FAIR_MOVES_MAX = 300;

    private final ModelWorld initial;
    private final List<Event> events;
    private final List<Visit> visits = new ArrayList<>();
    private final Map<ModelWorld, List<Integer>> spentAt = new HashMap<>();
    /** The states from which the fair run comes to rest, and how it goes on from each. */
    private final Map<ModelWorld, FairMove> live = new HashMap<>();

    private final Set<Limit> limits = EnumSet.noneOf(Limit.class);
    /** The moves after the current visit, for the trace. */
    private final List<Move> tail = new ArrayList<>();

    private int possible;

    /** A state, with one bit for each event that has happened. */
    private record Visit(ModelWorld world, int spent, int parent, Move move) {}

    /**
     * The first move of the protocol that changes a state.
     *
     * @param place its place in {@link Move#ofProtocol}, or the number of moves if none changes the state
     */
    private record FairMove(int place, ModelWorld next) {}

    /** The number of states, and the limits that some run has exceeded. */
    record Result(int states, Set<Limit> limits) {}

    Search(ModelWorld initial, List<Event> events) {
        this.initial = initial;
        this.events = events;
    }

    /** Throws an {@link AssertionError} with the trace if a property is violated. */
    Result run() {
        visit(new Visit(initial, 0, -1, new Move("", 0, unchanged -> {})));
        for (int at = 0; at < visits.size(); at++) {
            try {
                expand(at);
                tail.clear();
                settle(visits.get(at).world());
            } catch (RuntimeException violation) {
                throw new AssertionError(violation.getMessage() + trace(at), violation);
            }
            if (visits.size() > STATES_MAX) {
                throw new AssertionError("the scope has more than " + STATES_MAX + " states");
            }
        }
        assertThat(Integer.bitCount(possible)).as("the events that can happen").isEqualTo(events.size());
        limits.remove(Limit.NONE);
        return new Result(visits.size(), limits);
    }

    /** Returns the end of the fair run from the initial state. */
    ModelWorld settled() {
        try {
            return settle(initial);
        } catch (RuntimeException violation) {
            throw new AssertionError(violation.getMessage() + trace(0), violation);
        }
    }

    private void expand(int at) {
        ModelWorld world = visits.get(at).world();
        int spent = visits.get(at).spent();
        followProtocol(at);
        for (ModelServer server : world.servers()) {
            if (server.status == Status.DOWN) {
                follow(
                        at,
                        new Move(
                                "starts",
                                server.id,
                                next -> next.driver(server.id).start()),
                        spent);
            }
            boolean isInScope = server.status != Status.FOREIGN && initial.server(server.id).status != Status.OFF;
            for (int event = 0; event < events.size() && isInScope; event++) {
                int bit = 1 << event;
                if ((spent & bit) == 0) {
                    events.get(event).moves(world, server).forEach(move -> follow(at, move, spent | bit));
                }
            }
        }
    }

    /** Does not compute the moves again that a fair run has made from this state. */
    private void followProtocol(int at) {
        Visit from = visits.get(at);
        List<Move> moves = Move.ofProtocol(from.world());
        FairMove fair = live.get(from.world());
        int place = fair == null ? 0 : fair.place();
        if (fair != null && place < moves.size()) {
            visit(new Visit(fair.next(), from.spent(), at, moves.get(place++)));
        }
        moves.subList(place, moves.size()).forEach(move -> follow(at, move, from.spent()));
    }

    private void follow(int at, Move move, int spent) {
        tail.clear();
        tail.add(move);
        possible |= spent;
        visit(new Visit(move.after(visits.get(at).world()), spent, at, move));
    }

    /** A state has nothing new if it was reached before with only some of these events. */
    private void visit(Visit visit) {
        List<Integer> earlier = spentAt.computeIfAbsent(visit.world(), first -> new ArrayList<>(1));
        for (int spent : earlier) {
            if ((spent & ~visit.spent()) == 0) {
                return;
            }
        }
        earlier.add(visit.spent());
        visits.add(visit);
        limits.add(visit.world().limit);
    }

    /** A run that comes to rest is fair, because no move is left out at its end. */
    private ModelWorld settle(ModelWorld start) {
        Map<ModelWorld, FairMove> run = new HashMap<>();
        ModelWorld world = start;
        for (int length = 1; !live.containsKey(world); length++) {
            Oracle.require(length < FAIR_MOVES_MAX, 2, "the servers never come to rest");
            FairMove move = firstChange(world);
            run.put(world, move);
            if (move.next().equals(world)) {
                world.oracle().settled();
                break;
            }
            world = move.next();
        }
        live.putAll(run);
        return world;
    }

    private FairMove firstChange(ModelWorld world) {
        List<Move> moves = Move.ofProtocol(world);
        for (int place = 0; place < moves.size(); place++) {
            Move move = moves.get(place);
            tail.add(move);
            ModelWorld next = move.after(world);
            if (!next.equals(world)) {
                return new FairMove(place, next);
            }
            tail.remove(tail.size() - 1);
        }
        return new FairMove(moves.size(), world);
    }

    private String trace(int end) {
        List<Move> moves = new ArrayList<>(tail);
        for (int at = end; at > 0; at = visits.get(at).parent()) {
            moves.add(0, visits.get(at).move());
        }
        StringBuilder text = new StringBuilder("\n" + initial);
        ModelWorld world = initial;
        for (Move move : moves) {
            text.append("\n  ").append(move);
            try {
                world = move.after(world);
                text.append(" -> ").append(world.server(move.server()));
            } catch (RuntimeException violation) {
                text.append(" -> ").append(violation);
            }
        }
        return text + "\n" + world;
    }
}
