package io.paddock.server.ensemble.peer;

import io.paddock.command.HistoryBatch;
import io.paddock.raft.StartMode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how this server starts Raft. A server with its log starts at once, and {@link Confirmations} holds it back. A
 * server without one asks the others whether it is new. A server that has lost data waits until it can heal. See
 * docs/decisions/0001-wiped-servers.md. Only for the thread that starts the server.
 */
final class Admission {

    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
    private static final long ROUND_MS = 200;
    private static final long ANSWER_MS = 4_000;

    /** Servers that start together need a moment for their election, which is no reason for a warning. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * The decision.
     *
     * @param termMin this server must not follow a leader of an earlier term
     * @param isLostAmongMoreThanTwo whether it has lost data and the ensemble has more than two voters
     */
    record Decision(StartMode mode, long termMin, boolean isLostAmongMoreThanTwo) {}

    private final IdentityMarker identity;
    private final AddressBook book;
    private final AdmissionRules rules;
    private final long timeoutNanos;
    private final IntFunction<CompletableFuture<Testimony>> questions;
    private final Set<String> warnings = new TreeSet<>();

    /**
     * @param timeoutMs see {@link PeerSettings#timeoutMs}
     * @param questions asks another server, which records nothing
     */
    Admission(
            IdentityMarker identity,
            AddressBook book,
            AdmissionRules rules,
            long timeoutMs,
            IntFunction<CompletableFuture<Testimony>> questions) {
        this.identity = identity;
        this.book = book;
        this.rules = rules;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.questions = questions;
    }

    /**
     * Blocks until the decision, without a limit. After it returns, the incarnation of this start is on disk.
     *
     * @throws WipedServerException if this server has lost data that no other voter can have
     */
    Decision admit(boolean hasHistory) throws IOException, InterruptedException {
        if (rules.allowsWiped()) {
            LOG.warn(
                    "starting as server {} even if it has lost data, because paddock.allowWipedServer is set;"
                            + " remove that setting now",
                    identity.server());
        }
        if (hasHistory && identity.previousIncarnation() == 0) {
            identity.suspectLoss("it has a log but no identity file");
        } else if (!hasHistory && identity.hadHistory()) {
            identity.suspectLoss("its log is missing, although its identity file records that it had one");
        }
        boolean asks = !hasHistory && !rules.isKnownToBeNew() && identity.loss().isEmpty();
        Map<Integer, Testimony> answers = asks ? askWhetherNew() : Map.of();
        if (identity.loss().isPresent()) {
            return awaitHealing(hasHistory);
        }
        identity.write();
        if (hasHistory) {
            identity.noteHistory();
        }
        boolean joins = isStranger(answers) || (rules.foundsWithAll() && haveOtherVoters(answers));
        return new Decision(joins ? StartMode.JOINING : StartMode.FOUNDING, 0, false);
    }

    /** The list may have changed since the others began. With its own voters, this server could form a second majority. */
    private boolean haveOtherVoters(Map<Integer, Testimony> answers) {
        return any(answers, answer -> {
            Set<Integer> voters = answer.report().voters();
            return !voters.isEmpty() && !voters.equals(book.voters());
        });
    }

