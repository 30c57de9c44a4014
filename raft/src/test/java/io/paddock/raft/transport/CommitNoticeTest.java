package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.LogPosition;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import java.io.IOException;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CommitNoticeTest {

    @Test
    void theBytesAreThoseOfFormatSeven() throws IOException {
        CommitNotice notice = new CommitNotice(1, 2, 3, 4);
        byte[] golden = HexFormat.of()
                .parseHex("c13e0900000000000000" + "00000001" + "0000000000000002" + "0000000000000003"
                        + "0000000000000004");

        assertThat(notice.encode(9)).isEqualTo(golden);
        assertThat(CommitNotice.decode(golden)).isEqualTo(notice);
        assertThat(CommitNotice.decode(notice.encode(-1))).isEqualTo(notice);
        assertThatThrownBy(() -> CommitNotice.decode(new byte[27])).hasMessageContaining("invalid length");
    }

    @Test
    void aNoticeCommitsOnlyEntriesThatCameFromTheLeaderOfItsTerm() {
        AtomicLong commit = new AtomicLong();
        Following following = new Following(commit::set, () -> 5, () -> FollowerNote.NONE, (entry, term) -> {});
        following.received(2, 3, 7, LeaderNote.NONE);
        following.acknowledged(
                2,
                LogPosition.START,
                AppendEntriesReplyProto.newBuilder().setMatchIndex(5).build());

        following.notified(new CommitNotice(1, 1, 9, 9));
        following.notified(new CommitNotice(1, 3, 9, 9));
        assertThat(commit).as("other terms").hasValue(3);

        following.notified(new CommitNotice(1, 2, 3, 9));
        assertThat(commit).as("an early commit ends at the disk").hasValue(5);

        following.notified(new CommitNotice(1, 2, 9, 9));
        assertThat(commit).as("any commit ends at the received entries").hasValue(7);
    }
}
