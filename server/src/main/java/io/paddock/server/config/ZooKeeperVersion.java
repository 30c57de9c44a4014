package io.paddock.server.config;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of ZooKeeper. */
public record ZooKeeperVersion(int major, int minor, int patch) {
    /** The release whose behaviour Paddock has. */
    public static final ZooKeeperVersion REFERENCE = new ZooKeeperVersion(3, 9, 7);

    private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    /** Returns the first version in a string. */
    public static Optional<ZooKeeperVersion> in(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.find()
                ? Optional.of(new ZooKeeperVersion(
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /** Returns whether its number is lower than one such as {@code 3.5.0}. */
    public boolean isBefore(String release) {
        ZooKeeperVersion other = in(release).orElseThrow();
        return Arrays.compare(new int[] {major, minor, patch}, new int[] {other.major, other.minor, other.patch}) < 0;
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
