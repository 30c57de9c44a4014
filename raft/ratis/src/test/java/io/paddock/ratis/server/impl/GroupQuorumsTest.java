package io.paddock.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import io.paddock.ratis.protocol.RaftPeer;
import io.paddock.ratis.protocol.RaftPeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls Ratis' own methods, so that it also checks their redirection. */
final class GroupQuorumsTest {
    private static final RaftPeerId ONE = RaftPeerId.valueOf("1");
    private static final RaftPeerId TWO = RaftPeerId.valueOf("2");
    private static final RaftPeerId THREE = RaftPeerId.valueOf("3");

    @Test
    void aChangeOfWeightsNeedsTheOldAndTheNewQuorum() {
        RaftConfigurationImpl joint = joint("1@1*9,2@1*1,3@1*1", "1@1*1,2@1*9,3@1*1");

        assertThat(joint.hasMajority(List.of(TWO), ONE)).isTrue();
        assertThat(joint.hasMajority(List.of(THREE), ONE)).isFalse();
        assertThat(joint.hasMajority(THREE::equals, TWO)).isFalse();
        assertThat(joint.majorityRejectVotes(List.of(TWO))).isTrue();
        assertThat(joint.majorityRejectVotes(List.of(THREE))).isFalse();
    }

    @Test
    void aSingleVoterIsNotElectedWithoutTheHeavyOneThatItAdds() {
        assertThat(joint("1", "1@1*1,2@1*9").isSingleMode(ONE)).isFalse();
        assertThat(joint("1", "1,2").isSingleMode(ONE)).isTrue();
    }

    private static RaftConfigurationImpl joint(String before, String after) {
        return RaftConfigurationImpl.newBuilder()
                .setOldConf(peers(before), List.of())
                .setConf(peers(after))
                .build();
    }

    private static List<RaftPeer> peers(String encoded) {
        Voters voters = Voters.decode(encoded);
        return voters.ids().stream()
                .map(id -> RaftPeer.newBuilder()
                        .setId(id.toString())
                        .setDataStreamAddress(voters.voteOf(id).encode())
                        .build())
                .toList();
    }
}
