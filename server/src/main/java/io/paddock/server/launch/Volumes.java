package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mounts of a container, and how long their files last. Immutable. */
final class Volumes {
    /**
     * A file in each {@code VOLUME} of the image. An engine copies it into the volumes that it creates, but not into a
     * bind mount or a claim of Kubernetes.
     */
    static final String MARKER = ".from-image";

    private static final Pattern MOUNT = Pattern.compile("(?m)^\\S+ \\S+ \\S+ (\\S+) (/\\S*) (r[ow]).*? - (\\S+)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final Pattern OF_SYSTEM = Pattern.compile("/|/var|/var/lib|/(proc|sys|dev)(/.*)?");
    /** The sources of anonymous volumes in Docker and Podman, containerd, and CRI-O. */
    private static final Pattern UNNAMED =
            Pattern.compile(".*/([0-9a-f]{64}/_data|containers/[0-9a-f]{64}/volumes/.*|userdata/mounts/.*)");

    private final Host host;
    /** Sorted, so each mount point follows those above it. */
    private final Map<Path, Lifetime> mounts = new TreeMap<>();

    private final Set<Path> readOnly = new HashSet<>();

    Volumes(Host host) throws ConfigException {
        this.host = host;
        Matcher mount = MOUNT.matcher(host.read(Path.of("/proc/self/mountinfo")).orElse(""));
        while (mount.find()) {
            if (!OF_SYSTEM.matcher(mount.group(2)).matches()) {
                Path point = Path.of(ESCAPE.matcher(mount.group(2))
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))));
                mounts.put(point, classify(point, mount.group(1), mount.group(4)));
                if (mount.group(3).equals("ro")) {
                    readOnly.add(point);
                }
            }
        }
    }

    private Lifetime classify(Path point, String source, String type) throws ConfigException {
        if (type.equals("tmpfs") || source.contains("/kubernetes.io~empty-dir/")) {
            return Lifetime.TEMPORARY;
        }
        if (UNNAMED.matcher(source).matches()) {
            return Lifetime.CONTAINER;
        }
        boolean isNamedOrWholeDisk = source.endsWith("/_data") || source.equals("/");
        return !isNamedOrWholeDisk && host.exists(point.resolve(MARKER)) ? Lifetime.CONTAINER : Lifetime.PERSISTENT;
    }

    Lifetime lifetime(Path directory) throws ConfigException {
        return mountOf(directory).map(mounts::get).orElse(Lifetime.CONTAINER);
    }

    boolean outlasts(Path one, Path other) throws ConfigException {
        return lifetime(one).compareTo(lifetime(other)) > 0;
    }

    Optional<Path> mountOf(Path directory) throws ConfigException {
        Path real = host.realPath(directory);
        return mounts.keySet().stream().filter(real::startsWith).reduce((outer, inner) -> inner);
    }

    boolean isReadOnly(Path point) {
        return readOnly.contains(point);
    }

    List<Path> mountPoints() {
        return List.copyOf(mounts.keySet());
    }

    /** From short to long. */
    enum Lifetime {
        /** The container's own layer, or an anonymous volume. */
        CONTAINER,
        /** Mounted on purpose, but in memory or only for the life of a pod. */
        TEMPORARY,
        PERSISTENT
    }
}
