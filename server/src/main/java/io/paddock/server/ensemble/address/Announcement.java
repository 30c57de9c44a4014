package io.paddock.server.ensemble.address;

import java.util.Map;

/**
 * What a server tells a peer about addresses. It proves nothing, and only gives the peer addresses to try.
 *
 * @param incarnation that of the sender's start
 * @param own the address in its own line, whose host may be {@code 0.0.0.0}
 * @param clientPorts those in its own line
 * @param sightings where servers have answered, by id. The sender's own entry is where a peer has reached it
 */
public record Announcement(
        long incarnation, ServerAddress own, ClientPorts clientPorts, Map<Integer, Sighting> sightings) {
    /** Copies the map. */
    public Announcement {
        sightings = Map.copyOf(sightings);
    }

    /** The start of a server with this incarnation has answered at this address. */
    public record Sighting(long incarnation, ServerAddress address) {}
}
