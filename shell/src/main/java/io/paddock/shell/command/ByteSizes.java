package io.paddock.shell.command;

import java.util.Locale;

/** Formats numbers of bytes. */
public final class ByteSizes {
    private static final String UNITS = " kMGTPE";
    private static final int STEP = 1_000;

    private ByteSizes() {}

    /** Returns a number of bytes with three digits and a unit. Returns any other text unchanged. */
    public static String readable(String bytes) {
        if (!bytes.matches("\\d{1,18}")) {
            return bytes;
        }
        double size = Long.parseLong(bytes);
        int unit = 0;
        while (size >= STEP) {
            size /= STEP;
            unit++;
        }
        String form = unit == 0 || size >= 100 ? "%.0f" : "%.1f";
        return String.format(Locale.ROOT, form, size) + (unit == 0 ? " B" : " " + UNITS.charAt(unit) + "B");
    }
}
