package io.paddock.server.admin.status;

import io.paddock.clients.SessionClient;
import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.backup.Backups;
import io.paddock.server.storage.backup.SavedBackup;
import io.paddock.server.storage.backup.TrialVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the members of the ensemble about their clients and backups, and answers their questions. Thread-safe. */
public final class Inquiries {

    private static final int WAIT_TIMEOUT_MS = 2000;
    private static final int HEX = 16;

    /** So many clients fit into one answer. */
    private static final int CLIENTS_MAX = 100;

    private static final byte[] UNKNOWN = {};

    private final int self;
    private final ServerStatus status;
    private final SessionOverview sessions;
    private final Backups backups;
    private final LongFunction<TrialVerdict> trial;
    private final Supplier<Answer> load;
    private final Others others;

    /** The connections to the other members. */
    @FunctionalInterface
    public interface Others {
        /** Asks another server, whose {@link Inquiries#answer} answers. */
        CompletionStage<byte[]> ask(int server, byte[] question);
    }

    /**
     * @param self the id of this server
     * @param trial returns this server's verdict on a version of the uploaded backup, without blocking
     * @param load describes the load of this server
     */
    public Inquiries(
            int self,
            ServerStatus status,
            SessionOverview sessions,
            Backups backups,
            LongFunction<TrialVerdict> trial,
            Supplier<Answer> load,
            Others others) {
        this.load = load;
        this.self = self;
        this.status = status;
        this.sessions = sessions;
        this.backups = backups;
        this.trial = trial;
        this.others = others;
    }

    /** Returns the answers of all members by id, or nothing for one that does not answer. May wait for two seconds. */
    public SortedMap<Integer, Optional<Answer>> askAll(Question question) {
        SortedMap<Integer, CompletableFuture<Optional<Answer>>> asked = new TreeMap<>();
        for (EnsembleMember member : status.members()) {
            if (member.id() != self) {
                asked.put(member.id(), askOther(member.id(), question));
            }
        }
        SortedMap<Integer, Optional<Answer>> answers = new TreeMap<>();
        answers.put(self, Optional.of(own(question)));
        asked.forEach((server, answer) -> answers.put(server, answer.join()));
        return answers;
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
                        sessions.clients(Set.copyOf(byServer.getOrDefault(self, List.of()))::contains),
                        asked.stream().flatMap(answer -> answer.join().stream()))
                .forEach(client -> clients.put(client.session(), client));
        return clients;
    }

    private CompletableFuture<List<SessionClient>> askForClients(int server, List<Long> ids) {
        String subject = ids.stream().map(String::valueOf).collect(Collectors.joining(" "));
        return others.ask(server, new Question(Question.Topic.CONNECTIONS, subject).encoded())
                .thenCompose(text -> text.length == 0
                        ? askForAddresses(server, ids)
                        : CompletableFuture.completedFuture(Answer.decoded(text).items().stream()
                                .map(SessionClient::parse)
                                .toList()))
                .toCompletableFuture()
                .completeOnTimeout(List.of(), WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(unreachable -> List.of());
    }

    /** Asks the question that release 0.3.0 knows. */
    private CompletableFuture<List<SessionClient>> askForAddresses(int server, List<Long> ids) {
        return askOther(server, new Question(Question.Topic.CLIENTS, ids.get(0) + " " + ids.get(ids.size() - 1)))
                .thenApply(answer -> answer.map(Answer::items).orElse(List.of()).stream()
                        .map(line -> line.split(" ", 3))
                        .map(parts -> SessionClient.at(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]))
                        .filter(client -> ids.contains(client.session()))
                        .toList());
    }

    /** Returns the answer of a server, or nothing if it does not answer. May wait for two seconds. */
    public Optional<Answer> ask(int server, Question question) {
        return server == self
                ? Optional.of(own(question))
                : askOther(server, question).join();
    }

    private CompletableFuture<Optional<Answer>> askOther(int server, Question question) {
        return others.ask(server, question.encoded())
                .thenApply(text -> text.length == 0 ? Optional.<Answer>empty() : Optional.of(Answer.decoded(text)))
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(Optional.empty(), WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(unreachable -> Optional.empty());
    }

    /** Answers another server. The answer is empty if this release does not know the question. */
    public byte[] answer(byte[] question) {
        return Question.decoded(question).map(this::own).map(Answer::encoded).orElse(UNKNOWN);
    }

    private Answer own(Question question) {
        return switch (question.topic()) {
            case WATCHERS -> sessions.watchersOf(question.subject());
            case SESSION -> sessions.client(Long.parseUnsignedLong(question.subject(), HEX));
            case CLIENTS -> sessions.clientsIn(question.subject());
            case CONNECTIONS -> sessions.connectionsOf(question.subject());
            case LIMITED -> sessions.limitedBy(question.subject());
            case LOAD -> load.get();
            case BACKUPS -> backups();
            case RESTORE -> answerOf(trial.apply(Long.parseLong(question.subject())));
        };
    }

    private static Answer answerOf(TrialVerdict verdict) {
        return Answer.of(Map.of("stage", verdict.stage().name(), "reason", verdict.reason()), 0, List.of());
    }

    /** Returns the verdicts of all members on a version of the uploaded backup, see {@link #askAll}. */
    public SortedMap<Integer, Optional<TrialVerdict>> verdictsOn(long version) {
        SortedMap<Integer, Optional<TrialVerdict>> verdicts = new TreeMap<>();
        askAll(new Question(Question.Topic.RESTORE, String.valueOf(version)))
                .forEach((server, answer) -> verdicts.put(
                        server, answer.flatMap(given -> TrialVerdict.of(given.field("stage"), given.field("reason")))));
        return verdicts;
    }

    private Answer backups() {
        String folder = backups.folder().toString();
        try {
            List<String> saved = backups.saved().stream().map(SavedBackup::line).toList();
            return Answer.of(Map.of("folder", folder), saved.size(), saved);
        } catch (IOException unreadable) {
            return Answer.of(Map.of("folder", folder, "failure", SystemErrors.explain(unreadable)), 0, List.of());
        }
    }
}
