package io.paddock.server.ensemble.replica;

import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a server's digests as lines at the end of its status. Servers of the first release send no such lines, and
 * ignore them.
 */
public final class DigestReport {

    /**
     * Also identifies the algorithm. A new algorithm needs a new word, so that its digests are not compared with these.
     */
    private static final String WORD = "digest1";

    private static final int RADIX = 16;

    private DigestReport() {}

    /** Returns one line per sample. */
    public static String format(List<Sample> samples) {
        StringBuilder text = new StringBuilder();
        for (Sample sample : samples) {
            text.append(WORD)
                    .append(' ')
                    .append(sample.index())
                    .append(' ')
                    .append(sample.term())
                    .append(' ')
                    .append(Long.toHexString(sample.digest()))
                    .append('\n');
        }
        return text.toString();
    }

    /**
     * Returns the digests in a status, and skips all other lines.
     *
     * @throws IllegalArgumentException if a line with digests is malformed
     */
    public static List<Sample> parse(String status) {
        List<Sample> samples = new ArrayList<>();
        for (String line : status.lines().toList()) {
            String[] words = line.split(" ", -1);
            if (!words[0].equals(WORD)) {
                continue;
            }
            if (words.length != 4) {
                throw new IllegalArgumentException("expected an index, a term and a digest but got " + line);
            }
            samples.add(new Sample(
                    Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseUnsignedLong(words[3], RADIX)));
        }
        return samples;
    }
}
