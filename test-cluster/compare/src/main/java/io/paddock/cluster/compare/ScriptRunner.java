package io.paddock.cluster.compare;

import io.paddock.cluster.script.Script;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.script.SymbolValues;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.HandshakeReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs one script against one target, at once or in parts. Owned by one thread at a time; used once.
 *
 * <p>A step ends when its requests are answered and every open connection has then answered a ping (in an ensemble, a
 * sync). The server sends the step's events before that answer, so each event is recorded in the step that caused it.
 * After a step that should not affect other sessions, only the acting session is asked; an unexpected event then
 * appears in a later step.
 *
 * <p>Before a session connects to a server of an ensemble, every server catches up with everything seen so far. A
 * server that lags may return old data and reject a client that has seen a higher zxid.
 */
final class ScriptRunner implements AutoCloseable {
    private static final int EXPIRY_TIMEOUT_MS = 1;
    private static final Duration REMINDER_PAUSE = Duration.ofSeconds(2);
    private static final int UNHEARD_STEPS_MAX = 10;
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    private final String root;
    private final Optional<Sandbox> sandbox;
    private final Mode mode;
    private final Stage stage;
    private final Map<String, ScriptSession> sessions = new TreeMap<>();
    private final Map<Long, String> sessionNames = new HashMap<>();
    private final Map<Long, HandshakeReply> sessionsEver = new TreeMap<>();
    private Target target;
    private int unheardSteps;
    private long stepNumber;
    private boolean ignoresEventZxids;
    private Deadline silence = Deadline.in(SILENCE_MAX);

    /** How much work the runner spends on sessions that do not act. */
    enum Mode {
        /** As described above. */
        SCRIPT,
        /** For long scripts: it forgets ended sessions, and a standalone server's sessions without watches only stay alive. */
        REPLAY
    }

    /** Creates the root znode. */
    ScriptRunner(Target target, String rootName, Optional<Sandbox> sandbox, Mode mode)
            throws UnfinishedRunException, InterruptedException {
        this.target = target;
        this.root = sandbox.map(Sandbox::path).orElse("") + "/" + rootName;
        this.sandbox = sandbox;
        this.mode = mode;
        try {
            this.stage = Stage.set(target, root, sandbox);
        } catch (IOException | RuntimeException e) {
            throw new UnfinishedRunException(target.name(), "before the first step", e);
        }
    }

    /**
     * Creates a root znode, runs the script below it, removes it, and returns what the clients saw in comparable form.
     *
     * @param rootName the name of the root; the same for all targets that are to be compared
     * @throws UnfinishedRunException when the script did not reach its end
     */
    static Transcript run(Target target, Script script, String rootName)
            throws UnfinishedRunException, InterruptedException {
        try (ScriptRunner runner = new ScriptRunner(target, rootName, Optional.empty(), Mode.SCRIPT)) {
            return runner.runPart(script);
        }
    }

    /** Runs the next steps, and returns what the clients saw in comparable form. Zxids are ranked within these steps. */
    Transcript runPart(Script part) throws UnfinishedRunException, InterruptedException {
        List<List<Observation>> observations = new ArrayList<>();
        for (Step step : part.steps()) {
            try {
                observations.add(runStep(step));
            } catch (IOException | RuntimeException e) {
                throw new UnfinishedRunException(target.name(), "at step " + stepNumber + " (" + step.text() + ")", e);
            }
            stepNumber++;
        }
        if (!observations.isEmpty()) {
            observations.get(observations.size() - 1).addAll(settleAll());
        }
        sandbox.ifPresent(present -> observations.replaceAll(present::comparable));
        if (ignoresEventZxids) {
            observations.replaceAll(step -> step.stream()
                    .map(each -> each.what().equals(Observation.EVENT) ? each.without("zxid") : each)
                    .toList());
        }
        Transcript transcript =
                Normalizer.normalize(new Transcript(part, observations), stage.firstZxid(), sessionNames);
        sessionNames.keySet().retainAll(sessionsEver.keySet());
        return transcript;
    }

    /** Before ZooKeeper 3.9, an event does not name its transaction. */
    void ignoreEventZxids() {
        ignoresEventZxids = true;
    }

    Stage stage() {
        return stage;
    }

    private List<Observation> runStep(Step step) throws IOException, InterruptedException {
        sandbox.ifPresent(Sandbox::requireRunning);
        if (step.isConnecting()) {
            stage.catchUp();
        }
        List<Observation> seen = step instanceof Step.Failover failover ? failOver(failover) : run(step);
        if (sandbox.isPresent()
                && step instanceof Step.Open
                && !sessions.get(step.session()).isConnected()) {
            throw new IOException("the server refuses another connection; check its maxClientCnxns");
        }
        if (mode == Mode.REPLAY && step.endsSession()) {
            ScriptSession ended = sessions.remove(step.session());
            ended.cut();
            ended.session().ifPresent(session -> sessionsEver.remove(session.sessionId()));
        }
        stage.keepAlive();
        return seen;
    }

    private List<Observation> run(Step step) throws IOException, InterruptedException {
        ScriptSession actor =
                sessions.computeIfAbsent(step.session(), name -> new ScriptSession(name, root, target.isEnsemble()));
        List<Observation> seen = new ArrayList<>(act(actor, step));
        actor.session().ifPresent(session -> {
            sessionNames.put(session.sessionId(), step.session());
            sessionsEver.put(session.sessionId(), session);
        });
        seen.addAll(step.isFeltByOthers() || unheardSteps == UNHEARD_STEPS_MAX ? settle(actor) : settleAlone(actor));
        if (step instanceof Step.Expire || step instanceof Step.AwaitGone) {
            // The sessions are polled in turn, so which of them sees the change first depends on timing.
            seen.sort(Comparator.comparing((Observation each) -> !each.session().equals(step.session()))
                    .thenComparing(Observation::session));
        }
        return seen;
    }

