package io.paddock.cluster.faults;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The size and configuration of an ensemble.
 *
 * @param voters the number of voters
 * @param observers the number of observers
 * @param founders the number of voters that bootstrap the ensemble; the other servers are then added one at a time
 * @param features what differs from the default configuration
 */
record Setup(int voters, int observers, int founders, Set<Feature> features) {
    /** Three servers with the default configuration. */
    static final Setup PLAIN = new Setup(3, 0, 3, Set.of());

    /** The variations of an ensemble. */
    enum Feature {
        /** The servers encrypt their connections to each other. */
        TLS(2),
        /** The servers use {@code paddock.linearizableReads}. */
        LINEARIZABLE(3),
        /** The servers have a tiny heap and cache. */
        SMALL_MEMORY(3),
        /** The servers begin with an earlier release, and the first round upgrades them. */
        UPGRADE(3),
        /** A round trip between two servers takes at least 20 ms. */
        DISTANT(2);

        private final int rarity;

        /** @param rarity one of so many drawn ensembles has the feature */
        Feature(int rarity) {
            this.rarity = rarity;
        }

        /** Returns the name on the command line. */
        String option() {
            return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Copies the set. */
    Setup {
        features = Set.copyOf(features);
    }

    /** Draws an ensemble. */
    static Setup draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> random.nextInt(feature.rarity) > 0);
        int voters = random.nextInt(3) == 0 ? 5 : 3;
        int observers = random.nextInt(3) == 0 ? 1 : 0;
        int founders = 1 + random.nextInt(voters);
        return new Setup(voters, observers, founders, features);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    Setup without(Feature feature) {
        return new Setup(
                voters,
                observers,
                founders,
                features.stream().filter(each -> each != feature).collect(Collectors.toSet()));
    }

    /** Returns the options that select this ensemble. */
    String options() {
        return "--servers " + voters
                + (observers > 0 ? " --observers " + observers : "")
                + (founders < voters ? " --founders " + founders : "")
                + features.stream()
                        .sorted()
                        .map(feature -> " " + feature.option())
                        .collect(Collectors.joining());
    }
}
