package io.paddock.backupfile;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes well-formed backups of any tree, also of one that no server has. Begins with the tree of a new ensemble. */
public final class ForgedBackup {

    /** The owner of an ephemeral. */
    public static final long SESSION = 0x0100_0000_0000_0001L;

    private static final List<SavedAclEntry> OPEN = List.of(new SavedAclEntry(31, "world", "anyone"));

    private final SortedMap<String, SavedZnode> znodes = new TreeMap<>();
    private long zxid = 0x1_0000_0007L;

    public ForgedBackup() {
        List.of("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota").forEach(this::with);
    }

    public ForgedBackup with(String path) {
        return with(path, 0, 0);
    }

    public ForgedBackup with(String path, int dataLength, long owner) {
        return with(path, dataLength, owner, OPEN);
    }

    private ForgedBackup with(String path, int dataLength, long owner, List<SavedAclEntry> acl) {
        SavedStat stat = new SavedStat(1, 2, 3, 4, 5, 6, 7, owner, 1);
        znodes.put(key(path), new SavedZnode(path, new byte[dataLength], stat, acl));
        return this;
    }

    public ForgedBackup withText(String path, String text) {
        SavedStat stat = new SavedStat(1, 2, 3, 4, 5, 6, 7, 0, 1);
        znodes.put(key(path), new SavedZnode(path, text.getBytes(StandardCharsets.UTF_8), stat, OPEN));
        return this;
    }

    public ForgedBackup withAcl(String path, String saslName) {
        return with(path, 0, 0, List.of(new SavedAclEntry(31, "sasl", saslName)));
    }

    public ForgedBackup without(String path) {
        znodes.remove(key(path));
        return this;
    }

    public ForgedBackup asOf(long lastZxid) {
        zxid = lastZxid;
        return this;
    }

    private static String key(String path) {
        int slash = path.lastIndexOf('/');
        return path.substring(0, slash) + '\0' + path.substring(slash + 1);
    }

    public byte[] bytes() throws IOException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        for (SavedZnode znode : znodes.values()) {
            BackupWriter.encode(znode, new DataOutputStream(part));
        }
        return file("zxid=" + zxid + "\nznodes=" + znodes.size() + "\n", part.toByteArray());
    }

    static byte[] file(String description, byte[] part) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(file, description);
        writer.add(part);
        writer.finish();
        return file.toByteArray();
    }
}