    private List<Observation> act(ScriptSession actor, Step step) throws IOException, InterruptedException {
        return switch (step.kind()) {
            case OPEN -> {
                Step.Open open = (Step.Open) step;
                yield actor.open(target.server(open.server()), open);
            }
            case REATTACH -> {
                Step.Reattach reattach = (Step.Reattach) step;
                yield reattach(actor, reattach);
            }
            case DROP -> {
                actor.cut();
                yield List.of();
            }
            case EXPIRE -> expire(actor, step.session());
            case AWAIT_GONE -> {
                String path = new SymbolValues(root, 0).actual(((Step.AwaitGone) step).path());
                List<Observation> seen = new ArrayList<>();
                stage.awaitGone(path, () -> seen.addAll(settle(actor)));
                yield seen;
            }
            case REQUESTS -> actor.ask(step.operations());
            case FAILOVER -> throw new IllegalArgumentException("expected an action of a session but got " + step);
        };
    }

    private List<Observation> reattach(ScriptSession actor, Step.Reattach step)
            throws IOException, InterruptedException {
        List<Observation> seen = actor.reattach(target.server(step.server()), step);
        if (actor.hasLeftConnection()) {
            // The write on the old connection may or may not have used a zxid.
            stage.takeZxid();
        }
        return seen;
    }

    /**
     * Returns the actor's observations first, then those of the other sessions by name.
     *
     * <p>The actor is asked twice: ZooKeeper may write the first answer and then close the connection in the same step,
     * but it never writes the second one. The other sessions are asked after the actor has its first answer.
     */
    private List<Observation> settle(ScriptSession actor) throws InterruptedException {
        unheardSteps = 0;
        actor.sendBarrier();
        List<Observation> seen = new ArrayList<>(actor.awaitBarrier());
        List<ScriptSession> others = othersToAsk(actor);
        actor.sendBarrier();
        others.forEach(ScriptSession::sendBarrier);
        seen.addAll(actor.awaitBarrier());
        for (ScriptSession other : others) {
            seen.addAll(other.awaitBarrier());
        }
        return seen;
    }

    private List<ScriptSession> othersToAsk(ScriptSession actor) {
        boolean asksAll = mode == Mode.SCRIPT || target.isEnsemble() || silence.hasPassed();
        if (asksAll) {
            silence = Deadline.in(SILENCE_MAX);
        }
        return sessions.values().stream()
                .filter(session -> session != actor && (asksAll || session.hasSetWatches()))
                .toList();
    }

    private List<Observation> settleAlone(ScriptSession actor) throws InterruptedException {
        unheardSteps++;
        actor.sendBarrier();
        List<Observation> seen = new ArrayList<>(actor.awaitBarrier());
        actor.sendBarrier();
        seen.addAll(actor.awaitBarrier());
        return seen;
    }

    private List<Observation> settleAll() throws InterruptedException {
        List<Observation> seen = new ArrayList<>();
        sessions.values().forEach(ScriptSession::sendBarrier);
        for (ScriptSession session : sessions.values()) {
            seen.addAll(session.awaitBarrier());
        }
        return seen;
    }

    /** Reattaches the session with a short time-out first, so that it expires soon. */
    private List<Observation> expire(ScriptSession actor, String name) throws IOException, InterruptedException {
        Step.Reattach shorter = new Step.Reattach(name, EXPIRY_TIMEOUT_MS, "seen", Step.Password.GOOD, 0);
        List<Observation> seen = new ArrayList<>(reattach(actor, shorter));
        if (actor.isConnected()) {
            String sign = stage.plantSign(actor, name);
            actor.cut();
            Reminder reminder = new Reminder(actor, shorter);
            stage.awaitGone(sign, () -> {
                reminder.act();
                seen.addAll(settle(actor));
            });
        }
        return seen;
    }

    /*
     * In a ZooKeeper ensemble, the server that a session has left may report the session's last activity to the leader
     * once more, with the old time-out. The leader then applies the old time-out again.
     */
    private final class Reminder {
        private final ScriptSession actor;
        private final Step.Reattach shorter;
        private final Duration pause;
        private Deadline next;

        private Reminder(ScriptSession actor, Step.Reattach shorter) {
            this.actor = actor;
            this.shorter = shorter;
            // A reminder also renews the session, so the session needs the time to expire between two of them.
            this.pause =
                    REMINDER_PAUSE.plusMillis(2L * actor.session().orElseThrow().timeoutMs());
            this.next = Deadline.in(pause);
        }

        /** Repeats the short time-out at intervals. */
        private void act() throws IOException, InterruptedException {
            if (next.hasPassed()) {
                actor.touch(target.server(0), shorter);
                next = Deadline.in(pause);
            }
        }
    }

    private List<Observation> failOver(Step.Failover failover) throws IOException, InterruptedException {
        if (failover.of() == Step.Failover.Role.LEADER) {
            sessions.values().forEach(ScriptSession::cut);
        }
        target = target.crashes().kill(failover.of(), target);
        stage.moveTo(target);
        return settleAll();
    }

    /** Ends the sessions and removes the root. */
    @Override
    public void close() throws UnfinishedRunException {
        try (stage) {
            endSessions();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            throw new UnfinishedRunException(target.name(), "after the last step", e);
        }
    }

    /** Also ends the sessions that the script abandoned, so that none expires while a later script runs. */
    private void endSessions() throws IOException, InterruptedException {
        for (ScriptSession session : sessions.values()) {
            session.cut();
        }
        for (HandshakeReply session : sessionsEver.values()) {
            Stage.endSession(target, session);
        }
    }
}
