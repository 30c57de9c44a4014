package io.paddock.shell.snapshot;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.ZooKeeperSnapshot;
import io.paddock.provision.file.OwnerOnlyFiles;
import io.paddock.shell.outcome.ShellFailure;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Writes a snapshot as the files of a ZooKeeper server, which starts from them. Leaves out ephemerals, because their sessions are over. */
public final class ZooKeeperFiles {
    private static final int LOG_MAGIC = 0x5a4b4c47;
    private static final int VERSION = 2;

    private ZooKeeperFiles() {}

    /**
     * Writes the files.
     *
     * @param dataDir the {@code dataDir} of the server, which must not contain data of a ZooKeeper
     * @param mayDropRules whether the user accepts that ZooKeeper enforces no access rules
     * @return the snapshot for ZooKeeper
     * @throws ShellFailure if there is data already, or {@code source} is damaged
     */
    public static Path write(BackupInput source, Path dataDir, boolean mayDropRules) throws IOException {
        Path folder = dataDir.resolve("version-2");
        refuseData(folder);
        ZooKeeperSnapshot writer = new ZooKeeperSnapshot();
        // Verifies the whole file before anything is written.
        SavedRules rules = new SavedRules();
        BackupDescription info = source.read(znode -> {
            writer.addAcl(znode.acl());
            rules.take(znode);
        });
        if (rules.protectAnything() && !mayDropRules) {
            throw ShellFailure.refused(
                    "ZooKeeper knows neither access rules nor tenants. It would give every client each znode that"
                            + " no ACL protects, and accept the passwords that ACLs name, also revoked ones. To accept that, add --without-rules");
        }
        OwnerOnlyFiles.createFolders(folder);
        writeLog(folder.resolve("log." + Long.toHexString(info.zxid() + 1)));
        Path snapshot = folder.resolve("snapshot." + Long.toHexString(info.zxid()));
        writer.write(
                OwnerOnlyFiles.create(snapshot),
                Map.of(),
                taker -> source.read(znode -> {
                    if (!znode.isEphemeral()) {
                        taker.take(znode);
                    }
                }));
        return snapshot;
    }

    private static void refuseData(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                if (files.findAny().isPresent()) {
                    throw ShellFailure.refused(folder + " contains data of a ZooKeeper server: choose another folder");
                }
            }
        }
    }

    /** Without transactions: only the header. */
    private static void writeLog(Path file) throws IOException {
        try (DataOutputStream out = new DataOutputStream(OwnerOnlyFiles.create(file))) {
            out.writeInt(LOG_MAGIC);
            out.writeInt(VERSION);
            out.writeLong(0);
        }
    }
}
