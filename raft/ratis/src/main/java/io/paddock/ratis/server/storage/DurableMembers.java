package io.paddock.ratis.server.storage;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.util.AtomicFileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/**
 * Stores the committed members. The log that has them may be purged next, so a failure stops Raft. Ratis only logs it, and the next start would
 * use older members.
 */
final class DurableMembers {
    private DurableMembers() {}

    static void writeRaftConfiguration(RaftStorageImpl storage, LogEntryProto members) {
        try (OutputStream out =
                new AtomicFileOutputStream(storage.getStorageDir().getMetaConfFile())) {
            members.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException("could not write the membership file", e);
        }
    }
}
