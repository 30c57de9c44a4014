package io.paddock.server.migration.command;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.LimitSettings;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ZooKeeperSettings;
import io.paddock.server.config.ZooKeeperVersion;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.ZooKeeperProcess;
import io.paddock.server.migration.ZooKeeperProgram;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.storage.zookeeper.ZooKeeperExport;
import io.paddock.tree.ZnodeOwner;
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
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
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
record ZooKeeperProfile(
        ZooKeeperUser user,
        String version,
        List<String> flags,
        String configFile,
        RecordedOptions options,
        ZooKeeperProgram program) {
    private static final String BUFFER = "jute.maxbuffer";
    private static final String EXTRA = "zookeeper.jute.maxbuffer.extrasize";
    private static final String TTL = "extendedTypesEnabled";
    private static final String TTL_FLAG = "zookeeper." + TTL;
    private static final int EXTRA_BYTES_MIN = 1024;
    /** About what ZooKeeper needs for a znode, apart from its path and data. */
    private static final int ZNODE_HEAP_BYTES = 400;
    /** About what a server needs in addition to its tree. */
    private static final long SERVER_HEAP_BYTES = 16L << 20;
    /** The options other than {@code -Xmx} that decide how much fits into the heap. None runs code or names a file. */
    private static final Pattern HEAP_LAYOUT =
            Pattern.compile("-XX:[+-](Use\\w+GC|UseCompressedOops|CompactStrings|UnlockExperimentalVMOptions)"
                    + "|(-Xmn|-XX:(MaxRAM\\w*|MaxNewSize|NewRatio|SurvivorRatio|G1HeapRegionSize)=)[\\w.]+");

    /** Stores the facts of the running process, if it is visible. */
    static void recordProcess(TakeoverFiles files, ServerConfig config) throws IOException {
        Optional<ZooKeeperProcess> process = ZooKeeperProcess.find(config);
        if (process.isPresent() && Files.isWritable(files.data().root())) {
            of(process.get()).store(files);
        }
    }

    /** Unless there is a record, stores the owner of the files, which may change after the switch. */
    static void recordAssumed(TakeoverFiles files) throws IOException {
        if (!DurableFiles.exists(files.profile())) {
            assumed(files).store(files);
        }
    }

    void store(TakeoverFiles files) throws IOException {
        Properties lines = new Properties();
        lines.setProperty("user", user.text());
        lines.setProperty("version", version);
        lines.setProperty("flags", String.join(" ", flags));
        lines.setProperty("config", configFile);
        options.writeTo(lines);
        program.writeTo(lines);
        StringWriter text = new StringWriter();
        lines.store(text, null);
        DurableFiles.replace(files.profile(), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static ZooKeeperProfile of(ZooKeeperProcess process) {
        List<String> flags = limitsIn(process.systemProperties());
        process.heapBytesMax().ifPresent(bytes -> flags.add("-Xmx" + bytes));
        process.javaOptions().stream().filter(HEAP_LAYOUT.asMatchPredicate()).forEach(flags::add);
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
                        .orElse(""),
                RecordedOptions.of(process.systemProperties()),
                process.program());
    }

    /** This process has the options from ZooKeeper's environment files. */
    private static ZooKeeperProfile assumed(TakeoverFiles files) throws IOException {
        return new ZooKeeperProfile(
                ZooKeeperUser.assumed(files.data()),
                "",
                limitsIn(System.getProperties()),
                "",
                RecordedOptions.NONE,
                ZooKeeperProgram.UNKNOWN);
    }

    private static List<String> limitsIn(Map<? super String, ?> properties) {
        return Stream.of(BUFFER, EXTRA, TTL_FLAG)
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
        return new ZooKeeperProfile(user, known.version, flags, known.configFile, known.options, known.program);
    }

    /** Returns the record, if an earlier step has seen the process. */
    static Optional<ZooKeeperProfile> lastSeen(TakeoverFiles files) throws IOException {
        return DurableFiles.exists(files.profile())
                ? Optional.of(parse(files.profile()))
                        .filter(known -> !known.version.isEmpty() || !known.options.equals(RecordedOptions.NONE))
                : Optional.empty();
    }

    private static ZooKeeperProfile parse(Path file) throws IOException {
        Properties lines = new Properties();
        try {
            lines.load(new StringReader(Files.readString(file)));
            return new ZooKeeperProfile(
                    ZooKeeperUser.parse(lines.getProperty("user", "")),
                    lines.getProperty("version", ""),
                    List.of(lines.getProperty("flags", "").split(" ")),
                    lines.getProperty("config", ""),
                    RecordedOptions.readFrom(lines),
                    ZooKeeperProgram.readFrom(lines));
        } catch (IllegalArgumentException corrupt) {
            throw new IOException(
                    file + " is corrupt: delete it, and use " + MigrateArguments.USER + " and "
                            + MigrateArguments.FLAGS,
                    corrupt);
        }
    }

    /** Returns the present text of ZooKeeper's configuration file, or else that of Paddock's. */
    String configText(ServerConfig config) throws IOException {
        for (Path file : List.of(Path.of(configFile), Path.of(config.effective().file()))) {
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                return Files.readString(file, StandardCharsets.ISO_8859_1);
            }
        }
        return "";
    }

    /** ZooKeeper takes a znode of an unknown kind for the ephemeral of a dead session, and deletes it when it starts. */
    Set<ZnodeOwner.Kind> unknownKinds() {
        return version.startsWith("3.4.") ? Set.of(ZnodeOwner.Kind.CONTAINER, ZnodeOwner.Kind.TTL) : Set.of();
    }

    /** Fails if this version knows TTL znodes, but would delete this one because they are not enabled. */
    void requireTtl(String path, ServerConfig config) throws IOException {
        ZooKeeperSettings settings = ZooKeeperSettings.of(
                configText(config), JavaCommand.of(flags).properties(), ZooKeeperVersion.REFERENCE);
        if (!unknownKinds().contains(ZnodeOwner.Kind.TTL)
                && !settings.value(TTL).equals(Optional.of("true"))) {
            throw new IOException("ZooKeeper would delete TTL znodes such as " + path + ". Add the line " + TTL
                    + "=true to the zoo.cfg of every ZooKeeper. If it has the Java option, confirm that with "
                    + MigrateArguments.FLAGS + "=-D" + TTL_FLAG + "=true");
        }
    }

    /** Fails with the flag that ZooKeeper needs, unless it can read the largest znode. */
    void requireBufferFor(ZooKeeperExport.Size size) throws IOException {
        JavaCommand java = JavaCommand.of(flags);
        long buffer = number(java, BUFFER, LimitSettings.FRAME_BYTES_MAX);
        // From 3.6 on, ZooKeeper reads records of twice its limit on requests.
        long extra = version.matches("|3\\.[45]\\..*") ? 0 : number(java, EXTRA, buffer);
        if (size.longestBytes() > buffer + Math.max(EXTRA_BYTES_MIN, extra)) {
            throw needs(
                    "the " + size.longestBytes() + " bytes of " + size.longestPath(),
                    "-D" + BUFFER + "=" + (size.longestBytes() + EXTRA_BYTES_MIN));
        }
    }

    OptionalLong heapBytesMax() {
        return JavaCommand.of(flags).heapBytesMax();
    }

    /** Returns the limits for a JVM that holds only the tree. Drops every other option, whoever has recorded it. */
    List<String> optionsForLoading() {
        List<String> limits = limitsIn(JavaCommand.of(flags).properties());
        flags.stream().filter(HEAP_LAYOUT.asMatchPredicate()).forEach(limits::add);
        heapBytesMax()
                .ifPresent(bytes -> limits.add("-Xmx" + (Math.max(bytes / 2, bytes - SERVER_HEAP_BYTES) >> 10) + "k"));
        return limits;
    }

    /** A collector cannot fill its regions completely, and names are stored twice. */
    static long estimatedHeapBytes(ZooKeeperExport.Size size) {
        return SERVER_HEAP_BYTES + size.bytes() + size.bytes() / 4 + ZNODE_HEAP_BYTES * size.znodes();
    }

    void requireEstimatedHeap(ZooKeeperExport.Size size) throws IOException {
        if (estimatedHeapBytes(size) > heapBytesMax().orElse(Long.MAX_VALUE)) {
            throw needsHeapFor(size);
        }
    }

    IOException needsHeapFor(ZooKeeperExport.Size size) {
        long heapBytes = Math.max(estimatedHeapBytes(size), heapBytesMax().orElse(0));
        return needs(
                size.znodes() + " znodes with " + size.bytes() + " bytes into its heap",
                "-Xmx" + 2 * (heapBytes >> 20) + "m");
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
