package io.paddock.server.process;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;

/** Replaces an exception in the log. It has the same stack trace, and the escaped name and message of the original. */
final class PrintableFailure extends Exception {

    private static final long serialVersionUID = 1;

    private PrintableFailure(Throwable original) {
        super(Printable.of(original.toString()));
        setStackTrace(original.getStackTrace());
    }

    /** Returns the exception itself if its messages are printable, including those of causes and suppressed ones. */
    static Throwable of(Throwable thrown) {
        Set<Throwable> all = withRelated(thrown);
        if (all.stream().allMatch(PrintableFailure::isPrintable)) {
            return thrown;
        }
        IdentityHashMap<Throwable, Throwable> copies = new IdentityHashMap<>();
        all.forEach(original -> copies.put(original, new PrintableFailure(original)));
        copies.forEach((original, copy) -> {
            copy.initCause(copies.get(original.getCause()));
            Arrays.stream(original.getSuppressed())
                    .filter(copies::containsKey)
                    .forEach(suppressed -> copy.addSuppressed(copies.get(suppressed)));
        });
        return copies.get(thrown);
    }

    /** Causes may form a cycle. */
    private static Set<Throwable> withRelated(Throwable thrown) {
        Set<Throwable> all = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> left = new ArrayDeque<>();
        left.add(thrown);
        while (!left.isEmpty()) {
            Throwable next = left.remove();
            if (all.add(next)) {
                if (next.getCause() != null) {
                    left.add(next.getCause());
                }
                left.addAll(Arrays.asList(next.getSuppressed()));
            }
        }
        return all;
    }

    /** Some layouts print the message, others the whole description. */
    private static boolean isPrintable(Throwable thrown) {
        String texts = thrown + thrown.getMessage();
        return Printable.of(texts).equals(texts);
    }
}
