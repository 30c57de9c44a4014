package io.paddock.server.storage.changes;

import io.paddock.acl.Acl;
import io.paddock.tree.Bytes;

/**
 * A change of one znode.
 *
 * @param at the place after this change
 * @param readers the ACL of the znode at this moment, from before a deletion; see {@link LaterAcls}
 * @param timeMs the time of the transaction by the leader's clock, in ms since 1970
 * @param version the version of the data after the change, 0 for a deletion
 * @param owner the session of an ephemeral, as clients see it in a stat; for {@link Kind#CREATED} only
 * @param data the new data, for {@link Kind#CREATED} and {@link Kind#CHANGED} only
 */
public record TreeChange(
        Kind kind, Cursor at, String path, Acl readers, long timeMs, int version, long owner, Bytes data) {

    /** The kinds of changes, with their numbers on disk. */
    public enum Kind {
        CREATED(1, "created"),
        CHANGED(2, "changed"),
        DELETED(3, "deleted"),
        ACL_CHANGED(4, "aclChanged");

        private final int number;
        private final String text;

        Kind(int number, String text) {
            this.number = number;
            this.text = text;
        }

        /** Returns the number on disk. */
        int number() {
            return number;
        }

        /** Returns the name for users. */
        public String text() {
            return text;
        }
    }

    TreeChange withoutData() {
        return new TreeChange(kind, at, path, readers, timeMs, version, owner, Bytes.NULL);
    }
}
