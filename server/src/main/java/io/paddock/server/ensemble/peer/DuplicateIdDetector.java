package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Detects two servers with the same id. When a server introduces a new start, its previous start must have ended.
 * Otherwise two machines with the same myid, or a copy of a machine with its data, would vote twice.
 *
 * <p>Thread-safe; may block.
 */
final class DuplicateIdDetector {

    private static final long ANSWER_MS = 2_000;

    /** The connections to other servers. */
    interface Visits {
        /** Returns which start answers at an address. Opens no connection if one shows that it is the expected start. */
        CompletableFuture<Long> incarnationAt(int server, PeerAddress address, long expected);
    }

    private final IntFunction<List<PeerAddress>> addresses;
    private final Visits visits;
    /** The machine from which each server last connected. */
    private final Map<Integer, String> hosts = new ConcurrentHashMap<>();
    /** Servers that are being contacted. They may probe this server in turn, and must get a reply at once. */
    private final Set<Integer> sought = ConcurrentHashMap.newKeySet();

    /** @param addresses returns all addresses at which a member may run */
    DuplicateIdDetector(IntFunction<List<PeerAddress>> addresses, Visits visits) {
        this.addresses = addresses;
        this.visits = visits;
    }

    /** Records that this server takes part, and the machine from which it connected. */
    void joined(int server, String host) {
        hosts.put(server, host);
    }

    /**
     * Returns the address where another start of the same server still answers, if there is one.
     *
     * @param lastSeen the last incarnation of that server that took part, or 0
     */
    Optional<PeerAddress> find(PeerMessage.Hello hello, long lastSeen) {
        int server = hello.server();
        boolean isNewRun = lastSeen != 0
                && hello.incarnation() != lastSeen
                && (hello.purpose() == PeerMessage.Purpose.JOIN || hello.previousIncarnation() < lastSeen);
        List<PeerAddress> known = isNewRun ? addresses.apply(server) : List.of();
        if (known.isEmpty() || (!sought.add(server) && hello.purpose() != PeerMessage.Purpose.JOIN)) {
            return Optional.empty();
        }
        try {
            Set<PeerAddress> places = new LinkedHashSet<>(known);
            PeerAddress first = known.getFirst();
            places.add(new PeerAddress(hosts.getOrDefault(server, first.host()), first.port()));
            return firstWith(lastSeen, hello, places);
        } finally {
            sought.remove(server);
        }
    }

    private Optional<PeerAddress> firstWith(long incarnation, PeerMessage.Hello hello, Set<PeerAddress> places) {
        Function<PeerAddress, CompletableFuture<Boolean>> ask =
                place -> visits.incarnationAt(hello.server(), place, hello.incarnation())
                        .orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS)
                        .handle((found, failure) -> failure == null && found == incarnation);
        Map<PeerAddress, CompletableFuture<Boolean>> answers = new LinkedHashMap<>();
        places.forEach(place -> answers.put(place, ask.apply(place)));
        return places.stream().filter(place -> answers.get(place).join()).findFirst();
    }
}
