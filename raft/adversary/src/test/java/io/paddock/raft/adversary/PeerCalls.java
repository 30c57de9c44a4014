package io.paddock.raft.adversary;

import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.PeerNetwork;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.simulation.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The peer port of one process. It carries the product's messages over the simulated links, in place of Netty. */
final class PeerCalls implements PeerNetwork {

    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    private final World world;
    private final Server server;
    private final SimulatedProcess process;
    private final Admission admission;
    private final TaskLoop loop;
    private final Set<Integer> missed = new TreeSet<>();
    private List<RaftMember> members = List.of();
    private List<RaftMember> further = List.of();

    /** The receiver's part of a call. Without a result, it closes the connection. */
    private interface Handler<T> {
        void handle(PeerCalls receiver, Consumer<Optional<T>> reply);
    }

    PeerCalls(World world, Server server, Admission admission) {
        this.world = world;
        this.server = server;
        this.process = server.process();
        this.admission = admission;
        loop = new TaskLoop(world.simulation(), process);
        loop.start("peers");
    }

    /** Whether a call to this peer has failed, or has reached a server of another ensemble. */
    boolean hasMissed(int peer) {
        return missed.contains(peer);
    }

    @Override
    public void locate(LogMembership newest, List<RaftMember> others) {
        members = newest.servers();
        further = others;
    }

    @Override
    public CompletionStage<PeerAnswer> probe(int peer) {
        long incarnation = admission.incarnation();
        return call(peer, (receiver, reply) -> {
            receiver.admission.noteStartOf(server.id(), incarnation);
            reply.accept(Optional.of(sent(receiver.admission.answer(server.id()))));
        });
    }

    private static PeerAnswer sent(PeerAnswer answer) {
        return PeerAnswer.decode(answer.encode());
    }

    @Override
    public CompletionStage<Long> announce(int peer) {
        long incarnation = admission.incarnation();
        return call(
                peer,
                (receiver, reply) -> world.simulation().begin(receiver.process, "greeting", () -> {
                    try {
                        boolean isRecorded = receiver.admission.recordStart(server.id(), incarnation);
                        reply.accept(isRecorded ? Optional.of(incarnation) : Optional.empty());
                    } catch (IOException failed) {
                        throw new UncheckedIOException(failed);
                    }
                }));
    }

    @Override
    public void invite(int peer, PeerAnswer invitation) {
        CompletionStage<Boolean> _ = call(peer, (receiver, reply) -> {
            receiver.admission.invited(sent(invitation));
            reply.accept(Optional.of(true));
        });
    }

    /** Stores the mark of each member, as the comparison of digests does. */
    void fetchMarks() {
        members.stream().map(RaftMember::id).filter(peer -> peer != server.id()).forEach(this::fetchMark);
    }

    private void fetchMark(int peer) {
        CompletionStage<ServerRecord> status = call(
                peer,
                (receiver, reply) ->
                        reply.accept(Optional.of(receiver.admission.state().record())));
        CompletionStage<Void> _ = status.thenAccept(record -> {
            long mark = record.counters().marks().getOrDefault(server.id(), 0L);
            if (admission.accepts(record.clusterId())
                    && mark > admission.state().record().counters().seenOf(peer)) {
                admission.recordMark(peer, mark);
            }
        });
    }

    private <T> CompletionStage<T> call(int peer, Handler<T> handler) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Deque<CompletableFuture<T>> open = new ArrayDeque<>(List.of(result));
        Consumer<Optional<T>> end = answer -> {
            if (open.poll() != null) {
                loop.execute(() -> answer.ifPresentOrElse(result::complete, () -> {
                    missed.add(peer);
                    result.completeExceptionally(new IOException("server " + peer + " does not answer"));
                }));
            }
        };
        world.simulation().after(TIMEOUT_NANOS, () -> end.accept(Optional.empty()));
        Stream.of(members, server.lines(), further)
                .flatMap(List::stream)
                .filter(line -> line.id() == peer)
                .findFirst()
                .ifPresentOrElse(
                        line -> send(world.servers().get(line.host()), handler, end),
                        () -> end.accept(Optional.empty()));
        return result;
    }

    private <T> void send(Server target, Handler<T> handler, Consumer<Optional<T>> end) {
        if (target.ledger() != server.ledger()) {
            missed.add(target.id());
        }
        Consumer<Optional<T>> reply =
                answer -> world.network().send(target.host(), server.host(), false, () -> end.accept(answer));
        // A connection belongs to the process that has accepted it.
        Optional<PeerCalls> port = target.running().map(ServerStart::calls);
        world.network()
                .send(
                        server.host(),
                        target.host(),
                        true,
                        () -> port.filter(open -> !open.process.isDead() && target.isPeerPortOpen())
                                .ifPresentOrElse(
                                        receiver -> receiver.loop.execute(() -> handler.handle(receiver, reply)),
                                        () -> reply.accept(Optional.empty())));
    }
}
