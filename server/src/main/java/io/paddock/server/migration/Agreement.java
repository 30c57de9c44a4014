package io.paddock.server.migration;

import io.paddock.raft.Quorum;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules by which the servers choose one state: Paxos for a single value, in which only the server with the newest history
 * proposes. A server adopts a state by storing it, so a majority has the chosen one. A pure function of the stances, which
 * may be out of date. With groups, a majority here means a quorum by their rule, which is ZooKeeper's too.
 *
 * <p>A server whose own copy leads to another tree objects instead of adopting. If a majority has that tree, it continues
 * alone, as Paxos allows any majority to. An objector gives in only when all voters have shown that no tree has a majority.
 */
final class Agreement {

    /** An earlier adoption comes first. The rest is the order of ZooKeeper's elections. */
    private static final Comparator<AcceptorState> NEWEST = Comparator.comparing(AcceptorState::adoptedIn)
            .thenComparingLong(AcceptorState::epoch)
            .thenComparingLong(AcceptorState::zxid)
            .thenComparingInt(AcceptorState::server);

    private Agreement() {}

    enum Action {
        WAIT,
        /** Store the stance of the step, which has a higher promise. */
        PROMISE,
        /** Adopt the state that this server has stored before, or else that of its ZooKeeper. */
        PROPOSE,
        /** Adopt the state of the step's stance, or object to it once. */
        ADOPT,
        /** Begin with the state of the step's stance. */
        DECIDE,
        /** The step's stance shows that ZooKeeper has served since this server adopted a state. */
        GIVE_UP
    }

    record Step(Action action, AcceptorState stance) {}

    /** Returns the next step of the server with the stance {@code own}. */
    static Step next(AcceptorState own, Collection<AcceptorState> others) {
        // While a majority is fenced, ZooKeeper cannot have served. A later epoch then comes from going back alone.
        List<AcceptorState> decided = others.stream()
                .filter(other -> other.isDecided() && other.voters().equals(own.voters()))
                .toList();
        for (AcceptorState one : decided) {
            if (isMajority(own, decided, other -> other.seal().equals(one.seal()))) {
                return new Step(Action.DECIDE, one);
            }
        }
        Optional<AcceptorState> later =
                others.stream().filter(other -> outdates(other, own)).findFirst();
        if (later.isPresent()) {
            return new Step(Action.GIVE_UP, later.get());
        }
        List<AcceptorState> known =
                Stream.concat(Stream.of(own), others.stream()).toList();
        List<AcceptorState> valid = known.stream()
                .filter(stance -> known.stream().noneMatch(other -> outdates(other, stance)))
                .toList();
        if (decided.isEmpty() && maySplit(own, valid)) {
            return new Step(Action.WAIT, own);
        }
        List<AcceptorState> voters = valid.stream()
                .filter(stance -> stance.voters().equals(own.voters()) && isVoter(stance))
                .toList();
        Optional<AcceptorState> chosen = valid.stream()
                .filter(AcceptorState::isDecided)
                .findFirst()
                .or(() -> voters.stream()
                        .filter(AcceptorState::hasAdopted)
                        .filter(one -> isMajority(
                                own, voters, other -> other.adoptedIn().equals(one.adoptedIn())))
                        .findFirst());
        if (chosen.isPresent()) {
            return new Step(Action.DECIDE, chosen.get());
        }
        return voters.contains(own) ? vote(own, voters) : new Step(Action.WAIT, own);
    }

    /**
     * Each founder counts by its own lines. If every quorum of this server has one that has decided by other lines, it has
     * adopted nothing, so it joins as a new server.
     */
    private static boolean maySplit(AcceptorState own, List<AcceptorState> known) {
        List<Integer> founders = known.stream()
                .filter(AcceptorState::isDecided)
                .map(AcceptorState::server)
                .toList();
        return !Quorum.of(own.voters()).meetsEveryQuorum(founders)
                && known.stream().anyMatch(other -> differInWeights(own, other));
    }

    /** Returns whether two voters have different groups or weights, so that their quorums need not overlap. */
    static boolean differInWeights(AcceptorState one, AcceptorState other) {
        return isVoter(one)
                && isVoter(other)
                && (one.voters().hasGroups() || other.voters().hasGroups())
                && !one.voters().equals(other.voters());
    }

    private static boolean isVoter(AcceptorState state) {
        return state.voters().ids().contains(state.server());
    }

    /** A transaction of a later epoch needs a majority of ZooKeepers, so one of those that were fenced has gone back. */
    static boolean outdates(AcceptorState witness, AcceptorState stance) {
        return stance.seal()
                .filter(seal -> witness.zxid() >>> Integer.SIZE > seal.epoch())
                .isPresent();
    }

    private static Step vote(AcceptorState own, List<AcceptorState> voters) {
        Ballot ballot = voters.stream()
                .map(AcceptorState::promised)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        if (!ballot.equals(own.promised())) {
            return new Step(Action.PROMISE, own.promising(ballot));
        }
        if (!ballot.equals(Ballot.NONE) && own.adoptedIn().equals(ballot)) {
            // If the others are gone, new ones follow this ballot or begin a later one.
            return new Step(Action.WAIT, own);
        }
        List<AcceptorState> alike = voters.stream()
                .filter(one -> voters.stream().anyMatch(one::contradicts))
                .map(objector -> voters.stream()
                        .filter(other -> other.seal().equals(objector.seal()))
                        .toList())
                .filter(group -> isMajority(own, group, any -> true))
                .findFirst()
                .orElse(voters);
        return alike.contains(own) ? voteIn(ballot, own, alike) : new Step(Action.WAIT, own);
    }

    private static Step voteIn(Ballot ballot, AcceptorState own, List<AcceptorState> voters) {
        Optional<AcceptorState> source = voters.stream()
                .filter(other -> other.hasAdopted() && other.adoptedIn().equals(ballot))
                .findFirst();
        if (source.isPresent()) {
            boolean isOpen =
                    voters.stream().filter(other -> other.seal().isPresent()).count()
                            < own.voters().ids().size();
            return own.contradicts(source.get()) && isOpen
                    ? new Step(Action.WAIT, own)
                    : new Step(Action.ADOPT, source.get());
        }
        if (!isMajority(own, voters, any -> true)
                || !voters.stream().max(NEWEST).orElseThrow().equals(own)) {
            return new Step(Action.WAIT, own);
        }
        if (ballot.server() != own.server()) {
            return new Step(Action.PROMISE, own.promising(new Ballot(ballot.number() + 1, own.server())));
        }
        boolean isPromised = isMajority(own, voters, other -> other.promised().equals(ballot));
        return new Step(isPromised ? Action.PROPOSE : Action.WAIT, own);
    }

    private static boolean isMajority(AcceptorState own, List<AcceptorState> voters, Predicate<AcceptorState> counts) {
        return Quorum.of(own.voters())
                .isMetBy(voters.stream()
                        .filter(counts)
                        .map(AcceptorState::server)
                        .toList());
    }
}
