package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ModelServer.Status;
import io.paddock.server.ensemble.admission.ModelServer.Truth;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A fault, or the act of a client or an operator. A scope allows each of its events once. */
@FunctionalInterface
interface Event {
    /** Returns the ways in which the event can happen to this server now. */
    List<Move> moves(ModelWorld world, ModelServer server);

    default Event at(Integer... ids) {
        Set<Integer> targets = Set.of(ids);
        return (world, server) -> targets.contains(server.id) ? moves(world, server) : List.of();
    }

    default Event or(Event other) {
        return (world, server) -> Stream.concat(moves(world, server).stream(), other.moves(world, server).stream())
                .toList();
    }

    private static Event of(
            String verb, Predicate<ModelServer> isPossible, BiConsumer<ModelWorld, ModelServer> effect) {
        return (world, server) -> isPossible.test(server)
                ? List.of(new Move(verb, server.id, next -> effect.accept(next, server)))
                : List.of();
    }

    private static Event whileStopped(String verb, Predicate<ModelServer> isPossible, Consumer<ModelServer> change) {
        return of(verb, isPossible, (world, server) -> {
            world.driver(server.id).stop();
            world.edit(server.id, change);
        });
    }

    private static Event loss(String verb, Consumer<ModelServer> change) {
        return whileStopped(verb, server -> server.hasRaftFiles, change.andThen(next -> {
            next.losses++;
            next.truth = Truth.LOST;
        }));
    }

    /** The server crashes now, or after any effect of its next round or start. */
    static Event crash() {
        return (world, server) -> {
            int id = server.id;
            ModelWorld trial = world.copy();
            List<Move> moves = new ArrayList<>();
            Runnable crashPoint = () -> {
                ModelWorld reached = trial.copy();
                moves.add(new Move("crashes after effect", id, moves.size(), next -> {
                    reached.servers().forEach(next::put);
                    next.acknowledged = reached.acknowledged;
                    next.limit = reached.limit;
                    next.driver(id).stop();
                }));
            };
            if (server.isUp()) {
                crashPoint.run();
                new ModelDriver(trial, id, crashPoint).ask();
            } else if (server.status == Status.DOWN) {
                new ModelDriver(trial, id, crashPoint).start();
            }
            return moves;
        };
    }

    /** The server goes on appending and applying entries, but flushes none for a while. */
    static Event stall() {
        return of(
                "gets a stalled disk",
                server -> server.runsRaft && !server.isStalled(),
                (world, server) -> world.edit(server.id, next -> next.flushedMax = next.log.size()));
    }

    static Event wipe() {
        return loss("is wiped", next -> next.takeDiskOf(new ModelServer(next.settings)));
    }

    static Event loseLog() {
        return loss("loses its log", ModelServer::dropLog);
    }

    static Event corruptLog() {
        return loss("gets a corrupt log", next -> {
            next.log = ModelLog.EMPTY;
            next.isLogCorrupt = true;
        });
    }

    static Event loseRecord() {
        return loss("loses its record", next -> next.stored = ServerRecord.EMPTY);
    }

    static Event corruptRecord() {
        return loss(
                "gets a corrupt record", next -> next.stored = ServerRecord.EMPTY.with(Condition.OUTDATED, "corrupt"));
    }

    static Event loseStore() {
        return whileStopped("loses its store", server -> !server.log.isEmpty(), next -> next.store = ModelLog.EMPTY);
    }

    static Event anyLoss() {
        return wipe().or(loseLog())
                .or(corruptLog())
                .or(loseRecord())
                .or(corruptRecord())
                .or(loseStore());
    }

    static Event backUp() {
        return of(
                "is copied",
                server -> server.hasRaftFiles,
                (world, server) -> world.backups = ModelWorld.with(
                        world.backups,
                        server.id,
                        new ModelServer(server.settings)
                                .edited(copy -> copy.takeDiskOf(server))
                                .canonical(world.shared.interner)));
    }

    static Event restore() {
        return (world, server) -> whileStopped(
                        "gets its old copy", any -> world.backups.containsKey(server.id), next -> {
                            next.takeDiskOf(world.backups.get(server.id));
                            next.losses++;
                            boolean lacksNothing = server.truth == Truth.WHOLE
                                    && next.log.equals(server.log)
                                    && next.term == server.term
                                    && next.hasVoted == server.hasVoted;
                            next.truth = lacksNothing ? Truth.LOST : Truth.OLD_COPY;
                        })
                .moves(world, server);
    }

    /** The server raises its marks, and the running peers that trust it store them. */
    static Event mark() {
        return of("raises its marks", ModelServer::serves, (world, server) -> {
            world.edit(server.id, next -> next.count(RollbackCounters::withRaisedMarks));
            world.server(server.id).stored.counters().marks().forEach((peer, mark) -> {
                if (world.server(peer).state.trusted().contains(server.id)) {
                    world.edit(peer, next -> next.count(counters -> counters.withMarkOf(server.id, mark)));
                }
            });
        });
    }

