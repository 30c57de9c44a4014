package io.paddock.server.admin.status;

import io.paddock.clients.SessionClient;
import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.Role;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.ListConnections;
import io.paddock.server.ensemble.protocol.OperatorQuestion;
import io.paddock.server.ensemble.protocol.QuestionCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the members of the ensemble about their clients and backups. Thread-safe. */
public final class Inquiries {

    private static final int WAIT_TIMEOUT_MS = 2000;

    /** So many clients fit into one answer. */
    private static final int CLIENTS_MAX = 100;

    private final int self;
    private final ServerStatus status;
    private final OperatorQuestion.Handler own;
    private final PeerChannel peers;

    /** @param self the id of this server */
    public Inquiries(int self, ServerStatus status, OperatorQuestion.Handler own, PeerChannel peers) {
        this.self = self;
        this.status = status;
        this.own = own;
        this.peers = peers;
    }

    /** Returns the answers of this server. */
    public OperatorQuestion.Handler own() {
        return own;
    }

    /** Returns the answers of all members by id, or nothing for one that does not answer. May wait for two seconds. */
    public <R> SortedMap<Integer, Optional<R>> askAll(OperatorQuestion<R> question) {
        SortedMap<Integer, CompletableFuture<Optional<R>>> asked = new TreeMap<>();
        for (EnsembleMember member : status.members()) {
            if (member.id() != self) {
                asked.put(member.id(), askOther(member.id(), question));
            }
        }
        SortedMap<Integer, Optional<R>> answers = new TreeMap<>();
        answers.put(self, Optional.of(askSelf(question)));
        asked.forEach((server, answer) -> answers.put(server, answer.join()));
        return answers;
    }

    /** Returns the ids of the members that vote. */
    public List<Integer> voters() {
        return status.members().stream()
                .filter(member -> member.role() == Role.PARTICIPANT)
                .map(EnsembleMember::id)
                .toList();
    }

    /** Sends a question to the other members, and does not wait for their answers. */
    public void tellOthers(OperatorQuestion<?> question) {
        for (EnsembleMember member : status.members()) {
            if (member.id() != self) {
                CompletableFuture<?> _ = askOther(member.id(), question);
            }
        }
    }

    /** Returns the clients of these sessions by session, as far as their servers answer. May wait for two seconds. */
    public SortedMap<Long, SessionClient> clientsOf(List<SessionOverview.Summary> ordered) {
        Map<Integer, List<Long>> byServer = ordered.stream()
                .collect(Collectors.groupingBy(
                        SessionOverview.Summary::server,
                        Collectors.mapping(SessionOverview.Summary::id, Collectors.toList())));
        List<CompletableFuture<List<SessionClient>>> asked = new ArrayList<>();
        for (EnsembleMember member : status.members()) {
            List<Long> ids = member.id() == self ? List.of() : byServer.getOrDefault(member.id(), List.of());
            for (int begin = 0; begin < ids.size(); begin += CLIENTS_MAX) {
                asked.add(askForClients(member.id(), ids.subList(begin, Math.min(ids.size(), begin + CLIENTS_MAX))));
            }
        }
        SortedMap<Long, SessionClient> clients = new TreeMap<>();
        Stream.concat(
                        own.connections(byServer.getOrDefault(self, List.of())).stream(),
                        asked.stream().flatMap(answer -> answer.join().stream()))
                .forEach(client -> clients.put(client.session(), client));
        return clients;
    }

    private CompletableFuture<List<SessionClient>> askForClients(int server, List<Long> ids) {
        return peers.call(server, new ListConnections(ids))
                .thenApply(reply -> reply.orElse(List.of()))
                .toCompletableFuture()
                .completeOnTimeout(List.of(), WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(unreachable -> List.of());
    }

    /** Returns the answer of a server, or nothing if it does not answer. May wait for two seconds. */
    public <R> Optional<R> ask(int server, OperatorQuestion<R> question) {
        return server == self
                ? Optional.of(askSelf(question))
                : askOther(server, question).join();
    }

    private <R> CompletableFuture<Optional<R>> askOther(int server, OperatorQuestion<R> question) {
        return peers.call(server, question)
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(Optional.empty(), WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(unreachable -> Optional.empty());
    }

    private <R> R askSelf(OperatorQuestion<R> question) {
        return QuestionCodec.asReceived(question, question.answerWith(own));
    }
}
