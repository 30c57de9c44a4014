package io.paddock.server.admin.operations;

import io.paddock.command.EnsembleFormat;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.subtree.SubtreeReading;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.subtree.SubtreeRequest;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;

/** The features of a server that clients can read, see {@link ServerFeatures}. */
public final class Features {

    private Features() {}

    /**
     * Returns the current features by name. Any thread.
     *
     * @param hasChanges whether the server records changes
     */
    public static SortedMap<String, String> of(
            ServerConfig config,
            int id,
            PublishedState state,
            boolean hasChanges,
            PastKeeper past,
            AccessControl rules) {
        SortedMap<String, String> features = new TreeMap<>();
        if (rules.isOn()) {
            features.put("access.rules", "true");
        }
        features.put("changes", String.valueOf(hasChanges));
        features.put("children.page.bytes", String.valueOf(ChildPages.BYTES_MAX));
        long clusterId = state.machine().metadata().clusterId();
        if (clusterId != 0) {
            features.put("cluster.id", HexFormat.of().toHexDigits(clusterId));
        }
        features.put(ServerFeatures.TREE_ZNODES, String.valueOf(OperatorPaths.TREE_LIMIT));
        features.put("format", String.valueOf(state.machine().format()));
        features.put("format.supported", String.valueOf(EnsembleFormat.CURRENT));
        features.put("linearizable.reads", String.valueOf(config.requests().linearizableReads()));
        features.put("linearizable.sync", "true");
        features.put("past", String.valueOf(config.storage().past().isOn()));
        past.sinceMs().ifPresent(timeMs -> features.put("past.since", String.valueOf(timeMs)));
        features.put("product", "paddock");
        features.put("quotas.enforced", String.valueOf(config.znodes().enforcesQuota()));
        features.put("release", ProductVersion.release());
        features.put("sequence.raise", "true");
        features.put("server.id", String.valueOf(id));
        features.put(SubtreeRequest.FEATURE, String.valueOf(SubtreeReading.PAGE_BYTES));
        features.put("ttl", String.valueOf(config.znodes().extendedTypesEnabled()));
        features.put("znode.kinds", String.valueOf(ZnodeKinds.PATHS_MAX));
        return features;
    }
}
