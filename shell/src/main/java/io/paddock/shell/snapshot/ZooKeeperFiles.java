package io.paddock.shell.snapshot;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.backupfile.SavedZnode;
import io.paddock.shell.file.OwnerOnlyFiles;
import io.paddock.shell.outcome.ShellFailure;
import java.io.BufferedOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import java.util.zip.CheckedOutputStream;
import org.apache.zookeeper.ZooDefs;

/** Writes a snapshot as the files of a ZooKeeper server, which starts from them. Leaves out ephemerals, because their sessions are over. */
public final class ZooKeeperFiles {
    private static final int SNAPSHOT_MAGIC = 0x5a4b534e;
    private static final int LOG_MAGIC = 0x5a4b4c47;
    private static final int VERSION = 2;
    /** ZooKeeper's number of the ACL that allows everybody everything. */
    private static final long OPEN_ACL = -1;
    /** Marks the end of the znodes and of the checksum. */
    private static final String END = "/";

    private static final String CONFIG = "/zookeeper/config";

    private ZooKeeperFiles() {}

    /**
     * Writes the files.
     *
     * @param dataDir the {@code dataDir} of the server, which must not contain data of a ZooKeeper
     * @return the snapshot for ZooKeeper
     * @throws ShellFailure if there is data already, or {@code source} is damaged
     */
    public static Path write(BackupInput source, Path dataDir) throws IOException {
        Path folder = dataDir.resolve("version-2");
        refuseData(folder);
        Map<List<SavedAclEntry>, Long> acls = new LinkedHashMap<>();
        acls.put(List.of(new SavedAclEntry(ZooDefs.Perms.ALL, "world", "anyone")), OPEN_ACL);
        // Verifies the whole file before anything is written.
        BackupDescription info = source.read(znode -> acls.computeIfAbsent(znode.acl(), any -> (long) acls.size()));
        OwnerOnlyFiles.createFolders(folder);
        writeLog(folder.resolve("log." + Long.toHexString(info.zxid() + 1)));
        Path snapshot = folder.resolve("snapshot." + Long.toHexString(info.zxid()));
        writeSnapshot(source, acls, snapshot);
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
            writeHeader(out, LOG_MAGIC);
        }
    }

    private static void writeHeader(DataOutput archive, int magic) throws IOException {
        archive.writeInt(magic);
        archive.writeInt(VERSION);
        archive.writeLong(magic == SNAPSHOT_MAGIC ? -1 : 0);
    }

    private static void writeSnapshot(BackupInput source, Map<List<SavedAclEntry>, Long> acls, Path file)
            throws IOException {
        try (CheckedOutputStream out =
                new CheckedOutputStream(new BufferedOutputStream(OwnerOnlyFiles.create(file)), new Adler32())) {
            DataOutput archive = new DataOutputStream(out);
            writeHeader(archive, SNAPSHOT_MAGIC);
            archive.writeInt(0);
            archive.writeInt(acls.size() - 1);
            for (Map.Entry<List<SavedAclEntry>, Long> acl : acls.entrySet()) {
                if (acl.getValue() != OPEN_ACL) {
                    archive.writeLong(acl.getValue());
                    BackupWriter.encodeAcl(acl.getKey(), archive);
                }
            }
            source.read(znode -> writeZnode(archive, znode, acls));
            BackupWriter.encodeText(END, archive);
            archive.writeLong(out.getChecksum().getValue());
            BackupWriter.encodeText(END, archive);
        }
    }

    private static void writeZnode(DataOutput archive, SavedZnode znode, Map<List<SavedAclEntry>, Long> acls)
            throws IOException {
        if (znode.isEphemeral()) {
            return;
        }
        // ZooKeeper's root has an empty path.
        BackupWriter.encodeText(znode.path().equals("/") ? "" : znode.path(), archive);
        // The other ensemble has its own configuration.
        BackupWriter.encodeData(znode.path().equals(CONFIG) ? new byte[0] : znode.data(), archive);
        archive.writeLong(acls.get(znode.acl()));
        znode.stat().write(archive);
    }
}
