package io.paddock.server.metrics;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The load of a client or a subtree. Requests and bytes are sums or rates, depending on the table.
 *
 * @param bytes those of requests and their replies
 * @param watches the watches that exist now
 */
public record Load(double requests, double bytes, double watches) {
    public static final Load NONE = new Load(0, 0, 0);

    /** The figures by which loads are ranked. */
    public static final List<ToDoubleFunction<Load>> MEASURES = List.of(Load::requests, Load::bytes, Load::watches);

    /** Returns the sum of both loads. */
    public Load plus(Load other) {
        return new Load(requests + other.requests, bytes + other.bytes, watches + other.watches);
    }

    /** Returns the rates for sums over this time. */
    public Load per(double seconds) {
        return new Load(requests / seconds, bytes / seconds, watches);
    }

    /** Returns the three figures, separated by spaces, as other servers and the shell read them. */
    public String text() {
        return String.format(Locale.ROOT, "%.2f %.0f %.0f", requests, bytes, watches);
    }

    /** Reads the first three words of a line. */
    public static Load parse(String[] words) {
        return new Load(Double.parseDouble(words[0]), Double.parseDouble(words[1]), Double.parseDouble(words[2]));
    }
}
