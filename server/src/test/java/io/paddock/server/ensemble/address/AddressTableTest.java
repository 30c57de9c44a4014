package io.paddock.server.ensemble.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.address.Announcement.Sighting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers what the model of admission leaves out: two starts of one server at once, and several names for one start. */
final class AddressTableTest {
    private static final long ORIGINAL = 10;
    private static final long COPY = 20;
    private static final long OWN_START = 5;
    private static final RaftMember SELF = member(1, "zk1");
    private static final RaftMember PEER = member(2, "zk2");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyDoesNotDisplaceTheConfirmedStartEvenIfTheLineNamesIt(boolean prefersLines) {
        AddressTable table = table("zk1", "copy", prefersLines).hearing(2, announcing(COPY, "copy"));

        table = search(table, ORIGINAL, Map.of(at("zk2"), ORIGINAL, at("copy"), COPY));

        assertThat(table.route(2)).contains(at("zk2"));
        assertThat(table.located(PEER, ORIGINAL)).isEqualTo(PEER);
    }

    @Test
    void anAddressEntersTheLogOnlyOnceTheStartThereIsConfirmed() {
        AddressTable table = table("zk1", "zk2", false).hearing(2, announcing(COPY, "new"));
        assertThat(table.located(PEER, COPY)).as("before an answer").isEqualTo(PEER);

        table = search(table, ORIGINAL, Map.of(at("new"), COPY));

        assertThat(table.located(PEER, ORIGINAL)).isEqualTo(PEER);
        assertThat(table.located(PEER, COPY)).isEqualTo(member(2, "new"));
    }

    @Test
    void aServerThatReturnsAtTheEarlierAddressDoesNotDisplaceItsSuccessor() {
        AddressTable table = table("zk1", "zk2", false).hearing(2, announcing(COPY, "new"));

        table = search(table, COPY, Map.of(at("zk2"), COPY + 1, at("new"), COPY));

        assertThat(table.route(2)).contains(at("new"));
    }

    @Test
    void anotherNameReplacesThatOfAReconfigOnlyIfBothFilesHaveIt() {
        Map<ServerAddress, Long> both = Map.of(at("zk2"), ORIGINAL, at("alias"), ORIGINAL);
        Announcement ofPeer = announcing(ORIGINAL, "alias");

        AddressTable one = search(table("zk1", "zk2", false).hearing(2, ofPeer), ORIGINAL, both);
        AddressTable two = search(table("zk1", "alias", false).hearing(2, ofPeer), ORIGINAL, both);

        assertThat(one.located(PEER, ORIGINAL)).isEqualTo(PEER);
        assertThat(two.located(PEER, ORIGINAL)).isEqualTo(member(2, "alias"));
    }

    @Test
    void aLineWithAProxyIsUsedButNotPublished() {
        AddressTable table = table("zk1", "proxy", true).hearing(2, announcing(ORIGINAL, "zk2"));

        table = search(table, ORIGINAL, Map.of(at("zk2"), ORIGINAL, at("proxy"), ORIGINAL));

        assertThat(table.route(2)).contains(at("proxy"));
        assertThat(table.located(PEER, ORIGINAL)).isEqualTo(PEER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "private"})
    void aLeaderTakesItsOwnAddressFromAPeerThatHasReachedThisStart(String ownHost) {
        Announcement ofPeer = new Announcement(
                ORIGINAL, at("zk2"), ClientPorts.NONE, Map.of(1, new Sighting(OWN_START, at("public"))));

        AddressTable table = table(ownHost, "zk2", false).hearing(2, ofPeer);

        assertThat(table.located(SELF, OWN_START)).isEqualTo(member(1, "public"));
        assertThat(table.located(SELF, OWN_START + 1)).isEqualTo(SELF);
    }

    @Test
    void aPeerThatAnswersAsConfirmedIsAskedAtOneAddress() {
        AddressTable table = search(table("zk1", "outdated", false), ORIGINAL, Map.of(at("zk2"), ORIGINAL));

        assertThat(table.toAsk(2, ORIGINAL)).containsExactly(at("zk2"));
        assertThat(search(table, ORIGINAL, Map.of()).toAsk(2, ORIGINAL)).containsExactly(at("zk2"), at("outdated"));
    }

    @Test
    void aPrivateAddressIsNoMoveOnceAPeerHasReachedThisStartAtAnotherOne() {
        LogMembership log = LogMembership.of(List.of(SELF, PEER), new LogPosition(1, 1));
        AddressTable table = table("private", "zk2", false);

        assertThat(table.hasMoved(log, OWN_START)).isTrue();
        assertThat(table.hearing(2, reachedAt("private")).hasMoved(log, OWN_START))
                .isTrue();
        assertThat(table.hearing(2, reachedAt("zk1")).hasMoved(log, OWN_START)).isFalse();
        assertThat(table("0.0.0.0", "zk2", false).hasMoved(log, OWN_START)).isFalse();
    }

    @Test
    void aServerHasMovedAloneIfAPeerAnnouncesItsLoggedAddress() {
        LogMembership log = LogMembership.of(List.of(SELF, PEER), new LogPosition(1, 1));
        AddressTable table = table("new", "alias", false);

        assertThat(table.hearing(2, announcing(ORIGINAL, "alias")).hasMoved(log, OWN_START))
                .isFalse();
        assertThat(table.hearing(2, announcing(ORIGINAL, "zk2")).hasMoved(log, OWN_START))
                .isTrue();
    }

    private static Announcement reachedAt(String host) {
        return new Announcement(ORIGINAL, at("zk2"), ClientPorts.NONE, Map.of(1, new Sighting(OWN_START, at(host))));
    }

    private static AddressTable table(String ownHost, String peerHost, boolean prefersLines) {
        AddressTable.OwnLine own = new AddressTable.OwnLine(1, at(ownHost), ClientPorts.NONE, prefersLines);
        return AddressTable.of(own, List.of(member(1, ownHost), member(2, peerHost)))
                .withLog(LogMembership.of(List.of(SELF, PEER), new LogPosition(1, 1)), List.of());
    }

    private static AddressTable search(AddressTable table, long confirmed, Map<ServerAddress, Long> answers) {
        return table.answered(2, table.toAsk(2, confirmed), answers, confirmed);
    }

    private static Announcement announcing(long incarnation, String host) {
        return new Announcement(incarnation, at(host), ClientPorts.NONE, Map.of());
    }

    private static ServerAddress at(String host) {
        return new ServerAddress(host, 2888, 3888);
    }

    private static RaftMember member(int id, String host) {
        return new RaftMember(id, host, 2888, 3888, false, "");
    }
}
