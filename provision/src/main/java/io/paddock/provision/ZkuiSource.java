package io.paddock.provision;

import io.paddock.provision.tree.ZnodePaths;

/** Reads an export of zkui: a line {@code /parent=name=value} for each leaf, with a backslash and n for a line feed. */
final class ZkuiSource {
    static final String HEADER = "#App Config Dashboard";

    /** The value that zkui exports instead of a password unless an administrator asks. */
    private static final String MASK = "SOPA/PIPA BLACKLISTED VALUE";

    private ZkuiSource() {}

    static SourceNode parse(String file, String saved) {
        // A file without any line feed has the line ends of an old Mac.
        String text = saved.indexOf('\n') < 0 ? saved.replace('\r', '\n') : saved;
        if (text.startsWith(HEADER) && !text.endsWith("\n")) {
            throw SourceNode.failure(file, "the export is incomplete: its last line has no line end");
        }
        SourceNode root = SourceNode.parent(file);
        // Values keep their carriage returns, unless an editor has put one before each line feed.
        String[] lines = text.split(text.startsWith("\r", text.indexOf('\n') - 1) ? "\r?\n" : "\n", -1);
        for (int at = 0; at < lines.length; at++) {
            if (!lines[at].isBlank() && !lines[at].startsWith("#")) {
                add(root, lines[at], file + ":" + (at + 1));
            }
        }
        return root;
    }

    private static void add(SourceNode root, String line, String where) {
        String[] parts = line.split("=", 3);
        if (line.startsWith("-")) {
            throw SourceNode.failure(
                    where, "a source cannot contain zkui's deletions; remove the line, and use --prune or 'rm'");
        }
        if (parts.length < 3 || !line.startsWith("/")) {
            throw SourceNode.failure(where, "expected /parent=name=value");
        }
        if (parts[2].equals(MASK)) {
            throw SourceNode.failure(where, "zkui has hidden this value; export again as its administrator");
        }
        String path = ZnodePaths.child(parts[0], parts[1]);
        if (!Marker.isWithinOne(path)) {
            root.descendant(path, where).add("$data", SourceNode.text(parts[2].replace("\\n", "\n"), where));
        }
    }
}
