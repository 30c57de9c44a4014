package io.paddock.simulation;

import java.util.PriorityQueue;

/** The clock and the future events. Events of the same time happen in the order in which they were added. */
final class Agenda {

    private record Event(long at, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int order = Long.compare(at, other.at);
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long now;
    private long added;

    long now() {
        return now;
    }

    /** Advances the clock. */
    void pass(long nanos) {
        now += nanos;
    }

    void add(long delay, Runnable action) {
        long at = now + delay;
        events.add(new Event(at < now ? Long.MAX_VALUE : at, added++, action));
    }

    /** Runs the events that are due. */
    void catchUp() {
        while (!events.isEmpty() && events.peek().at() <= now) {
            events.poll().action().run();
        }
    }

    /** Advances the clock to the next event and runs it. */
    void skip() {
        if (events.isEmpty()) {
            throw new IllegalStateException("nothing can ever happen any more");
        }
        now = Math.max(now, events.peek().at());
        catchUp();
    }
}
