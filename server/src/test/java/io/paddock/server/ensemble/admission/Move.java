package io.paddock.server.ensemble.admission;

import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** One transition of the model. */
record Move(String verb, int server, Object detail, Consumer<ModelWorld> effect) {
    Move(String verb, int server, Consumer<ModelWorld> effect) {
        this(verb, server, "", effect);
    }

    /** Returns the moves that running servers make by themselves. Timeouts come last. */
    static List<Move> ofProtocol(ModelWorld world) {
        List<Move> moves = new ArrayList<>();
        List<Move> timeouts = new ArrayList<>();
        ModelRaft raft = world.raft();
        for (int id : world.where(ModelServer::isUp)) {
            ModelServer server = world.server(id);
            if (server.isStalled()) {
                moves.add(new Move("flushes its log", id, next -> next.raft().flush(id)));
            }
            (server.state.bootstrapAtMs() == 0 ? moves : timeouts)
                    .add(new Move("asks", id, next -> next.driver(id).ask()));
            for (ModelServer to : world.servers()) {
                if (raft.canSend(server, to)
                        && !(to.currentWith == id
                                && to.log.size() == server.log.size()
                                && to.store.size() == server.log.size())) {
                    moves.add(new Move(
                            "replicates to", id, to.id, next -> next.raft().replicate(id, to.id)));
                }
            }
            List<RaftMember> located = server.leads && server.addresses.isPresent()
                    ? world.addresses().wanted(server)
                    : List.of();
            if (!located.isEmpty() && raft.canChange(server, located)) {
                moves.add(new Move(
                        "records the addresses",
                        id,
                        located,
                        next -> next.raft().change(id, located)));
            }
            if (server.leads && !raft.hasQuorum(server)) {
                timeouts.add(new Move("steps down", id, next -> next.raft().loseLeader(id)));
            } else if (!raft.hasLeader(id)) {
                if (server.currentWith != 0) {
                    timeouts.add(new Move(
                            "misses its leader", id, next -> next.raft().loseLeader(id)));
                }
                raft.electorates(server).stream()
                        .filter(voters -> voters.stream().noneMatch(raft::hasLeader))
                        .forEach(voters -> timeouts.add(election(id, voters)));
            }
        }
        moves.addAll(timeouts);
        return moves;
    }

    static Move election(int id, Set<Integer> voters) {
        return new Move("is elected by", id, voters, next -> next.raft().elect(id, voters));
    }

    ModelWorld after(ModelWorld world) {
        ModelWorld next = world.copy();
        effect.accept(next);
        if (!next.equals(world)) {
            new Renumbering(next, server).apply();
        }
        return next;
    }

    @Override
    public String toString() {
        return "server " + server + " " + verb + " " + detail;
    }
}
