package io.paddock.backupfile;

import java.io.IOException;

/** The contents of a file are no backup that can be restored. Failures of the disk are other exceptions. */
public final class InvalidBackupException extends IOException {
    private static final long serialVersionUID = 1;

    /** The fault of the file. */
    public enum Kind {
        NOT_COMPRESSED,
        OTHER_FORMAT,
        LATER_FORMAT,
        DAMAGED,
        /** It describes a tree that writes cannot make. */
        IMPOSSIBLE_TREE
    }

    private static final int SHOWN_CHARS_MAX = 200;

    private final Kind kind;

    InvalidBackupException(Kind kind, String reason) {
        super(reason);
        this.kind = kind;
    }

    static InvalidBackupException damaged(String reason) {
        return new InvalidBackupException(Kind.DAMAGED, reason);
    }

    /** Returns the refusal of a whole tree. */
    public static InvalidBackupException impossible(String reason) {
        return new InvalidBackupException(Kind.IMPOSSIBLE_TREE, reason);
    }

    /** Returns the refusal of a znode. Its path may be very long and contain anything, so the message has an excerpt. */
    public static InvalidBackupException impossible(String path, String fault) {
        String excerpt = path.length() > SHOWN_CHARS_MAX ? path.substring(0, SHOWN_CHARS_MAX) + "..." : path;
        return impossible("the znode " + excerpt.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?") + " " + fault);
    }

    /** Returns the fault. */
    public Kind kind() {
        return kind;
    }
}