    static Event write() {
        return of(
                "appends a write",
                server -> server.leads && server.serves(),
                (world, server) -> world.raft().append(server.id, server.membership()));
    }

    static Event reconfig(String roster) {
        List<RaftMember> lines = Scenario.lines(roster);
        return (world, server) -> {
            List<RaftMember> members = lines.stream()
                    .map(line -> server.membership().servers().stream()
                            .filter(member -> member.id() == line.id())
                            .map(ServerAddress::of)
                            .findFirst()
                            .orElse(world.server(line.id()).address())
                            .applyTo(line))
                    .toList();
            return world.raft().canChange(server, members)
                    ? List.of(new Move(
                            "changes the membership to",
                            server.id,
                            roster,
                            next -> next.raft().change(server.id, members)))
                    : List.of();
        };
    }

    /** An election although a leader runs, which does not learn of it. */
    static Event election() {
        return (world, server) -> world.raft().electorates(server).stream()
                .map(voters -> Move.election(server.id, voters))
                .toList();
    }

    static Event failedElection() {
        return of(
                "campaigns in vain",
                server -> server.state.mayCampaign() && server.membership().hasVoter(server.id),
                (world, server) -> world.raft().vote(server.id, server.term + 1));
    }

    /** The server gets any part of the entries that it lacks, and no commit index. */
    static Event partialCatchUp() {
        return (world, server) -> world.servers().stream()
                .filter(leader -> world.raft().canSend(leader, server))
                .flatMap(leader -> IntStream.rangeClosed(server.log.shared(leader.log) + 1, leader.log.size())
                        .mapToObj(count -> new Move(
                                "gets entries up to number",
                                server.id,
                                count,
                                next -> next.raft().send(leader.id, server.id, count))))
                .toList();
    }

    /** In one round, the server cannot reach some running peers. */
    static Event partition() {
        return (world, server) -> ModelWorld.subsets(peersOf(world, server)).stream()
                .skip(1)
                .map(cutOff -> new Move(
                        "asks, cut off from",
                        server.id,
                        cutOff,
                        next -> next.driver(server.id).ask(cutOff, Optional.empty())))
                .toList();
    }

    /** The server gets an answer now, and uses it in its next round. */
    static Event staleAnswer() {
        return (world, server) -> peersOf(world, server).stream()
                .map(peer -> new Move(
                        "keeps the answer of",
                        server.id,
                        peer,
                        next -> next.edit(
                                server.id,
                                asker -> asker.stale = ModelWorld.with(
                                        asker.stale, peer, world.server(peer).replyTo(server, world.shared.interner)))))
                .toList();
    }

    private static Set<Integer> peersOf(ModelWorld world, ModelServer server) {
        return world.where(peer -> server.isUp() && peer.isReachable() && peer.id != server.id);
    }

    /** The server gets another file. Its options count as left over. */
    static Event configure(String roster, Option... options) {
        return whileStopped(
                "gets the lines " + roster,
                any -> true,
                next -> next.settings = new AdmissionSettings(next.id, Scenario.lines(roster), Set.of(options)));
    }

    /** An operator adds an option on purpose. */
    static Event consent(Option option) {
        return whileStopped("gets " + option, server -> !server.settings.has(option), next -> {
            Set<Option> options = EnumSet.of(option);
            options.addAll(next.settings.options());
            next.settings = new AdmissionSettings(next.id, next.settings.listed(), options);
            next.hasConsent = true;
        });
    }

    /** An operator chooses the copy of the server, and gives up those of the other running servers. */
    static Event recover(String roster) {
        List<RaftMember> members = Scenario.lines(roster);
        return of(
                "is chosen for " + roster,
                server -> server.isUp()
                        && server.report().copy() != Copy.NONE
                        && RaftMember.voters(members).contains(server.id),
                (world, server) -> {
                    LogPosition accepted = Collections.max(world.servers().stream()
                            .filter(ModelServer::isUp)
                            .map(peer -> peer.report().last())
                            .toList());
                    world.driver(server.id)
                            .ask(
                                    Set.of(),
                                    Optional.of(new RecoveryOrder(
                                            server.id, server.report().clusterId(), members, accepted)));
                });
    }

    /** An operator lets the server give up its copy for that of a serving leader. */
    static Event rejoin() {
        return (world, server) -> world.servers().stream()
                .filter(leader -> leader.leads && leader.serves() && server.isUp() && !server.serves())
                .map(leader -> new RecoveryOrder(leader.id, leader.clusterId(), List.of(), LogPosition.START))
                .map(order -> new Move(
                        "gives up its copy for that of",
                        server.id,
                        order.source(),
                        next -> next.driver(server.id).ask(Set.of(), Optional.of(order))))
                .toList();
    }
}
