package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.Announcement;
import io.paddock.server.ensemble.address.Announcement.Sighting;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.protocol.AnnouncementCodec;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.tree.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Probes a peer at each address where it may be, and exchanges announcements with the server that has answered. The
 * {@link AddressTable} draws the conclusions. Thread-safe; does not block.
 */
record PeerSearch(AddressBook book, Admission admission, Requests requests) {
    /** A host that is gone may not answer for long, so the other addresses get only this time after the first answer. */
    private static final long OTHER_ANSWERS_MS = 2_000;

    /** The connections to other servers. */
    interface Requests {
        /** Returns the status of a server at an address. Fails if another server answers there. */
        CompletableFuture<PeerStatus> status(int server, PeerAddress address);

        /** Returns the reply to a question, on the connection for the status. */
        CompletableFuture<Bytes> ask(int server, PeerMessage.Question question);
    }

    /** Returns the answer of the peer. If it has none, the result is what has happened at the most likely address. */
    CompletableFuture<PeerAnswer> probe(int peer) {
        SequencedMap<ServerAddress, CompletableFuture<PeerStatus>> calls = new LinkedHashMap<>();
        for (ServerAddress address : book.table().toAsk(peer, admission.startOf(peer))) {
            calls.put(address, requests.status(peer, PeerAddress.of(address)));
        }
        if (calls.isEmpty()) {
            return CompletableFuture.failedFuture(PeerChannel.unknownAddress(peer));
        }
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        for (CompletableFuture<PeerStatus> call : calls.values()) {
            Future<?> _ = call.whenComplete((_, _) -> {
                if (calls.values().stream().allMatch(Future::isDone)) {
                    done.complete(true);
                } else if (isOfThisEnsemble(call)) {
                    Future<?> _ = done.completeOnTimeout(false, OTHER_ANSWERS_MS, TimeUnit.MILLISECONDS);
                }
            });
        }
        return done.thenCompose(_ -> conclude(peer, calls))
                .thenApply(status -> status.answer().orElseThrow());
    }

    private boolean isOfThisEnsemble(CompletableFuture<PeerStatus> call) {
        return call.state() == Future.State.SUCCESS
                && admission.accepts(call.resultNow().clusterId());
    }

    private CompletableFuture<PeerStatus> conclude(
            int peer, SequencedMap<ServerAddress, CompletableFuture<PeerStatus>> calls) {
        Map<ServerAddress, Long> answers = new HashMap<>();
        calls.forEach((address, call) -> {
            if (isOfThisEnsemble(call)) {
                answers.put(address, call.resultNow().answer().orElseThrow().incarnation());
            }
        });
        List<ServerAddress> asked = List.copyOf(calls.keySet());
        AddressTable table = book.change(known -> known.answered(peer, asked, answers, admission.startOf(peer)));
        if (answers.isEmpty()) {
            return calls.firstEntry().getValue();
        }
        ServerAddress address = asked.stream()
                .filter(answers::containsKey)
                .filter(table.found().get(peer).answering()::contains)
                .findFirst()
                .orElseThrow();
        PeerStatus status = calls.get(address).resultNow();
        // The next probe repeats an exchange that fails.
        Future<?> _ = requests.ask(peer, new PeerMessage.Question(announcement()))
                .thenAccept(reply ->
                        hear(peer, AnnouncementCodec.decode(reply).orElseGet(() -> inferred(address, status))));
        return calls.get(address);
    }

    /** Release 0.7.0 announces nothing, but its status has the host at which it finds this server. */
    private Announcement inferred(ServerAddress address, PeerStatus status) {
        AddressTable.OwnLine own = book.table().own();
        Map<Integer, Sighting> sightings = status.askerHost()
                .map(host -> new ServerAddress(
                        host, own.address().raftPort(), own.address().peerPort()))
                .map(here -> Map.of(own.id(), new Sighting(admission.incarnation(), here)))
                .orElse(Map.of());
        return new Announcement(status.answer().orElseThrow().incarnation(), address, ClientPorts.NONE, sightings);
    }

    /** Returns the encoded announcement of this server. */
    Bytes announcement() {
        return AnnouncementCodec.encode(book.table().announcement(admission.incarnation()));
    }

    /** Takes the announcement of a peer, and lets admission try the addresses that are new. */
    void hear(int peer, Announcement heard) {
        AddressTable table = book.change(known -> known.hearing(peer, heard));
        if (table.needsSearch(peer) || heard.sightings().keySet().stream().anyMatch(this::needsSearch)) {
            admission.addressesChanged();
        }
    }

    /** See {@link AddressTable#needsSearch}. */
    boolean needsSearch(int server) {
        return server != book.table().own().id() && book.table().needsSearch(server);
    }
}
