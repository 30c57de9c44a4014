package io.paddock.server.migration.command;

import io.paddock.server.migration.ZooKeeperProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Starts ZooKeeper's Java and jars without giving anybody a privilege. Root may read their names from a file that a service can
 * write, so they run as the only user other than root who can change that file or them. If there is none, that is ZooKeeper's user.
 *
 * @param words the command up to the options of Java
 */
record RecordedCommand(int userId, List<String> words) {
    private static final int WRITABLE_FOR_OTHERS = 0b000_010_010;
    private static final int STICKY = 1 << 9;
    private static final int NO_GROUP = 65_534;

    /** @throws IOException if the program is missing or no user may run it, with the reason for people */
    static RecordedCommand of(ZooKeeperProfile profile, Path record) throws IOException {
        if (profile.program().java().isEmpty()) {
            throw new IOException("no step has seen its Java and its jars");
        }
        int current = ZooKeeperUser.current();
        Path source = Objects.requireNonNull(record.toAbsolutePath().getParent())
                .toRealPath()
                .resolve(record.getFileName());
        int user = current == ZooKeeperUser.ROOT
                ? nearestOwner(source).orElse(profile.user().id())
                : current;
        requireOnlyWriter(user, source);
        ZooKeeperProgram program = resolve(profile.program(), user);
        List<String> words = new ArrayList<>();
        if (user != current) {
            // The groups in the record are only a claim of its author.
            int group = ZooKeeperUser.primaryGroupOf(user).orElse(NO_GROUP);
            words.addAll(List.of(
                    "setpriv",
                    "--no-new-privs",
                    "--reuid=" + user,
                    "--regid=" + group,
                    group == NO_GROUP ? "--clear-groups" : "--init-groups"));
        }
        words.addAll(List.of(program.java(), "-cp", program.classPath()));
        return new RecordedCommand(user, List.copyOf(words));
    }

    /** Returns the first owner other than root, from the file upwards. */
    private static Optional<Integer> nearestOwner(Path file) throws IOException {
        for (Path path = file; path != null; path = path.getParent()) {
            int owner = number(path, "unix:uid");
            if (owner != ZooKeeperUser.ROOT) {
                return Optional.of(owner);
            }
        }
        return Optional.empty();
    }

    private static ZooKeeperProgram resolve(ZooKeeperProgram recorded, int user) throws IOException {
        Path java = Path.of(recorded.java()).toRealPath();
        if (!java.endsWith("java")) {
            throw new IOException(java + " is not Java's launcher");
        }
        requireOnlyWriter(user, java);
        List<Path> jars = new ArrayList<>();
        for (Path name : recorded.jars()) {
            Path jar = name.toRealPath();
            if (!Files.isRegularFile(jar)) {
                throw new IOException(jar + " is not a jar");
            }
            requireOnlyWriter(user, jar);
            jars.add(jar);
        }
        return new ZooKeeperProgram(java.toString(), jars);
    }

    private static void requireOnlyWriter(int user, Path file) throws IOException {
        for (Path path = file; path != null; path = path.getParent()) {
            int owner = number(path, "unix:uid");
            int mode = number(path, "unix:mode");
            boolean protectsEntries = !path.equals(file) && (mode & STICKY) != 0;
            boolean isShared = (mode & WRITABLE_FOR_OTHERS) != 0 && !protectsEntries;
            if (isShared || (owner != user && owner != ZooKeeperUser.ROOT)) {
                throw new IOException("it would run as user " + user + ", and another user can change " + path);
            }
        }
    }

    private static int number(Path path, String attribute) throws IOException {
        return (Integer) Files.getAttribute(path, attribute, LinkOption.NOFOLLOW_LINKS);
    }
}
