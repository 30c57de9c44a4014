package io.paddock.server.takeover;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.LimitSettings;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.zookeeper.ZooKeeperExport;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The ZooKeeper that must load the result of {@code back}, as the migration has seen it.
 *
 * @param version empty if it is unknown
 * @param flags the options of its JVM that limit the data
 * @param configFile empty if it is unknown
 */
record ZooKeeperProfile(ZooKeeperUser user, String version, List<String> flags, String configFile) {
    private static final String BUFFER = "jute.maxbuffer";
    private static final String EXTRA = "zookeeper.jute.maxbuffer.extrasize";
    private static final int EXTRA_BYTES_MIN = 1024;
    /** Less than any version needs for a znode, apart from its path and data. */
    private static final int ZNODE_HEAP_BYTES = 200;

    /** Stores the facts of the running process. Without one, an earlier record stays, or the files' owner counts. */
    static void record(TakeoverFiles files, ServerConfig config) throws IOException {
        Optional<ZooKeeperProcess> process = ZooKeeperProcess.find(config);
        if (process.isEmpty() && DurableFiles.exists(files.profile())) {
            return;
        }
        ZooKeeperProfile profile = process.isPresent() ? of(process.get()) : assumed(files);
        Properties lines = new Properties();
        lines.setProperty("user", profile.user.text());
        lines.setProperty("version", profile.version);
        lines.setProperty("flags", String.join(" ", profile.flags));
        lines.setProperty("config", profile.configFile);
        StringWriter text = new StringWriter();
        lines.store(text, null);
        DurableFiles.replace(files.profile(), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static ZooKeeperProfile of(ZooKeeperProcess process) {
        List<String> flags = limitsIn(process.systemProperties());
        process.heapBytesMax().ifPresent(bytes -> flags.add("-Xmx" + bytes));
        ZooKeeperProcess.User user = process.user();
        return new ZooKeeperProfile(
                new ZooKeeperUser(
                        user.id(),
                        Stream.concat(Stream.of(user.groupId()), user.groupIds().stream())
                                .toList()),
                process.version().orElse(""),
                flags,
                process.configFile()
                        .filter(file -> file.isAbsolute() && !file.startsWith("/proc"))
                        .map(Path::toString)
                        .orElse(""));
    }

    /** This process has the options from ZooKeeper's environment files. */
    private static ZooKeeperProfile assumed(TakeoverFiles files) throws IOException {
        return new ZooKeeperProfile(ZooKeeperUser.assumed(files.data()), "", limitsIn(System.getProperties()), "");
    }

    private static List<String> limitsIn(Map<? super String, ?> properties) {
        return Stream.of(BUFFER, EXTRA)
                .filter(properties::containsKey)
                .map(name -> "-D" + name + "=" + properties.get(name))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the record with the operator's corrections. A migration by 0.3.0 and an import have left none. */
    static ZooKeeperProfile read(TakeoverFiles files, MigrateArguments arguments) throws IOException {
        ZooKeeperProfile known = DurableFiles.exists(files.profile()) ? parse(files.profile()) : assumed(files);
        Optional<String> name = arguments.value(MigrateArguments.USER);
        ZooKeeperUser user = name.isEmpty()
                ? known.user
                : ZooKeeperUser.named(name.get())
                        .orElseThrow(() -> new IOException("this machine has no user " + name.get()));
        List<String> flags = new ArrayList<>(known.flags);
        arguments.value(MigrateArguments.FLAGS).ifPresent(more -> flags.addAll(List.of(more.split("\\s+"))));
        return new ZooKeeperProfile(user, known.version, flags, known.configFile);
    }

    private static ZooKeeperProfile parse(Path file) throws IOException {
        Properties lines = new Properties();
        try {
            lines.load(new StringReader(Files.readString(file)));
            return new ZooKeeperProfile(
                    ZooKeeperUser.parse(lines.getProperty("user", "")),
                    lines.getProperty("version", ""),
                    List.of(lines.getProperty("flags", "").split(" ")),
                    lines.getProperty("config", ""));
        } catch (IllegalArgumentException corrupt) {
            throw new IOException(
                    file + " is corrupt: delete it, and use " + MigrateArguments.USER + " and "
                            + MigrateArguments.FLAGS,
                    corrupt);
        }
    }

    /** Fails with the flag that ZooKeeper needs, unless it can load such a tree. */
    void requireRoomFor(ZooKeeperExport.Size size) throws IOException {
        JavaCommand java = new JavaCommand(flags, "", List.of());
        long buffer = number(java, BUFFER, LimitSettings.FRAME_BYTES_MAX);
        // From 3.6 on, ZooKeeper reads records of twice its limit on requests.
        long extra = version.matches("|3\\.[45]\\..*") ? 0 : number(java, EXTRA, buffer);
        if (size.longestBytes() > buffer + Math.max(EXTRA_BYTES_MIN, extra)) {
            throw needs(
                    "the " + size.longestBytes() + " bytes of " + size.longestPath(),
                    "-D" + BUFFER + "=" + (size.longestBytes() + EXTRA_BYTES_MIN));
        }
        long heapBytes = size.bytes() + ZNODE_HEAP_BYTES * size.znodes();
        if (heapBytes > java.heapBytesMax().orElse(Long.MAX_VALUE)) {
            throw needs(
                    size.znodes() + " znodes with " + size.bytes() + " bytes into its heap",
                    "-Xmx" + (2 * (heapBytes >> 20) + 1) + "m");
        }
    }

    private static long number(JavaCommand java, String property, long otherwise) {
        try {
            return Integer.decode(java.properties().getOrDefault(property, ""));
        } catch (NumberFormatException unsetOrIgnored) {
            return otherwise;
        }
    }

    private static IOException needs(String load, String flag) {
        return new IOException("ZooKeeper could not load " + load + ". Add " + flag
                + " to the Java options of every ZooKeeper, not to zoo.cfg, and confirm that with "
                + MigrateArguments.FLAGS + "=" + flag);
    }

    /** Fails if ZooKeeper's own file has other directories or voters than the one that Paddock uses. */
    void requireSameLayout(ServerConfig config) throws IOException {
        if (configFile.isEmpty() || !Files.isReadable(Path.of(configFile))) {
            return;
        }
        try {
            String theirs = layout(ConfigLoader.load(new String[] {configFile}, System.getProperties())
                    .config());
            if (!theirs.equals(layout(config))) {
                throw new IOException("ZooKeeper's " + configFile + " has " + theirs + ", but Paddock has "
                        + layout(config) + ": correct that file");
            }
        } catch (ConfigException invalid) {
            LoggerFactory.getLogger(ZooKeeperProfile.class)
                    .debug("{} has lines that only ZooKeeper accepts", configFile, invalid);
        }
    }

    private static String layout(ServerConfig config) throws IOException {
        return "dataDir=" + config.storage().dataDir().toFile().getCanonicalPath() + ", dataLogDir="
                + config.storage().dataLogDir().toFile().getCanonicalPath() + " and the voters "
                + config.ensemble().members().stream()
                        .filter(member -> member.role() == Role.PARTICIPANT)
                        .map(EnsembleMember::id)
                        .sorted()
                        .toList();
    }
}
