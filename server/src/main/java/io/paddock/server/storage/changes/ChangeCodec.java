package io.paddock.server.storage.changes;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.command.ByteReader;
import io.paddock.command.ByteWriter;
import io.paddock.command.CorruptEntryException;
import io.paddock.server.storage.changes.TreeChange.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Encodes changes for the disk, in the numbers and texts of log entries. {@code docs/internals/formats.md} has the format. */
final class ChangeCodec {

    private static final Kind[] KINDS = Kind.values();
    private static final int ACL_ENTRY_BYTES_MIN = 3;

    private ChangeCodec() {}

    static void write(TreeChange change, ByteWriter out) {
        out.writeByte(change.kind().number());
        out.writeUnsigned(change.at().zxid());
        out.writeUnsigned(change.at().step() == Cursor.END ? 0 : change.at().step());
        out.writeSigned(change.timeMs());
        out.writeText(change.path());
        // An ACL that allows everybody everything is stored as none, which allows the same.
        List<AclEntry> acl =
                change.readers().isOpen() ? List.of() : change.readers().entries();
        out.writeUnsigned(acl.size());
        for (AclEntry entry : acl) {
            out.writeUnsigned(entry.permissions());
            out.writeText(entry.scheme());
            out.writeText(entry.id());
        }
        out.writeSigned(change.version());
        out.writeSigned(change.owner());
        out.writeData(change.data());
    }

    /** Passes all encoded changes to {@code taker}. */
    static void read(byte[] changes, Consumer<TreeChange> taker) {
        read(changes, path -> true, taker);
    }

    /**
     * Passes the encoded changes of some znodes to {@code taker}, and skips the others quickly.
     *
     * @param isWanted decides by the path, just before the change would be passed on
     * @throws CorruptEntryException if the bytes are invalid
     */
    static void read(byte[] changes, Predicate<String> isWanted, Consumer<TreeChange> taker) {
        ByteReader in = new ByteReader(changes, 0, changes.length);
        while (in.left() > 0) {
            read(in, isWanted, taker);
        }
    }

    private static void read(ByteReader in, Predicate<String> isWanted, Consumer<TreeChange> taker) {
        Kind kind = kind(in);
        long zxid = in.readUnsigned();
        int step = (int) in.readUnsigned();
        Cursor at = step == 0 ? Cursor.after(zxid) : new Cursor(zxid, step);
        long timeMs = in.readSigned();
        String path = in.readText();
        Acl readers = readAcl(in);
        int version = in.readInt();
        long owner = in.readSigned();
        if (isWanted.test(path)) {
            taker.accept(new TreeChange(kind, at, path, readers, timeMs, version, owner, in.readData()));
        } else {
            in.skipData();
        }
    }

    private static Kind kind(ByteReader in) {
        int number = in.readByte();
        for (Kind kind : KINDS) {
            if (kind.number() == number) {
                return kind;
            }
        }
        throw in.corrupt("unknown change kind " + number);
    }

    private static Acl readAcl(ByteReader in) {
        int count = in.readCount(ACL_ENTRY_BYTES_MIN);
        if (count == 0) {
            return Acl.OPEN;
        }
        List<AclEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(new AclEntry((int) in.readUnsigned(), in.readText(), in.readText()));
        }
        return new Acl(entries);
    }
}
