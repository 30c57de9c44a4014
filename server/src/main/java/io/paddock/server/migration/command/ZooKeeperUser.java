package io.paddock.server.migration.command;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user that runs ZooKeeper. ZooKeeper skips a snapshot that it cannot read, and may then start empty.
 *
 * @param groupIds the primary group first
 */
record ZooKeeperUser(int id, List<Integer> groupIds) {
    static final int ROOT = 0;

    private static final int SEARCH = 1;
    private static final int READ = 4;
    private static final int ALL = 7;
    private static final String UID = "unix:uid";
    private static final String GID = "unix:gid";

    /** ZooKeeper's files, and those that the next migration writes again. The directory may have those of other programs. */
    private static final String RETURNED =
            "{version-2,myid,zoo.cfg.dynamic*,zookeeper_server.pid,zookeeper-before-paddock,zookeeper-retired,"
                    + "zookeeper-profile,paddock-before-going-back,paddock.log*,paddock.out,paddock.pid,paddock.lock,"
                    + "paddock.status,migration-report,server.lock}";

    /** Parses {@code UID:GID[:GID...]}. */
    static ZooKeeperUser parse(String text) {
        List<Integer> ids = Stream.of(text.split(":", -1)).map(Integer::valueOf).toList();
        return new ZooKeeperUser(ids.get(0), ids.size() == 1 ? ids : ids.subList(1, ids.size()));
    }

    String text() {
        return id + groupIds.stream().map(group -> ":" + group).collect(Collectors.joining());
    }

    /** Looks up a name, or takes numbers as they are. */
    static Optional<ZooKeeperUser> named(String name) throws IOException {
        String ids = name.matches("[0-9:]+")
                ? name
                : lookUp("-u", "--", name) + ":" + lookUp("-G", "--", name).replace(' ', ':');
        return ids.matches("\\d{1,10}(:\\d{1,10})*") ? Optional.of(parse(ids)) : Optional.empty();
    }

    private static String lookUp(String... arguments) throws IOException {
        Process id = new ProcessBuilder(
                        Stream.concat(Stream.of("id"), Stream.of(arguments)).toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (InputStream output = id.getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.US_ASCII).strip();
        }
    }

    /** Returns the owner of ZooKeeper's files, unless they were given to Paddock's service. */
    static ZooKeeperUser assumed(DataDirectory data) throws IOException {
        Path files = new StaleFiles(ZooKeeperFolders.of(data))
                .whereabouts()
                .snapshots()
                .toAbsolutePath();
        while (!DurableFiles.exists(files)) {
            files = Objects.requireNonNull(files.getParent(), "the root exists");
        }
        ZooKeeperUser owner = new ZooKeeperUser(number(files, UID), List.of(number(files, GID)));
        return Files.getOwner(files).getName().equals("paddock")
                ? named("zookeeper").orElse(owner)
                : owner;
    }

    private static int number(Path path, String attribute) throws IOException {
        return (Integer) Files.getAttribute(path, attribute);
    }

    /** Returns empty if this machine has no account with that id. */
    static Optional<Integer> primaryGroupOf(int userId) throws IOException {
        return Optional.of(lookUp("-g", "--", Integer.toString(userId)))
                .filter(id -> id.matches("\\d{1,9}"))
                .map(Integer::valueOf);
    }

    static int current() throws IOException {
        return Integer.parseInt(lookUp("-u"));
    }

    /** Fails unless {@link #takeBack} will succeed. Changes nothing. */
    void requireReach(DataDirectory data) throws IOException {
        int current = current();
        if (id == ROOT) {
            return;
        }
        if (current != ROOT && current != id) {
            throw new IOException("ZooKeeper runs as user " + id + ", and could not read the files of user " + current
                    + ". Run this command as root, or name another user with " + MigrateArguments.USER);
        }
        List<Path> directories = directories(data);
        for (Path directory : directories) {
            if (current == id && !Files.isWritable(directory)) {
                throw closed(directory, "run chown -R " + id + " " + directory);
            }
            for (Path above = directory.getParent(); current == ROOT && above != null; above = above.getParent()) {
                if (!directories.contains(above) && !may(SEARCH, above)) {
                    throw closed(above, "run chmod o+x " + above + ", or correct its owner");
                }
            }
        }
    }

    private static List<Path> directories(DataDirectory data) throws IOException {
        ZooKeeperFolders folders = ZooKeeperFolders.of(data);
        List<Path> found = new ArrayList<>();
        for (Path directory : List.of(data.root(), data.logRoot(), folders.snapshots(), folders.logs())) {
            if (DurableFiles.exists(directory)) {
                found.add(directory.toRealPath());
            }
        }
        return found;
    }

    /** As root, makes this user the owner of ZooKeeper's files again, and verifies its permissions. */
    void takeBack(DataDirectory data) throws IOException {
        if (id == ROOT || current() != ROOT) {
            return;
        }
        for (Path root : new LinkedHashSet<>(
                List.of(data.root().toRealPath(), data.logRoot().toRealPath()))) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(root, RETURNED)) {
                for (Path entry : entries) {
                    ownTree(entry);
                }
            }
            if (number(root, UID) != ROOT || !may(ALL, root)) {
                own(root);
            }
            Path files = root.resolve(DataDirectory.ZOOKEEPER);
            // A link must not give away a directory of root.
            if (Files.isSymbolicLink(files) && number(files, UID) != ROOT) {
                ownTree(files.toRealPath());
            }
        }
        for (Path path : Stream.concat(directories(data).stream(), ZooKeeperFolders.of(data).files().stream())
                .toList()) {
            if (!may(DurableFiles.isDirectory(path) ? ALL : READ, path)) {
                throw closed(path, "run chown " + id + " and chmod u+rwX on it, and repeat this command");
            }
        }
    }

    private void ownTree(Path top) throws IOException {
        try (Stream<Path> tree = Files.walk(top)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                own(path);
            }
        }
    }

    private void own(Path path) throws IOException {
        if (!Files.getAttribute(path, UID, LinkOption.NOFOLLOW_LINKS).equals(id)) {
            Files.setAttribute(path, GID, groupIds.get(0), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(path, UID, id, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private boolean may(int permissions, Path path) throws IOException {
        int mode = number(path, "unix:mode");
        if (number(path, UID) == id) {
            mode >>= 6;
        } else if (groupIds.contains(number(path, GID))) {
            mode >>= 3;
        }
        return (mode & permissions) == permissions;
    }

    private IOException closed(Path path, String remedy) {
        return new IOException("ZooKeeper's user " + id + " has no access to " + path + ": " + remedy);
    }
}
