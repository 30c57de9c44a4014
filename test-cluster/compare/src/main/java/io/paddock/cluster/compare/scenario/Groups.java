package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import java.util.Map;

/**
 * The ensemble of a scenario about hierarchical quorums.
 *
 * @param servers the number of voters
 * @param lines the settings {@code group.G} and {@code weight.N}
 */
record Groups(int servers, Map<String, String> lines) {
    /** As in Altinity's manifest for ClickHouse. */
    static final Groups HEAVY_FIRST = new Groups(3, Map.of("group.1", "1:2:3", "weight.1", "10"));

    static final Groups THREE_OF_THREE =
            new Groups(9, Map.of("group.1", "1:2:3", "group.2", "4:5:6", "group.3", "7:8:9"));

    EnsembleSettings settings(Conditions shared, ServerKind kind) {
        EnsembleSettings settings = new Conditions(
                        servers, shared.tickTimeMs(), shared.syncLimit(), shared.recoverySeconds())
                .settings(kind);
        for (Map.Entry<String, String> line : lines.entrySet()) {
            settings = settings.withConfig(line.getKey(), line.getValue());
        }
        return settings;
    }
}
