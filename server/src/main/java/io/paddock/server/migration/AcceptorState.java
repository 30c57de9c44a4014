package io.paddock.server.migration;

import io.paddock.quorum.Voters;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The part of one server in the {@link Agreement}. A server has a stance only after it has fenced its ZooKeeper, and writes
 * it to disk before another server learns it.
 *
 * @param voters the voters in its configuration
 * @param epoch the current epoch of its ZooKeeper
 * @param zxid the last transaction of its ZooKeeper
 * @param promised it adopts nothing in an earlier ballot
 * @param adoptedIn the ballot in which it has stored the state of {@code seal}, or {@link Ballot#NONE}
 * @param isDecided whether Paddock begins with the state of {@code seal}
 */
public record AcceptorState(
        int server,
        Voters voters,
        long epoch,
        long zxid,
        Ballot promised,
        Ballot adoptedIn,
        Optional<StateId> seal,
        boolean isDecided) {

    private static final String VERSION = "1";
    private static final int FIELDS_WITHOUT_SEAL = 10;
    private static final int FIELDS_WITH_SEAL = 14;
    /** 255 voters with the highest groups and weights take 9 KB. */
    private static final int LENGTH_MAX = 16 << 10;

    /** Returns the state of a server that has just fenced its ZooKeeper. */
    public static AcceptorState first(int server, Voters voters, long epoch, long zxid) {
        return new AcceptorState(server, voters, epoch, zxid, Ballot.NONE, Ballot.NONE, Optional.empty(), false);
    }

    AcceptorState promising(Ballot ballot) {
        return new AcceptorState(server, voters, epoch, zxid, ballot, adoptedIn, seal, false);
    }

    AcceptorState adopting(StateId adopted) {
        return new AcceptorState(server, voters, epoch, zxid, promised, promised, Optional.of(adopted), false);
    }

    /** This server has stored another tree for the zxid of a proposal. That is no adoption. */
    AcceptorState objecting(StateId own) {
        return new AcceptorState(server, voters, epoch, zxid, promised, Ballot.NONE, Optional.of(own), false);
    }

    boolean contradicts(AcceptorState other) {
        return seal.isPresent() && other.seal.filter(seal.get()::contradicts).isPresent();
    }

    /** Returns this state after the decision. */
    public AcceptorState deciding(StateId chosen) {
        Ballot ballot = seal.equals(Optional.of(chosen)) ? adoptedIn : Ballot.NONE;
        return new AcceptorState(server, voters, epoch, zxid, promised, ballot, Optional.of(chosen), true);
    }

    /** Returns whether this server has stored the state of its seal before that was chosen. */
    boolean hasAdopted() {
        return !adoptedIn.equals(Ballot.NONE);
    }

    /** Returns one line of numbers, see docs/internals/formats.md. */
    String text() {

        List<Object> fields = new ArrayList<>(List.of(
                VERSION,
                server,
                voters.encode(),
                epoch,
                zxid,
                promised.number(),
                promised.server(),
                adoptedIn.number(),
                adoptedIn.server(),
                isDecided ? 1 : 0));
        seal.ifPresent(state -> fields.addAll(List.of(state.epoch(), state.zxid(), state.timeMs(), state.digest())));
        return fields.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    /** Returns nothing unless the text is a result of {@link #text}. */
    static Optional<AcceptorState> parse(String text) {
        if (text.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        String[] fields = text.strip().split(" ", FIELDS_WITH_SEAL + 1);
        if (!fields[0].equals(VERSION) || (fields.length != FIELDS_WITHOUT_SEAL && fields.length != FIELDS_WITH_SEAL)) {
            return Optional.empty();
        }
        try {
            AcceptorState stance =
                    parse(List.of(fields).subList(1, fields.length).iterator());
            return Optional.of(stance)
                    .filter(parsed -> parsed.seal.isPresent() || !(parsed.isDecided || parsed.hasAdopted()));
        } catch (IllegalArgumentException wrong) {
            return Optional.empty();
        }
    }

    private static AcceptorState parse(Iterator<String> fields) {
        LongSupplier number = () -> Long.parseLong(fields.next());
        int server = Integer.parseInt(fields.next());
        Voters voters = Voters.decode(fields.next());
        long epoch = number.getAsLong();
        long zxid = number.getAsLong();
        Ballot promised = new Ballot(number.getAsLong(), Integer.parseInt(fields.next()));
        Ballot adoptedIn = new Ballot(number.getAsLong(), Integer.parseInt(fields.next()));
        boolean isDecided = number.getAsLong() == 1;
        Optional<StateId> seal = fields.hasNext()
                ? Optional.of(
                        new StateId(number.getAsLong(), number.getAsLong(), number.getAsLong(), number.getAsLong()))
                : Optional.empty();
        return new AcceptorState(server, voters, epoch, zxid, promised, adoptedIn, seal, isDecided);
    }
}
