package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.storage.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses where a container keeps its data. Unless a setting names the directories, the volumes decide, because many
 * deployments mix the variables of several images. Not thread-safe.
 */
final class DirectoryChoice {
    static final Path OFFICIAL = Path.of("/data");
    static final Path BITNAMI = Path.of("/bitnami/zookeeper/data");

    private static final Path CONFLUENT = Path.of("/var/lib/zookeeper/data");
    private static final Path OFFICIAL_LOG = Path.of("/datalog");
    private static final Path CONFLUENT_LOG = Path.of("/var/lib/zookeeper/log");
    private static final List<Path> KNOWN = List.of(OFFICIAL, BITNAMI, CONFLUENT);

    /** The data directories of further images. */
    private static final Pattern FOR_DATA =
            Pattern.compile(".*/(apache-)?(zookeeper|zk)[^/]*[-_/]data|(/tmp|/var|/var/lib|/data)?/zookeeper");

    private static final Pattern PERHAPS_FOR_DATA =
            Pattern.compile("(?i).*/[^/]*(data|txn|txlog)[^/]*|.*/(zookeeper|zk|version-2)|" + CONFLUENT_LOG);
    private static final Pattern FOR_OTHER_FILES =
            Pattern.compile("/tmp|/(etc|run|var/run)/.*|.*(log|conf|backup|secret|cert|entrypoint).*");
    private static final String IGNORE = " If that volume is not for this server, list it in PADDOCK_IGNORED_VOLUMES.";

    private final Host host;
    private final Volumes volumes;
    private final List<Path> mounts;
    private final boolean isAutomatic;
    private final Path data;
    private final Path log;

    /** Takes the operator's file, or else the settings that variables give by their own names. */
    DirectoryChoice(Environment environment, Host host, ConfigLookup config, boolean isFile) throws ConfigException {
        this.host = host;
        this.volumes = new Volumes(host);
        List<Path> ignored = environment.items("PADDOCK_IGNORED_VOLUMES", ",").stream()
                .map(Path::of)
                .toList();
        this.mounts = volumes.mountPoints().stream()
                .filter(point -> !ignored.contains(point))
                .toList();

        Optional<Path> namedData = setting(config, "dataDir").or(() -> variable(environment, "ZOO_DATA_DIR"));
        this.isAutomatic = namedData.isEmpty();
        this.data = isAutomatic ? chooseData() : namedData.get();
        Optional<Path> namedLog = setting(config, "dataLogDir")
                .or(() -> isFile ? Optional.of(data) : variable(environment, "ZOO_DATA_LOG_DIR"));
        this.log = namedLog.isPresent() ? namedLog.get() : chooseLog();
    }

    Path data() {
        return data;
    }

    Path log() {
        return log;
    }

    private Optional<Path> setting(ConfigLookup config, String key) throws ConfigException {
        return config.path(key)
                .map(path -> host.workingDirectory().resolve(path).normalize());
    }

    private static Optional<Path> variable(Environment environment, String name) {
        return environment.has(name)
                ? Optional.of(OFFICIAL.resolve(environment.get(name).strip()).normalize())
                : Optional.empty();
    }

    private Path chooseData() throws ConfigException {
        List<Path> further = mounts.stream()
                .filter(point -> FOR_DATA.matcher(point.toString()).matches())
                .toList();
        for (List<Path> candidates : List.of(KNOWN, further)) {
            List<Path> used = new ArrayList<>();
            for (Path directory : candidates) {
                if (hasData(directory) || host.exists(directory.resolve("myid"))) {
                    used.add(directory);
                }
            }
            if (used.size() > 1) {
                throw new ConfigException("several folders hold the data of a server: "
                        + used.stream().map(Path::toString).collect(Collectors.joining(" "))
                        + ". Name one in ZOO_DATA_DIR.");
            }
            if (used.size() == 1) {
                return used.get(0);
            }
        }
        Path best = OFFICIAL;
        for (Path directory : List.of(CONFLUENT, BITNAMI)) {
            if (volumes.mountOf(directory).filter(mounts::contains).isPresent() && !volumes.outlasts(best, directory)) {
                best = directory;
            }
        }
        for (Path directory : further) {
            // On a tie too, because not every anonymous volume at /data can be recognised.
            boolean winsTie = best.equals(OFFICIAL) && isEmpty(directory) && !volumes.outlasts(best, directory);
            if (!volumes.isReadOnly(directory) && (winsTie || volumes.outlasts(directory, best))) {
                best = directory;
            }
        }
        return best;
    }

    private boolean isEmpty(Path point) throws ConfigException {
        return host.isDirectory(point)
                && host.list(point).stream().allMatch(name -> name.startsWith(".") || name.equals("lost+found"));
    }

    private boolean hasData(Path directory) throws ConfigException {
        return host.exists(directory.resolve(DataDirectory.ZOOKEEPER)) || host.exists(directory.resolve("server.lock"));
    }

    /** A log stays where it is. A new one gets a directory of its own only if that lasts as long as the data. */
    private Path chooseLog() throws ConfigException {
        if (data.equals(BITNAMI)) {
            return data;
        }
        List<Path> separate = data.equals(CONFLUENT)
                ? List.of(CONFLUENT_LOG)
                : List.of(OFFICIAL_LOG, data.resolveSibling("datalog"), data.resolveSibling("txns"));
        List<Path> all = Stream.concat(separate.stream(), Stream.of(data)).toList();
        for (Path directory : all) {
            if (host.exists(directory.resolve(DataDirectory.RAFT))) {
                return directory;
            }
        }
        for (Path directory : all) {
            if (ZooKeeperData.hasLog(host, directory)) {
                return directory;
            }
        }
        for (Path directory : separate) {
            boolean isOwnVolume = volumes.mountOf(directory)
                    .filter(point -> point.equals(directory) || data.equals(CONFLUENT))
                    .isPresent();
            // If the volume of the log is only missing, a second log next to the data would hide it later.
            if (isOwnVolume
                    && (hadSeparateLog()
                            || (volumes.lifetime(directory) != Volumes.Lifetime.CONTAINER
                                    && !volumes.outlasts(data, directory)))) {
                return directory;
            }
        }
        return data;
    }

