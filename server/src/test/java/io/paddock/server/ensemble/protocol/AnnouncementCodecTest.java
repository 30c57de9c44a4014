package io.paddock.server.ensemble.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.address.Announcement;
import io.paddock.server.ensemble.address.Announcement.Sighting;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AnnouncementCodecTest {
    private static final String GOLDEN =
            "ADDRESSES 7 0.0.0.0:2888:3888;;zk1:2281\nsighting 1 7 zk1:2888:3888\nsighting 2 9 [::2]:2889:3889";

    private static final Announcement ANNOUNCEMENT = new Announcement(
            7,
            new ServerAddress("0.0.0.0", 2888, 3888),
            ClientPorts.decode(";zk1:2281"),
            Map.of(
                    1, new Sighting(7, new ServerAddress("zk1", 2888, 3888)),
                    2, new Sighting(9, new ServerAddress("::2", 2889, 3889))));

    @Test
    void anAnnouncementKeepsItsBytes() {
        assertThat(AnnouncementCodec.encode(ANNOUNCEMENT)).isEqualTo(bytes(GOLDEN));
        assertThat(AnnouncementCodec.decode(bytes(GOLDEN + "\na later line"))).contains(ANNOUNCEMENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "TICKS 1",
                "ADDRESSES 7",
                "ADDRESSES 7 zk1:0:3888;",
                "ADDRESSES 7 zk1:2888:3888;x",
                "ADDRESSES 7 zk1:2888:3888;\nsighting 999 1 zk2:1:2"
            })
    void anythingElseIsNoAnnouncement(String text) {
        assertThat(AnnouncementCodec.decode(bytes(text))).isEmpty();
    }

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
