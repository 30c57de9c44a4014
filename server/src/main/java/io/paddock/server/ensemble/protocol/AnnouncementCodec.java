package io.paddock.server.ensemble.protocol;

import io.paddock.server.config.EnsembleMember;
import io.paddock.server.ensemble.address.Announcement;
import io.paddock.server.ensemble.address.Announcement.Sighting;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes an {@link Announcement} as lines of UTF-8. It travels as a {@link PeerMessage.Question}, whose reply is the
 * receiver's own announcement. Release 0.7.0 does not know the question, and sends an empty reply. A reader skips the lines
 * that it does not know.
 */
public final class AnnouncementCodec {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncementCodec.class);

    private static final String TOPIC = "ADDRESSES ";
    private static final String SIGHTING = "sighting ";

    private AnnouncementCodec() {}

    /** Returns the body of the question or of the reply. */
    public static Bytes encode(Announcement announcement) {
        List<String> lines = new ArrayList<>();
        lines.add(TOPIC + announcement.incarnation() + " " + announcement.own() + ";"
                + announcement.clientPorts().encode());
        new TreeMap<>(announcement.sightings())
                .forEach((id, seen) -> lines.add(SIGHTING + id + " " + seen.incarnation() + " " + seen.address()));
        return Bytes.of(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the announcement in a body, or nothing if that is something else or is malformed. */
    public static Optional<Announcement> decode(Bytes body) {
        if (!new String(body.array(), 0, Math.min(body.length(), TOPIC.length()), StandardCharsets.UTF_8)
                .equals(TOPIC)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(
                    new String(body.array(), StandardCharsets.UTF_8).lines().toList()));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("cannot read the addresses that a server has sent", malformed);
            return Optional.empty();
        }
    }

    private static Announcement parse(List<String> lines) {
        Map<Integer, Sighting> sightings = new TreeMap<>();
        for (String line : lines) {
            if (line.startsWith(SIGHTING)) {
                String[] words = words(line, 4);
                EnsembleMember seen = EnsembleMember.parse(Integer.parseInt(words[1]), words[3]);
                sightings.put(seen.id(), new Sighting(Long.parseLong(words[2]), addressOf(seen)));
            }
        }
        String[] words = words(lines.getFirst(), 3);
        EnsembleMember own = EnsembleMember.parse(EnsembleMember.ID_MIN, words[2]);
        return new Announcement(Long.parseLong(words[1]), addressOf(own), ClientPorts.of(own), sightings);
    }

    private static String[] words(String line, int count) {
        String[] words = line.split(" ", count);
        if (words.length < count) {
            throw new IllegalArgumentException("expected " + count + " words but got " + line);
        }
        return words;
    }

    private static ServerAddress addressOf(EnsembleMember line) {
        if (line.raftAddress().port() == 0 || line.peerAddress().port() == 0) {
            throw new IllegalArgumentException("expected two ports but got " + line.text());
        }
        return new ServerAddress(
                line.raftAddress().host(),
                line.raftAddress().port(),
                line.peerAddress().port());
    }
}
