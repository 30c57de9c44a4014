package io.paddock.ratis.server.storage;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import io.paddock.ratis.util.AtomicFileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Stores the committed members with a checksum. Unlike in Ratis, the file never returns to an earlier entry while the
 * log is replayed, so it is as new as every checkpoint.
 */
final class DurableMembers {
    private DurableMembers() {}

    static void writeRaftConfiguration(RaftStorageImpl storage, LogEntryProto members) throws IOException {
        if (members.getIndex()
                >= storedIndex(storage.getStorageDir().getMetaConfFile().toPath())) {
            write(storage, members);
        }
    }

    private static long storedIndex(Path file) throws IOException {
        try {
            return MembersFile.decode(Files.readAllBytes(file))
                    .map(LogEntryProto::getIndex)
                    .orElse(-1L);
        } catch (NoSuchFileException absent) {
            return -1;
        }
    }

    private static void write(RaftStorageImpl storage, LogEntryProto members) throws IOException {
        try (OutputStream out =
                new AtomicFileOutputStream(storage.getStorageDir().getMetaConfFile())) {
            out.write(MembersFile.encode(members));
        }
        FlushMark.MEMBERS.raise(storage.getStorageDir().getCurrentDir().toPath(), members.getIndex());
    }
}
