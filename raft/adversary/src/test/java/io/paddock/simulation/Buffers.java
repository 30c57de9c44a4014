package io.paddock.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces {@link ByteBuffer#allocateDirect}. Simulated processes start and end much faster than the JVM would free
 * direct memory, so the buffers are on the heap, and are reused when their process has ended.
 */
public final class Buffers {

    private static final Map<Integer, Deque<ByteBuffer>> FREE = new HashMap<>();

    private Buffers() {}

    public static ByteBuffer allocateDirect(int bytes) {
        Deque<ByteBuffer> free = FREE.getOrDefault(bytes, new ArrayDeque<>());
        ByteBuffer buffer =
                free.isEmpty() ? ByteBuffer.allocate(bytes) : free.pop().clear();
        Simulation.inUse().currentProcess().buffers.add(buffer);
        return buffer;
    }

    static void free(SimulatedProcess process) {
        process.buffers.forEach(buffer -> FREE.computeIfAbsent(buffer.capacity(), bytes -> new ArrayDeque<>())
                .push(buffer));
        process.buffers.clear();
    }
}
