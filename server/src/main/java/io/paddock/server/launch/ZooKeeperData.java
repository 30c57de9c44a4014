package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.storage.DataDirectory;
import java.nio.file.Path;

/** Decides what a container does with the data that ZooKeeper has left in its volumes. */
record ZooKeeperData(Host host, Path dataDir, Path dataLogDir) {

    static boolean isMigrating(Host host, Path dataDir) throws ConfigException {
        return host.exists(dataDir.resolve("takeover"));
    }

    static boolean hasLog(Host host, Path directory) throws ConfigException {
        return hasFile(host, directory.resolve(DataDirectory.ZOOKEEPER), "log.");
    }

    static boolean hasStore(Host host, Path dataDir) throws ConfigException {
        return hasFile(host, dataDir, "store-");
    }

    private static boolean hasFile(Host host, Path directory, String prefix) throws ConfigException {
        return host.list(directory).stream().anyMatch(name -> name.startsWith(prefix));
    }

    ContainerPlan.Step step(String action, Environment environment, ConfigLookup config) throws ConfigException {
        if (action.equals("import") || action.equals("recover")) {
            return ContainerPlan.Step.RUN;
        }
        boolean isStart = !action.equals("migrate");
        boolean switches = isStart && environment.isYes("PADDOCK_MIGRATE");
        ContainerPlan.Step migration = switches ? ContainerPlan.Step.SWITCH : ContainerPlan.Step.RUN;
        if (isMigrating(host, dataDir)) {
            return migration;
        }
        if (!isOnlyData()) {
            return ContainerPlan.Step.RUN;
        }
        boolean imports = isStart && !switches;
        // An import compares no logs, so in an ensemble only the operator knows which server has the newest data.
        if (imports && config.hasPeers()) {
            throw new ConfigException(
                    dataDir + " holds the data of a ZooKeeper ensemble. Set PADDOCK_MIGRATE=yes in all containers to"
                            + " continue with its data and sessions. Or run the last leader's container once with the command 'import',"
                            + " and move version-2 out of the volumes of the other servers (docs/deploy/containers.md#data-of-zookeeper).");
        }
        // A snapshot alone can be arbitrarily old.
        if (!hasLog(host, dataLogDir)) {
            throw new ConfigException(dataDir + " holds snapshots of ZooKeeper, but " + dataLogDir
                    + " lacks its transaction log, which has the newest writes. Mount that volume too: at /datalog, or at"
                    + " /zookeeper/txns for Debezium's image. ZOO_DATA_LOG_DIR names any other directory. Or run the"
                    + " container once with the command 'import' to use the snapshots alone.");
        }
        return imports ? ContainerPlan.Step.IMPORT : migration;
    }

    private boolean isOnlyData() throws ConfigException {
        return !host.exists(dataDir.resolve("taken-over"))
                && !hasStore(host, dataDir)
                && (hasFile(host, dataDir.resolve(DataDirectory.ZOOKEEPER), "snapshot.") || hasLog(host, dataLogDir));
    }
}