    private boolean hadSeparateLog() throws ConfigException {
        Path note = data.resolve(DataDirectory.LOG_PLACE);
        // The note is private to the server's user, and tools run as others too.
        boolean wasWithData =
                host.isWritable(note) && host.read(note).orElse("").strip().equals(".");
        return hasServed() && !wasWithData;
    }

    private boolean hasServed() throws ConfigException {
        return ZooKeeperData.hasStore(host, data);
    }

    /**
     * Returns a warning for each volume that seems meant for data but does not get it.
     *
     * @throws ConfigException if a new server would overlook data, or lose its own with the container
     */
    List<String> review() throws ConfigException {
        List<String> warnings = new ArrayList<>();
        for (Path point : mounts) {
            if (point.equals(data.resolve(DataDirectory.ZOOKEEPER))
                    || point.equals(log.resolve(DataDirectory.ZOOKEEPER))) {
                reviewInner(point).ifPresent(warnings::add);
            } else {
                reviewOther(point).ifPresent(warnings::add);
            }
        }
        if (volumes.outlasts(data, log)) {
            String problem = "the Raft log is in " + log + ", which does not last as long as the volume for " + data
                    + ". Keep that directory on a volume too, or the newest writes end with the container.";
            // ZooKeeper's newest writes would be lost with that directory too.
            warnings.add(ZooKeeperData.hasLog(host, log) ? problem : lossOfServed(problem));
        }
        return warnings;
    }

    private Optional<String> reviewInner(Path point) throws ConfigException {
        Path parent = point.getParent();
        String fact = "the volume at " + point + " holds only ZooKeeper's files. Paddock writes to " + parent;
        if (!volumes.outlasts(point, parent)) {
            return Optional.of(fact + ", so keep that volume too." + IGNORE);
        }
        return Optional.of(
                lossOfServed(fact + ", which ends with the container. Mount a volume at " + parent + " too." + IGNORE));
    }

    /**
     * Rejects a new server that would lose data with its container. For a server that has served, it returns the warning:
     * replacing its container, which is the only way to add a volume, would cause that very loss.
     */
    private String lossOfServed(String problem) throws ConfigException {
        if (!hasServed()) {
            throw new ConfigException(problem);
        }
        return problem;
    }

    private Optional<String> reviewOther(Path point) throws ConfigException {
        boolean isUsed = List.of(volumes.mountOf(data), volumes.mountOf(log)).contains(Optional.of(point));
        Optional<Path> other = otherDataIn(point);
        if (other.isPresent() && !hasServed() && !host.exists(data.resolve(DataDirectory.ZOOKEEPER))) {
            String problem = "the volume at " + point + " has a server's data in " + other.get()
                    + ", but this server begins empty in " + data + ". ZOO_DATA_DIR or dataDir chooses the directory."
                    + IGNORE;
            if (isAutomatic) {
                throw new ConfigException(problem);
            }
            return Optional.of(problem);
        }
        boolean isForData = other.isPresent()
                || KNOWN.stream().anyMatch(directory -> directory.startsWith(point))
                || (seemsMeantForData(point) && host.isWritable(point));
        if (!isUsed
                && isForData
                && volumes.lifetime(point) != Volumes.Lifetime.CONTAINER
                && !volumes.outlasts(data, point)) {
            return Optional.of("the data is in " + data + ", not in the volume for " + point
                    + ". ZOO_DATA_DIR and ZOO_DATA_LOG_DIR choose the directories." + IGNORE);
        }
        if (volumes.mountOf(log).equals(Optional.of(point)) && volumes.outlasts(log, data)) {
            return Optional.of(lossOfServed("only the Raft log is in the volume at " + point + ". Mount a volume at "
                    + data + " too, or the data ends with the container."));
        }
        return Optional.empty();
    }

    /** If the data has no volume, an empty one under any name may be meant for it. */
    private boolean seemsMeantForData(Path point) throws ConfigException {
        return PERHAPS_FOR_DATA.matcher(point.toString()).matches()
                || (volumes.outlasts(point, data)
                        && volumes.lifetime(point) == Volumes.Lifetime.PERSISTENT
                        && !FOR_OTHER_FILES.matcher(point.toString()).matches()
                        && isEmpty(point));
    }

    private Optional<Path> otherDataIn(Path point) throws ConfigException {
        List<Path> places = point.endsWith(DataDirectory.ZOOKEEPER)
                ? List.of(point.getParent())
                : Stream.of("", "data", "zookeeper", "zookeeper/data")
                        .map(point::resolve)
                        .toList();
        for (Path place : places) {
            boolean hasFiles =
                    !host.list(place.resolve(DataDirectory.ZOOKEEPER)).isEmpty() || ZooKeeperData.hasStore(host, place);
            if (hasFiles && !List.of(host.realPath(data), host.realPath(log)).contains(host.realPath(place))) {
                return Optional.of(place);
            }
        }
        return Optional.empty();
    }
}
