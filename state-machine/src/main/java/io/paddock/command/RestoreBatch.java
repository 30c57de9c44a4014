package io.paddock.command;

import java.util.List;

/**
 * The batches that replace the whole state with an uploaded backup, or refuse to. They are empty and have special
 * origins. So each takes effect at most once, even if it is sent again, and the replicated state shows the outcome.
 *
 * <p>The backup is restored before the rest of the entry is applied. The restored state already contains the origins
 * with the sequence number {@link #RESTORED}, so the batch itself then is a duplicate. A batch that restores nothing is
 * applied like any other, which every release can do.
 */
public final class RestoreBatch {

    /** The first {@link EnsembleFormat} that has the batch {@link #of}. */
    public static final int FORMAT = 3;

    /** The first format that has the batch {@link #ofVerified}. */
    public static final int VERIFIED_FORMAT = 4;

    /** The origin of {@link #of}, whose incarnation is the number of an upload. No server has one of these ids. */
    public static final int ORIGIN = Integer.MAX_VALUE - 2;

    /** The origin of {@link #ofVerified}, whose incarnation is the zxid of the last change of an upload. */
    public static final int VERIFIED_ORIGIN = Integer.MAX_VALUE - 8;

    /** The origin that records the last verified or refused upload. Its incarnation is the number of that upload. */
    public static final int OUTCOME_ORIGIN = Integer.MAX_VALUE - 9;

    /** The sequence number of the batches. */
    public static final long REFUSED = 1;

    /** The sequence number that the restored state contains. */
    public static final long RESTORED = 2;

    private RestoreBatch() {}

    /**
     * The outcome of the last restore.
     *
     * @param upload the number of the upload, -1 if there was none
     * @param isRestored false if the backup was refused
     */
    public record Outcome(long upload, boolean isRestored) {

        /**
         * Returns the later one of the outcomes under {@link #OUTCOME_ORIGIN}, which is this one, and {@link #ORIGIN}. A
         * refusal under the latter may have any number, because earlier releases did not check it.
         */
        public Outcome or(Outcome ofFormat3) {
            return upload < 0 || (ofFormat3.isRestored && ofFormat3.upload >= upload) ? ofFormat3 : this;
        }
    }

    /** Returns whether one of these batches has this origin. */
    public static boolean isOrigin(int server) {
        return server == OUTCOME_ORIGIN || restores(server);
    }

    /** Returns whether a batch with this origin asks for a restore. */
    public static boolean restores(int server) {
        return server == ORIGIN || server == VERIFIED_ORIGIN;
    }

    /** Encodes the batch that restores an upload in format 3. Later uploads have higher numbers. */
    public static byte[] of(long upload) {
        return batch(ORIGIN, upload);
    }

    /** Encodes the batch that restores the upload if it was last changed by this zxid, and was not refused. */
    public static byte[] ofVerified(long version) {
        return batch(VERIFIED_ORIGIN, version);
    }

    /** Encodes the batch that refuses an upload for good, unless it was restored. */
    public static byte[] refusing(long upload) {
        return batch(OUTCOME_ORIGIN, upload);
    }

    private static byte[] batch(int origin, long incarnation) {
        return CommandCodec.encodeBatch(new Batch(origin, incarnation, REFUSED, false, List.of()));
    }
}