    /** Returns when enough servers confirm that this one is new, or when a loss is recorded. */
    private Map<Integer, Testimony> askWhetherNew() throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        long withoutMajorityNanos = beginNanos;
        for (int round = 0; ; round++) {
            Map<Integer, Testimony> answers = askAll();
            int others = book.addresses().size();
            if (findsLoss(answers)) {
                return answers;
            }
            // A server that is starting may belong to an ensemble, which must not be created a second time.
            boolean isSomebodyStarting = answers.values()
                    .removeIf(answer -> answer.standing() == Standing.NOT_YET
                            && !answer.report().isLost());
            Set<Integer> unsure = new TreeSet<>(book.addresses().keySet());
            unsure.removeIf(other ->
                    answers.containsKey(other) && !answers.get(other).report().isLost());
            if (isSomebodyStarting || !isMajorityWithout(unsure)) {
                withoutMajorityNanos = System.nanoTime();
            }
            Optional<String> obstacle = foundingObstacle(answers);
            if (obstacle.isPresent()) {
                withoutMajorityNanos = System.nanoTime();
                if (withoutMajorityNanos - beginNanos >= QUIET_NANOS && warnings.add(obstacle.get())) {
                    LOG.warn(
                            "this server does not begin a new ensemble yet, because paddock.newEnsembleNeedsAll is"
                                    + " set and {}",
                            obstacle.get());
                }
            } else if (answers.size() == others || System.nanoTime() - withoutMajorityNanos >= timeoutNanos) {
                decideWithout(unsure, answers);
                return answers;
            }
            if (round == 0) {
                LOG.info("this server has no data yet: waiting for servers {} to confirm that it is new", unsure);
            }
            TimeUnit.MILLISECONDS.sleep(ROUND_MS);
        }
    }

    /** Observers count as witnesses, but the voters need not wait for them. A single voter has no other witness. */
    private boolean isMajorityWithout(Set<Integer> unsure) {
        int servers = book.addresses().size() + 1;
        Set<Integer> voters = book.voters();
        long sureVoters =
                voters.stream().filter(voter -> !unsure.contains(voter)).count();
        return servers - unsure.size() > servers / 2 || (voters.size() > 1 && sureVoters > voters.size() / 2);
    }

    /** If no answer shows an ensemble, a silent server may have one, and servers with another list may begin one. */
    private Optional<String> foundingObstacle(Map<Integer, Testimony> answers) {
        boolean hasEnsemble =
                any(answers, answer -> answer.standing() == Standing.MEMBER || answer.standing() == Standing.STRANGER);
        if (!rules.foundsWithAll() || hasEnsemble) {
            return Optional.empty();
        }
        Set<Integer> silent = new TreeSet<>(book.addresses().keySet());
        silent.removeAll(answers.keySet());
        if (!silent.isEmpty()) {
            return Optional.of("servers " + silent + " do not answer or are still starting");
        }
        return answers.entrySet().stream()
                .filter(answer -> !answer.getValue().roster().equals(book.roster()))
                .map(answer -> "the configuration of server " + answer.getKey() + " lists "
                        + answer.getValue().roster() + " instead of " + book.roster())
                .findFirst();
    }

    private boolean findsLoss(Map<Integer, Testimony> answers) throws IOException {
        for (Map.Entry<Integer, Testimony> answer : answers.entrySet()) {
            if (identity.isBehind(answer.getKey(), answer.getValue().lastSeen())) {
                identity.noteLoss("server " + answer.getKey() + " has seen it in the ensemble before");
                return true;
            }
        }
        return false;
    }

    /** The {@code unsure} servers may be the only ones that have seen this one acknowledge entries. */
    private void decideWithout(Set<Integer> unsure, Map<Integer, Testimony> answers) {
        if (unsure.isEmpty()) {
            return;
        }
        if (identity.previousIncarnation() == 0
                && !isStranger(answers)
                && any(answers, answer -> answer.report().hasLog())) {
            identity.suspectLoss("its ensemble has entries, and servers " + unsure + " cannot confirm that it is new");
        } else {
            LOG.warn(
                    "starting as a new server, although not all other servers answered; these servers"
                            + " have never seen it: {}",
                    answers.keySet());
        }
    }

    private static boolean isStranger(Map<Integer, Testimony> answers) {
        return any(answers, answer -> answer.standing() == Standing.STRANGER)
                && !any(answers, answer -> answer.standing() == Standing.MEMBER);
    }

    private static boolean any(Map<Integer, Testimony> answers, Predicate<Testimony> condition) {
        return answers.values().stream().anyMatch(condition);
    }

    private Decision awaitHealing(boolean hasHistory) throws IOException, InterruptedException {
        String evidence = identity.loss().orElseThrow();
        if (!rules.allowsWiped() && book.voters().stream().allMatch(voter -> voter == identity.server())) {
            throw new WipedServerException(identity.server(), evidence);
        }
        LOG.warn("server {} has lost its data: {}", identity.server(), evidence);
        long beginNanos = System.nanoTime();
        String logged = "";
        while (true) {
            Map<Integer, Testimony> answers = askAll();
            Healing healing = new Healing(identity.server(), book.voters(), hasHistory, answers);
            Optional<StartMode> mode =
                    healing.automatic().or(() -> rules.allowsWiped() ? healing.permitted() : Optional.empty());
            if (mode.isPresent()) {
                return begin(mode.get(), healing);
            }
            if (System.nanoTime() - beginNanos >= QUIET_NANOS
                    && !healing.obstacle().equals(logged)) {
                logged = healing.obstacle();
                LOG.warn(
                        "this server waits until the other servers elect a leader without it: {}. If a majority has"
                                + " lost its data, see paddock.allowWipedServer in docs/troubleshooting.md",
                        logged);
            }
            TimeUnit.MILLISECONDS.sleep(ROUND_MS);
        }
    }

    private Decision begin(StartMode mode, Healing healing) throws IOException {
        healing.answers().values().forEach(answer -> identity.riseAbove(answer.lastSeen()));
        if (!healing.hasLog() && mode == StartMode.RESUMING) {
            // Nothing is left of the history.
            identity.history().set(HistoryBatch.NONE);
        }
        identity.beginHealing(healing.hasLog());
        if (mode == StartMode.JOINING || mode == StartMode.RESUMING) {
            identity.noteHealed();
        }
        LOG.info("this server starts in mode {}; the other servers are in term {}", mode, healing.term());
        return mode == StartMode.REJOINING
                ? new Decision(mode, healing.term(), healing.voters().size() > 2)
                : new Decision(mode, 0, false);
    }

    /** Asks all other servers at the same time. Leaves out those that do not answer. */
    private Map<Integer, Testimony> askAll() throws InterruptedException {
        rules.followList().run();
        Map<Integer, CompletableFuture<Testimony>> underway = new LinkedHashMap<>();
        book.addresses().keySet().forEach(server -> underway.put(server, questions.apply(server)));
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ANSWER_MS);
        Map<Integer, Testimony> answers = new TreeMap<>();
        for (Map.Entry<Integer, CompletableFuture<Testimony>> visit : underway.entrySet()) {
            try {
                long left = Math.max(0, deadline - System.nanoTime());
                answers.put(visit.getKey(), visit.getValue().get(left, TimeUnit.NANOSECONDS));
            } catch (ExecutionException e) {
                logRefusal(e.getCause());
            } catch (TimeoutException e) {
                LOG.debug("server {} does not answer", visit.getKey(), e);
            }
        }
        return answers;
    }

    private void logRefusal(Throwable cause) {
        if (cause instanceof RefusedException && warnings.add(cause.getMessage())) {
            LOG.warn("{}", cause.getMessage());
        } else {
            LOG.debug("no answer", cause);
        }
    }
}
