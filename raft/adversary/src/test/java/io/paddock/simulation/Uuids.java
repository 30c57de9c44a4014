package io.paddock.simulation;

import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Replaces {@link UUID#randomUUID}, whose results would decide the order of hash maps. */
public final class Uuids {

    private Uuids() {}

    /** Draws from the {@link ThreadSeeds seed of the thread}. */
    public static UUID randomUUID() {
        Random random = ThreadLocalRandom.current();
        return new UUID(random.nextLong(), random.nextLong());
    }
}
