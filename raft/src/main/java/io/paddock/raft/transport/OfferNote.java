package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import java.util.List;

/**
 * The addition of a leader to each offer of a snapshot.
 *
 * @param lastIndex the end of the leader's log before it read the members that it offers
 * @param reportsProgress whether its other requests have a {@link LeaderNote.Progress}. A follower may get only offers
 */
public record OfferNote(long lastIndex, boolean reportsProgress) {

    /** For a leader of an earlier release. Its members are taken for every snapshot, because there are no others. */
    private static final OfferNote NONE = new OfferNote(Long.MAX_VALUE, false);

    /** Creates the note of this release. */
    public OfferNote(long lastIndex) {
        this(lastIndex, true);
    }

    /** Returns a copy of the offer with this note. */
    public InstallSnapshotRequestProto addTo(InstallSnapshotRequestProto offer) {
        return offer.toBuilder()
                .setUnknownFields(ExtraField.of(lastIndex + 1, reportsProgress ? 1 : 0))
                .build();
    }

    /** Returns the note of an offer. */
    public static OfferNote in(InstallSnapshotRequestProto offer) {
        List<Long> numbers = ExtraField.in(offer);
        return numbers.isEmpty() ? NONE : new OfferNote(numbers.get(0) - 1, numbers.size() > 1 && numbers.get(1) == 1);
    }
}
