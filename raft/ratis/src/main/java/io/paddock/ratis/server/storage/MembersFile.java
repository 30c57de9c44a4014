package io.paddock.ratis.server.storage;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import io.paddock.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The contents of {@code raft-meta.conf}: a log entry after its checksum. That is the field 1001 of the protocol buffer,
 * which Ratis and earlier releases skip. It is first, so that no cut removes it.
 */
public final class MembersFile {
    private static final short TAG = (short) 0xcd3e;
    private static final int HEAD_BYTES = Short.BYTES + Integer.BYTES;

    /** A file of an earlier release begins with the term, the index or the membership. */
    private static final Set<Integer> FIRST_TAGS = Set.of(0x08, 0x10, 0x22);

    private MembersFile() {}

    /** Returns the file for an entry with a membership. */
    public static byte[] encode(LogEntryProto members) {
        byte[] entry = plain(members).toByteArray();
        return ByteBuffer.allocate(HEAD_BYTES + entry.length)
                .putShort(TAG)
                .putInt(checksum(entry, 0))
                .put(entry)
                .array();
    }

    /** Returns the entry, or nothing if the file is corrupt. */
    public static Optional<LogEntryProto> decode(byte[] file) {
        if (file.length < HEAD_BYTES || !(FIRST_TAGS.contains((int) file[0]) || hasChecksum(file))) {
            return Optional.empty();
        }
        try {
            return Optional.of(plain(LogEntryProto.parseFrom(file))).filter(LogEntryProto::hasConfigurationEntry);
        } catch (InvalidProtocolBufferException corrupt) {
            return Optional.empty();
        }
    }

    private static boolean hasChecksum(byte[] file) {
        ByteBuffer head = ByteBuffer.wrap(file);
        return head.getShort() == TAG && head.getInt() == checksum(file, HEAD_BYTES);
    }

    private static LogEntryProto plain(LogEntryProto members) {
        return members.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
    }

    private static int checksum(byte[] bytes, int from) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, from, bytes.length - from);
        return (int) checksum.getValue();
    }
}
