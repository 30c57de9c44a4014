package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Margin;
import io.paddock.cluster.compare.report.Mark;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The events and findings of one scenario on one system. Guarded by its own lock. */
final class Journal {
    private final List<Mark> marks = new ArrayList<>();
    private final List<Margin> margins = new ArrayList<>();
    private final Map<Question, Boolean> answers = new EnumMap<>(Question.class);
    private final List<String> violations = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private long startNanos = System.nanoTime();
    private int lostWrites;
    private int expiredSessions;
    private OptionalLong longestRestartMs = OptionalLong.empty();

    /** Sets the origin of the timeline. */
    synchronized void start() {
        startNanos = System.nanoTime();
    }

    /** Converts a value of {@link System#nanoTime} to a position on the timeline. */
    synchronized long ms(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - startNanos);
    }

    long nowMs() {
        return ms(System.nanoTime());
    }

    synchronized void step(String text) {
        long ms = nowMs();
        marks.add(new Mark("steps", Mark.Kind.STEP, ms, ms, text));
    }

    synchronized void add(List<Mark> more) {
        marks.addAll(more);
    }

    synchronized void add(Margin margin) {
        margins.add(margin);
    }

    /** Records the time from the start of a server's process until it served. */
    synchronized void restart(long ms) {
        longestRestartMs = OptionalLong.of(Math.max(ms, longestRestartMs.orElse(0)));
    }

    synchronized OptionalLong longestRestartMs() {
        return longestRestartMs;
    }

    synchronized void answer(Question question, boolean isYes) {
        answers.put(question, isYes);
    }

    synchronized void violation(String text) {
        violations.add(text);
    }

    synchronized void lostWrite(String path) {
        lostWrites++;
        violation("the acknowledged write of " + path + " is lost");
    }

    /** Records that running clients of the scenario itself have lost their sessions. */
    synchronized void expired(int sessions) {
        expiredSessions += sessions;
    }

    synchronized int expiredSessions() {
        return expiredSessions;
    }

    /** Records why the run proves nothing. */
    synchronized void failure(String text) {
        failures.add(text);
    }

    synchronized List<Mark> marks() {
        return List.copyOf(marks);
    }

    synchronized List<Margin> margins() {
        return List.copyOf(margins);
    }

    synchronized Map<Question, Boolean> answers() {
        return new EnumMap<>(answers);
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    synchronized int lostWrites() {
        return lostWrites;
    }
}
