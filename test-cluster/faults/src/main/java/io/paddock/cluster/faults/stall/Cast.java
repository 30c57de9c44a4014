package io.paddock.cluster.faults.stall;

import io.paddock.cluster.faults.stall.Stall.Companion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;

/**
 * The parts that the servers play in one stall.
 *
 * @param leader the leader at the beginning
 * @param sick the server that the stall hits
 * @param otherEnd the server that the sick one cannot talk to, if the stall hits a pair
 * @param absent a sound server that restarts or needs a snapshot
 * @param successor the server that gets the leadership in a handover
 * @param sound the servers that must serve, without the absent one
 * @param hasQuorum whether a quorum remains without the sick and the absent server
 */
record Cast(
        int leader,
        int sick,
        Optional<Integer> otherEnd,
        Optional<Integer> absent,
        Optional<Integer> successor,
        List<Integer> sound,
        boolean hasQuorum) {
    /** Draws the parts. Voters have the lowest ids. */
    static Cast draw(Stall stall, List<Integer> ids, int voters, int leader) {
        List<Integer> order = new ArrayList<>(ids);
        Collections.shuffle(order, new Random(stall.choice()));
        List<Integer> followers =
                order.stream().filter(id -> id != leader && id <= voters).toList();
        boolean isPair = stall.kind() == StallKind.PAIR;
        int sick = switch (stall.role()) {
            case LEADER -> isPair ? followers.get(0) : leader;
            case FOLLOWER -> followers.get(0);
            case OBSERVER ->
                order.stream().filter(id -> id > voters).findFirst().orElseThrow();
        };
        Optional<Integer> otherEnd = Optional.of(stall.role() == Stall.Role.FOLLOWER ? followers.get(1) : leader)
                .filter(id -> isPair);
        order.remove(Integer.valueOf(sick));
        boolean hasAbsence =
                stall.companion() == Companion.RESTART || (stall.companion() == Companion.SNAPSHOT && sick == leader);
        Optional<Integer> absent = order.stream()
                .filter(id -> hasAbsence && !otherEnd.equals(Optional.of(id)))
                .findFirst();
        absent.ifPresent(order::remove);
        boolean hasQuorum = order.stream().filter(id -> id <= voters).count() > voters / 2;
        Optional<Integer> successor = followers.stream()
                .filter(id -> stall.companion() == Companion.HANDOVER && id != sick)
                .reduce((earlier, last) -> last);
        // A follower gives way to a leader that stays. Otherwise, either end of a cut may.
        otherEnd.filter(id -> id != leader || !hasQuorum).ifPresent(order::remove);
        return new Cast(leader, sick, otherEnd, absent, successor, List.copyOf(order), hasQuorum);
    }

    /** Returns how many elections may happen; empty if the leader is sick, restarts or lacks a quorum. */
    OptionalInt electionsMax() {
        if (sick == leader || absent.equals(Optional.of(leader)) || !hasQuorum) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(successor.isPresent() ? 1 : 0);
    }
}
