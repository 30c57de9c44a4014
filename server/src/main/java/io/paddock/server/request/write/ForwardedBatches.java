package io.paddock.server.request.write;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.BatchHead;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The batches of other servers that wait for the next log entry, in the order of arrival.
 *
 * <p>Another server has few batches in progress, but sends them again as long as it hears nothing. Each batch waits here
 * only once, so a slow log does not make this queue grow. Thread-safe.
 */
final class ForwardedBatches {

    @GuardedBy("this")
    private final Map<BatchHead, byte[]> waiting = new LinkedHashMap<>();

    /** Adds an encoded batch. Returns false if it waits already. */
    synchronized boolean add(BatchHead head, byte[] batch) {
        return waiting.putIfAbsent(head, batch) == null;
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Removes the first batch. */
    synchronized Optional<Map.Entry<BatchHead, byte[]>> poll() {
        Iterator<Map.Entry<BatchHead, byte[]>> all = waiting.entrySet().iterator();
        if (!all.hasNext()) {
            return Optional.empty();
        }
        Map.Entry<BatchHead, byte[]> first = all.next();
        Map.Entry<BatchHead, byte[]> taken = Map.entry(first.getKey(), first.getValue());
        all.remove();
        return Optional.of(taken);
    }
}
