package io.paddock.past;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Encodes the records of a result: a letter for the kind, the path, and the other fields, as in a backup. */
public final class PastCodec {
    private PastCodec() {}

    /** Appends a record. */
    public static void write(PastRecord record, DataOutputStream out) throws IOException {
        switch (record) {
            case PastRecord.Found found -> {
                out.write('z');
                BackupWriter.encode(found.znode(), out);
                out.writeInt(found.children());
            }
            case PastRecord.Sequence sequence -> {
                begin('s', record, out);
                out.writeInt(sequence.next());
            }
            case PastRecord.Changed change -> {
                begin('c', record, out);
                out.writeLong(change.timeMs());
                out.writeLong(change.zxid());
                BackupWriter.encodeText(change.operation(), out);
                out.writeLong(change.session());
                BackupWriter.encodeText(change.user(), out);
                BackupWriter.encodeText(change.address(), out);
            }
            default -> begin('p', record, out);
        }
    }

    private static void begin(char kind, PastRecord record, DataOutputStream out) throws IOException {
        out.write(kind);
        BackupWriter.encodeText(record.path(), out);
    }

    /** Decodes a whole result. */
    public static void read(byte[] result, Consumer<PastRecord> taker) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(result));
        for (int kind = in.read(); kind >= 0; kind = in.read()) {
            String path = text(in);
            taker.accept(
                    switch (kind) {
                        case 'z' -> new PastRecord.Found(znode(path, in), in.readInt());
                        case 's' -> new PastRecord.Sequence(path, in.readInt());
                        case 'c' ->
                            new PastRecord.Changed(
                                    path, in.readLong(), in.readLong(), text(in), in.readLong(), text(in), text(in));
                        case 'p' -> new PastRecord.Listed(path);
                        default -> throw new IOException("a record has the unknown kind " + kind);
                    });
        }
    }

    private static SavedZnode znode(String path, DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] data = length < 0 ? null : bytes(in, length);
        SavedStat stat = SavedStat.read(ByteBuffer.wrap(bytes(in, SavedStat.BYTES)));
        List<SavedAclEntry> acl = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            acl.add(new SavedAclEntry(in.readInt(), text(in), text(in)));
        }
        return new SavedZnode(path, data, stat, acl);
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(bytes(in, in.readInt()), UTF_8);
    }

    private static byte[] bytes(DataInputStream in, int length) throws IOException {
        if (length < 0 || length > in.available()) {
            throw new EOFException("a record is incomplete");
        }
        return in.readNBytes(length);
    }
}
