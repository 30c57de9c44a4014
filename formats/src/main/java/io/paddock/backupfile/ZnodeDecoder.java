package io.paddock.backupfile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Decodes the znodes of a part from a stream. Checks each length before it reads that much. Not thread-safe. */
final class ZnodeDecoder {

    /** The length of null data. */
    static final int NULL = -1;

    private static final int SURROGATE_BYTES = 3;

    private final ChecksummedInput in;
    private final ReadingRules rules;
    private long leftInPart;
    /** The bytes that the limits still allow for the current field. */
    private long allowedBytes;
    /** For messages: the last path, and whether it is that of the current znode. */
    private String place = "/";

    private boolean hasPath;

    /** Neighbours usually have the same ACL. The encoding is empty if it is unknown. */
    private List<SavedAclEntry> lastAcl = List.of();

    private byte[] lastAclEncoding = {};

    ZnodeDecoder(ChecksummedInput in, ReadingRules rules) {
        this.in = in;
        this.rules = rules;
    }

    void beginPart(int length) throws IOException {
        if (length < 0 || length > rules.partBytesMax()) {
            throw InvalidBackupException.damaged("a part has the invalid length " + length);
        }
        leftInPart = length;
    }

    boolean hasNext() {
        return leftInPart > 0;
    }

    SavedZnode next() throws IOException {
        allowedBytes = rules.pathAndDataBytesMax();
        hasPath = false;
        String path = readText();
        if (!path.startsWith("/")) {
            throw InvalidBackupException.damaged("it contains a znode without a path");
        }
        place = path;
        hasPath = true;
        int length = readInt();
        byte[] data = length == NULL ? null : readBytes(length);
        take(SavedStat.BYTES);
        return new SavedZnode(path, data, SavedStat.read(in.require(SavedStat.BYTES)), readAcl());
    }

    private List<SavedAclEntry> readAcl() throws IOException {
        if (lastAclEncoding.length > 0 && in.skip(lastAclEncoding)) {
            take(lastAclEncoding.length);
        } else {
            long leftBefore = leftInPart;
            lastAcl = List.copyOf(decodeAcl());
            lastAclEncoding = in.last(leftBefore - leftInPart);
        }
        return lastAcl;
    }

    private List<SavedAclEntry> decodeAcl() throws IOException {
        allowedBytes = rules.aclBytesMax();
        int count = readInt();
        if (count > rules.aclEntriesMax()) {
            throw tooLarge();
        }
        List<SavedAclEntry> acl = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            acl.add(new SavedAclEntry(readInt(), readText(), readText()));
        }
        return acl;
    }

    private int readInt() throws IOException {
        take(Integer.BYTES);
        return in.readInt();
    }

    private byte[] readBytes(int length) throws IOException {
        take(length);
        allowedBytes -= length;
        if (allowedBytes < 0) {
            throw tooLarge();
        }
        return in.readBytes(length);
    }

    private void take(int bytes) throws IOException {
        if (bytes < 0 || bytes > leftInPart) {
            throw InvalidBackupException.damaged("a znode cannot be decoded");
        }
        leftInPart -= bytes;
    }

    private InvalidBackupException tooLarge() {
        return InvalidBackupException.impossible(
                hasPath ? place : "after " + place,
                "is larger than a jute.maxbuffer of " + rules.requestBytesMax() + " bytes allows");
    }

    private String readText() throws IOException {
        byte[] bytes = readBytes(readInt());
        String text = new String(bytes, StandardCharsets.UTF_8);
        return rules.joinsSurrogates() && text.indexOf('\ufffd') >= 0 ? withSurrogates(bytes) : text;
    }

    private static String withSurrogates(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        int from = 0;
        int at = 0;
        while (at + 2 * SURROGATE_BYTES <= bytes.length) {
            char high = charOfThreeBytes(bytes, at);
            char low = charOfThreeBytes(bytes, at + SURROGATE_BYTES);
            if (Character.isSurrogatePair(high, low)) {
                text.append(new String(bytes, from, at - from, StandardCharsets.UTF_8));
                text.append(high).append(low);
                at += 2 * SURROGATE_BYTES;
                from = at;
            } else {
                at++;
            }
        }
        return text + new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8);
    }

    /** Returns 0 if no sequence of three bytes begins there. */
    private static char charOfThreeBytes(byte[] bytes, int at) {
        boolean isSequence =
                (bytes[at] & 0xf0) == 0xe0 && (bytes[at + 1] & 0xc0) == 0x80 && (bytes[at + 2] & 0xc0) == 0x80;
        return isSequence
                ? (char) ((bytes[at] & 0x0f) << 12 | (bytes[at + 1] & 0x3f) << 6 | (bytes[at + 2] & 0x3f))
                : 0;
    }
}
