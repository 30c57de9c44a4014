package io.paddock.cluster.upgrade;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * A ZIP file with the data directories of a killed ensemble, and with what its release served. The README next to these
 * files describes their content.
 *
 * @param name the name of the file without its extension, which begins with the release
 */
record StoredData(String name) {
    static final Path DIRECTORY = Path.of("src", "test", "stored-data");
    static final String SUPER_USER = "super:stored";
    static final String SUPER_DIGEST =
            "-Dzookeeper.DigestAuthenticationProvider.superDigest=super:FzURQD5Yg8ppmrK4puLW9PfhNIw=";

    /** The stored session must outlast the slowest run of a test. */
    static final int SESSION_TIMEOUT_MS = 600_000;

    /** The stored logs contain ports that are no longer used. The lines of each new zoo.cfg replace them. */
    static final EnsembleSettings SETTINGS = EnsembleSettings.of(ServerKind.PADDOCK, 3)
            .withConfig("paddock.clusterName", "stored")
            .withConfig("maxSessionTimeout", String.valueOf(SESSION_TIMEOUT_MS))
            .withJvmArgument("-Dzookeeper.extendedTypesEnabled=true")
            .withJvmArgument(SUPER_DIGEST);

    /** RocksDB's diagnostic logs contain the paths of the machine that wrote them. */
    private static final Pattern DIAGNOSTICS = Pattern.compile("LOG(\\.old\\..*)?");

    /** Opens a session of the super user. */
    static OfficialClient connect(String servers) throws IOException, InterruptedException {
        OfficialClient client = OfficialClient.connect(servers, SESSION_TIMEOUT_MS);
        client.zookeeper().addAuthInfo("digest", SUPER_USER.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    /**
     * Returns a line for each znode, with its path, ACL, stat and the hash of its data. Of {@code /zookeeper/config}, it
     * has only the ACL, because the servers write their new ports there.
     */
    static List<String> treeOf(ZooKeeper zookeeper) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String path : ZKUtil.listSubTreeBFS(zookeeper, "/")) {
            Stat stat = new Stat();
            byte[] data = zookeeper.getData(path, false, stat);
            String hash = data == null
                    ? "null"
                    : HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(data));
            String line = path + " " + zookeeper.getACL(path, new Stat());
            lines.add((path.equals(ZooDefs.CONFIG_NODE) ? line : line + " " + stat + " " + hash).replace("\n", ""));
        }
        return lines.stream().sorted().toList();
    }

    /** Creates the file from the data of these stopped servers, and from further entries. */
    void write(LocalEnsemble ensemble, Map<String, byte[]> entries) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(file(), Map.of("create", "true"))) {
            for (ServerProcess server : ensemble.servers()) {
                copy(server.dataFolder(), zip.getPath("server-" + server.id()));
            }
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                Files.write(zip.getPath(entry.getKey()), entry.getValue());
            }
        }
    }

    /** Prepares servers with free ports and the stored data, without starting them. */
    LocalEnsemble prepare(EnsembleSettings settings) throws IOException {
        LocalEnsemble ensemble = LocalEnsemble.prepare(settings);
        try (FileSystem zip = FileSystems.newFileSystem(file())) {
            for (ServerProcess server : ensemble.servers()) {
                copy(zip.getPath("server-" + server.id()), server.dataFolder());
            }
        }
        return ensemble;
    }

    byte[] bytes(String entry) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(file())) {
            return Files.readAllBytes(zip.getPath(entry));
        }
    }

    List<String> lines(String entry) throws IOException {
        return new String(bytes(entry), StandardCharsets.UTF_8).lines().toList();
    }

    private Path file() {
        return DIRECTORY.resolve(name + ".zip");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path source : files.toList()) {
                Path target = to.resolve(from.relativize(source).toString());
                if (Files.isDirectory(source)) {
                    Files.createDirectories(target);
                } else if (!DIAGNOSTICS.matcher(source.getFileName().toString()).matches()) {
                    Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
