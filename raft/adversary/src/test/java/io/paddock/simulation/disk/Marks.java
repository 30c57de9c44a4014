package io.paddock.simulation.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds numbered entries in the bytes of a file, without reading all of them each time. An entry begins with {@link #MARK} and its number, four bytes
 * each.
 */
public final class Marks {

    /** The beginning of each numbered entry. */
    public static final int MARK = 0x9ec5a1f3;

    /** The length of the mark and the number. */
    public static final int BYTES = 2 * Integer.BYTES;

    private static final byte FIRST = (byte) (MARK >>> 24);
    private static final byte[] ZEROS = new byte[4096];

    private final TreeMap<Integer, Integer> numbers = new TreeMap<>();
    private final Map<Integer, Integer> counts = new HashMap<>();

    boolean isEmpty() {
        return numbers.isEmpty();
    }

    int size() {
        return numbers.size();
    }

    boolean contains(int number) {
        return counts.containsKey(number);
    }

    /** Reads the bytes between these places again. The file ends at {@code limit}. */
    void changed(byte[] bytes, int from, int to, int limit) {
        int first = Math.max(0, from - BYTES + 1);
        forget(numbers.subMap(first, Math.max(first, to)));
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        for (int at = skipZeros(bytes, first, to); at < to && at + BYTES <= limit; at = skipZeros(bytes, at + 1, to)) {
            if (bytes[at] == FIRST && buffer.getInt(at) == MARK) {
                int number = buffer.getInt(at + Integer.BYTES);
                numbers.put(at, number);
                counts.merge(number, 1, Integer::sum);
            }
        }
    }

    private static int skipZeros(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] == 0) {
            int end = Math.min(to, at + ZEROS.length);
            int found = Arrays.mismatch(bytes, at, end, ZEROS, 0, end - at);
            at = found < 0 ? end : at + found;
        }
        return at;
    }

    private void forget(SortedMap<Integer, Integer> gone) {
        gone.values().forEach(number -> counts.computeIfPresent(number, (key, count) -> count == 1 ? null : count - 1));
        gone.clear();
    }
}
