package io.paddock.cluster.script;

/**
 * The values of a script's symbols in one run.
 *
 * @param root the path that {@code $} represents
 * @param seenZxid the highest zxid that the acting session has seen, for {@code seen}
 */
public record SymbolValues(String root, long seenZxid) {
    private static final String ROOT = "$";
    private static final String SEEN = "seen";
    private static final String AHEAD = "ahead";

    /** Converts a path of the script to the path in the request. */
    public String actual(String path) {
        return path.replace(ROOT, root);
    }

    /** Converts a path or a child's name from the server to the form that scripts use. */
    public String symbolic(String path) {
        return path.equals(root.substring(1)) ? ROOT : path.replace(root, ROOT);
    }

    /**
     * Returns the value of a zxid in the script: a number, {@code seen}, or {@code ahead}, which is higher than every
     * real one.
     */
    public long zxid(String symbol) {
        return switch (symbol) {
            case SEEN -> seenZxid;
            case AHEAD -> Long.MAX_VALUE;
            default -> Long.parseLong(symbol);
        };
    }
}
