package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class ExtraFieldTest {

    @Test
    void theNoteOfALeaderHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e00c83e08c83eac02");
        LeaderNote note = new LeaderNote(-1, 7, 300);

        assertThat(note.addTo(AppendEntriesRequestProto.getDefaultInstance()).toByteArray())
                .isEqualTo(golden);
        assertThat(LeaderNote.in(AppendEntriesRequestProto.parseFrom(golden))).isEqualTo(note);
    }

    @Test
    void theNoteOfAFollowerHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e05c83e07");

        assertThat(new FollowerNote(5, 7)
                        .addTo(AppendEntriesReplyProto.getDefaultInstance())
                        .toByteArray())
                .isEqualTo(golden);
        assertThat(FollowerNote.in(AppendEntriesReplyProto.parseFrom(golden))).isEqualTo(new FollowerNote(5, 7));
    }

    @Test
    void theNoteOfAFollowerOfAnEarlierReleaseHasNoFsyncTime() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e05");

        assertThat(FollowerNote.in(AppendEntriesReplyProto.parseFrom(golden)))
                .isEqualTo(new FollowerNote(5, FollowerNote.UNKNOWN));
    }

    @Test
    void theNoteOfAnUnfitFollowerHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83effffffffffffffffff01c83e07");
        FollowerNote note = new FollowerNote(FollowerNote.UNFIT, 7);

        assertThat(note.addTo(AppendEntriesReplyProto.getDefaultInstance()).toByteArray())
                .isEqualTo(golden);
        assertThat(FollowerNote.in(AppendEntriesReplyProto.parseFrom(golden))).isEqualTo(note);
    }

    @Test
    void theNoteOfAnOfferHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e08");

        assertThat(new OfferNote(7)
                        .addTo(InstallSnapshotRequestProto.getDefaultInstance())
                        .toByteArray())
                .isEqualTo(golden);
        assertThat(OfferNote.in(InstallSnapshotRequestProto.parseFrom(golden)).lastIndex())
                .isEqualTo(7);
    }

    @Test
    void messagesOfEarlierReleasesAllowNoCommitAndHaveNoPriority() {
        assertThat(LeaderNote.in(AppendEntriesRequestProto.getDefaultInstance()).committable())
                .isEqualTo(-1);
        assertThat(FollowerNote.in(AppendEntriesReplyProto.getDefaultInstance()).priority())
                .isZero();
    }
}
