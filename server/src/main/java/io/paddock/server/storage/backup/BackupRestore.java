package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.ZnodeSequence;
import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.store.Position;
import java.io.IOException;

/** Builds the state that replaces the current one when an operator restores a backup. */
public final class BackupRestore {

    /** The first zxid that format 3 cannot read. */
    static final long ZXID_BOUND_OF_FORMAT_3 = 1_000_000_000_000_000_000L;

    static final int PART_BYTES_MAX_OF_FORMAT_3 = 64 << 20;

    private static final int TERM_SHIFT = 32;
    /** 2020-01-01. */
    private static final long CLOCK_BEGIN_MS = 1_577_836_800_000L;
    /** About 1,100 years. A later time is wrong, and must not use up the zxids. */
    private static final long CLOCK_MS_MAX = 1L << 45;
    /** Four million zxids for each second. They stay below 2^53, which a double holds exactly, until the year 2089. */
    private static final int ZXIDS_PER_MS_SHIFT = 12;
    /** More elections than an ensemble has after its last backup. */
    private static final long SKIPPED_TERMS = 1 << 16;

    private BackupRestore() {}

    /** How a log entry restores. The resulting states belong to the formats, so neither may change. */
    public enum Procedure {
        /**
         * The procedure of earlier releases for the same entry. Beyond the limits in {@link UploadNeeds}, their
         * caches decide whether they find a parent. This keeps that defect, because a server that replays such an entry
         * must not restore what the others have refused.
         */
        OF_FORMAT_3(new ReadingRules(Integer.MAX_VALUE, PART_BYTES_MAX_OF_FORMAT_3, false)),
        /** For an upload that has passed {@link UploadNeeds#of}. */
        VERIFIED(ReadingRules.ANY_SIZE);

        @SuppressWarnings("ImmutableEnumChecker") // a record of primitives
        private final ReadingRules rules;

        Procedure(ReadingRules rules) {
            this.rules = rules;
        }
    }

    /**
     * Writes the uploaded tree into an empty state.
     *
     * @param current the tree that contains the upload
     * @param position the position of {@code current}
     * @param next the empty state, at the same position
     * @throws IOException if the upload is damaged or missing; then {@code next} is useless
     */
    public static void build(CurrentTree current, Position position, Procedure procedure, StateBuilder next)
            throws IOException {
        long zxid;
        RestoredTree tree;
        try (BackupReader backup = new BackupReader(new UploadedFile(current), procedure.rules)) {
            long saved = backup.number("zxid");
            zxid = procedure == Procedure.VERIFIED ? zxidAfter(position, saved) : zxidOfFormat3(position, saved);
            tree = new RestoredTree(next, current, procedure, zxid);
            ZnodeSequence sequence = new ZnodeSequence(saved, ZnodePath::isLegal);
            backup.read(znode -> {
                sequence.take(znode);
                tree.add(znode);
            });
        }
        tree.finish();
        if (tree.countsEphemerals()) {
            try (BackupReader backup = new BackupReader(new UploadedFile(current), procedure.rules)) {
                backup.read(tree::subtractFromQuota);
            }
        }
        next.finish(zxid, position.timeMs());
    }

    /**
     * Returns a zxid beyond all that clients have seen: here, in the ensemble of the backup after it was saved, and in
     * other ensembles that restored it earlier. Only the time orders those, so it becomes the zxid.
     */
    private static long zxidAfter(Position current, long saved) {
        long ms = Math.min(CLOCK_MS_MAX, Math.max(0, current.timeMs() - CLOCK_BEGIN_MS));
        long byClock = ms << ZXIDS_PER_MS_SHIFT;
        boolean isAheadOfBoth = saved > byClock && saved > current.zxid();
        long elsewhere = isAheadOfBoth ? ((saved >>> TERM_SHIFT) + SKIPPED_TERMS) << TERM_SHIFT : byClock;
        return Math.max(current.zxid(), elsewhere) + 1;
    }

    private static long zxidOfFormat3(Position current, long saved) throws InvalidBackupException {
        if (saved >= ZXID_BOUND_OF_FORMAT_3) {
            throw InvalidBackupException.impossible("its zxid is too high");
        }
        return (saved > current.zxid() ? ((saved >>> TERM_SHIFT) + 1) << TERM_SHIFT : current.zxid()) + 1;
    }
}
