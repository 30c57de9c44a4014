package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ExtraFieldTest {

    @Test
    void theNoteOfALeaderHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e00c83e08c83eac02c83e06c83e09");
        LeaderNote note = new LeaderNote(-1, 7, 300, Optional.of(new LeaderNote.Progress(5, 9)));

        assertThat(note.addTo(AppendEntriesRequestProto.getDefaultInstance()).toByteArray())
                .isEqualTo(golden);
        assertThat(LeaderNote.in(AppendEntriesRequestProto.parseFrom(golden))).isEqualTo(note);
    }

    @Test
    void theNoteOfAVoterHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e01");
        RequestVoteReplyProto plain = RequestVoteReplyProto.getDefaultInstance();

        assertThat(new OpinionNote(true).addTo(plain).toByteArray()).isEqualTo(golden);
        assertThat(OpinionNote.in(RequestVoteReplyProto.parseFrom(golden)).hasWorkingLeader())
                .isTrue();
        assertThat(OpinionNote.in(plain).hasWorkingLeader()).isFalse();
    }

    @Test
    void theNoteOfALeaderOfAnEarlierReleaseHasNoProgress() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e00c83e08c83eac02");
        LeaderNote note = new LeaderNote(-1, 7, 300, Optional.empty());

        assertThat(note.addTo(AppendEntriesRequestProto.getDefaultInstance()).toByteArray())
                .isEqualTo(golden);
        assertThat(LeaderNote.in(AppendEntriesRequestProto.parseFrom(golden))).isEqualTo(note);
    }

    @Test
    void theNoteOfAFollowerHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e05c83e07c83e0ac83e00");

        assertThat(new FollowerNote(5, 7, 9)
                        .addTo(AppendEntriesReplyProto.getDefaultInstance(), 0)
                        .toByteArray())
                .isEqualTo(golden);
        assertThat(FollowerNote.in(AppendEntriesReplyProto.parseFrom(golden))).isEqualTo(new FollowerNote(5, 7, 9));
    }

    @Test
    void theNoteOfAnUnfitFollowerHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83effffffffffffffffff01c83e07c83e00c83e09");
        FollowerNote note = new FollowerNote(FollowerNote.UNFIT, 7, -1);

        assertThat(note.addTo(AppendEntriesReplyProto.getDefaultInstance(), 9).toByteArray())
                .isEqualTo(golden);
        assertThat(FollowerNote.in(AppendEntriesReplyProto.parseFrom(golden))).isEqualTo(note);
        assertThat(FollowerNote.intervalNanosIn(AppendEntriesReplyProto.parseFrom(golden)))
                .isEqualTo(9);
    }

    @Test
    void theNoteOfAnOfferHasFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("c83e08c83e01");
        byte[] earlier = HexFormat.of().parseHex("c83e08");

        assertThat(new OfferNote(7)
                        .addTo(InstallSnapshotRequestProto.getDefaultInstance())
                        .toByteArray())
                .isEqualTo(golden);
        assertThat(OfferNote.in(InstallSnapshotRequestProto.parseFrom(golden))).isEqualTo(new OfferNote(7, true));
        assertThat(OfferNote.in(InstallSnapshotRequestProto.parseFrom(earlier))).isEqualTo(new OfferNote(7, false));
    }

    @Test
    void messagesOfEarlierReleasesAllowNoCommitAndHaveNoPriority() {
        assertThat(LeaderNote.in(AppendEntriesRequestProto.getDefaultInstance()).committable())
                .isEqualTo(-1);
        assertThat(FollowerNote.in(AppendEntriesReplyProto.getDefaultInstance()).priority())
                .isZero();
    }

    @Test
    void aReadIndexAndItsQuestionHaveFixedBytes() throws IOException {
        byte[] golden = HexFormat.of().parseHex("00000000000001020000000000000007");

        assertThat(new ReadIndex(258, 7).encode()).isEqualTo(golden);
        assertThat(ReadIndex.decode(golden)).isEqualTo(new ReadIndex(258, 7));
        assertThat(new ReadIndex.Question(258, 7).encode()).isEqualTo(golden);
        assertThat(ReadIndex.Question.decode(golden)).isEqualTo(new ReadIndex.Question(258, 7));
        assertThat(Frame.Kind.READ_INDEX.code()).isEqualTo((byte) 8);
    }
}
