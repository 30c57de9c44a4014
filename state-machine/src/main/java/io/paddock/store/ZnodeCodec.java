package io.paddock.store;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.compact.SeededHash;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Encodes znodes and their data.
 *
 * <p>A znode: version, czxid, mzxid and pzxid minus czxid, ctime, mtime minus ctime, version, childCreates, ACL
 * version, owner, data length, number of children, data digest, location of the data, the data if it is here, number of
 * ACL entries plus one, entries. An ACL that allows everybody everything is encoded as 0. A separate record for data:
 * version, then the bytes.
 *
 * <p>Short data is in the record of its znode, which saves a record per znode when writing, sorting and compacting. In
 * version 1, all data had separate records, except for {@link Bytes#NULL}, and the location was not encoded.
 */
final class ZnodeCodec {

    /**
     * Longer data has a separate record, because a znode's record is written again whenever a child is created or
     * deleted.
     */
    static final int SHORT_BYTES_MAX = 256;

    private static final String WHAT = "znode record";

    private static final byte NULL_DATA = 0;
    private static final byte DATA_HERE = 1;
    private static final byte DATA_ELSEWHERE = 2;
    private static final byte FIRST_VERSION_WITH_DATA = 2;
    private static final int NUMBERS_BEFORE_DIGEST = 11;

    private static final int KNOWN_ACLS = 256;
    private static final int KNOWN_ACL_BYTES_MAX = 1024;

    /** Recently decoded ACLs, by the hash of their bytes. Usually many znodes share few ACLs. */
    private final AtomicReferenceArray<KnownAcl> known = new AtomicReferenceArray<>(KNOWN_ACLS);

    /** An ACL and its encoding. */
    private record KnownAcl(Bytes bytes, Acl acl) {
        boolean isOf(byte[] value, int from, int length) {
            return Arrays.equals(bytes.array(), 0, bytes.length(), value, from, from + length);
        }
    }

    /** Returns whether data of this length is in the record of its znode. */
    static boolean isShort(int dataLength) {
        return dataLength <= SHORT_BYTES_MAX;
    }

    /** Encodes a znode without its data. */
    static void encode(Znode znode, RecordWriter out) {
        encodeStat(znode, out);
        out.putByte(DATA_ELSEWHERE);
        encodeAcl(znode.acl(), out);
    }

    /** Encodes a znode with its data. */
    static void encode(Znode znode, Bytes data, RecordWriter out) {
        encodeStat(znode, out);
        if (data.isNull()) {
            out.putByte(NULL_DATA);
        } else {
            out.putByte(DATA_HERE);
            out.putSized(data.array());
        }
        encodeAcl(znode.acl(), out);
    }

    private static void encodeStat(Znode znode, RecordWriter out) {
        ZnodeStat stat = znode.stat();
        out.putByte(FormatVersion.CURRENT);
        out.putVariable(stat.czxid());
        out.putSigned(stat.mzxid() - stat.czxid());
        out.putSigned(stat.pzxid() - stat.czxid());
        out.putSigned(stat.ctimeMs());
        out.putSigned(stat.mtimeMs() - stat.ctimeMs());
        out.putSigned(stat.version());
        out.putSigned(stat.childCreates());
        out.putSigned(stat.aversion());
        out.putVariable(stat.owner());
        out.putVariable(stat.dataLength());
        out.putVariable(stat.numChildren());
        out.putFixed(znode.dataDigest());
    }

    private static void encodeAcl(Acl acl, RecordWriter out) {
        if (acl.equalsOpen()) {
            out.putByte(0);
            return;
        }
        out.putVariable(acl.entries().size() + 1L);
        for (AclEntry entry : acl.entries()) {
            out.putSigned(entry.permissions());
            out.putText(entry.scheme());
            out.putText(entry.id());
        }
    }

    Znode decode(byte[] value) {
        return decode(value, 0, value.length);
    }

    /** Decodes a znode from {@code length} bytes that start at {@code offset}. */
    Znode decode(byte[] value, int offset, int length) {
        RecordReader in = new RecordReader(value, offset, length, WHAT);
        long czxid = in.readVariable();
        long mzxid = czxid + in.readSigned();
        long pzxid = czxid + in.readSigned();
        long ctimeMs = in.readSigned();
        long mtimeMs = ctimeMs + in.readSigned();
        int version = in.readInt();
        int childCreates = in.readInt();
        int aversion = in.readInt();
        long owner = in.readVariable();
        int dataLength = (int) in.readVariable();
        int numChildren = (int) in.readVariable();
        long dataDigest = in.readFixed();
        skipData(in);
        Acl acl = acl(value, in);
        return new Znode(
                new ZnodeStat(
                        czxid,
                        mzxid,
                        pzxid,
                        ctimeMs,
                        mtimeMs,
                        version,
                        childCreates,
                        aversion,
                        owner,
                        dataLength,
                        numChildren),
                acl,
                dataDigest);
    }

    private static void skipData(RecordReader in) {
        if (in.version() >= FIRST_VERSION_WITH_DATA && in.readByte() == DATA_HERE) {
            in.skipSized();
        }
    }

    /** Decodes a znode, with its data if that is in the same record. */
    CachedZnode decodeAll(byte[] value) {
        return CachedZnode.of(decode(value), dataIn(value));
    }

    /** Returns whether a znode has children, without decoding the rest of it. */
    static boolean hasChildren(byte[] value) {
        RecordReader in = new RecordReader(value, WHAT);
        for (int i = 1; i < NUMBERS_BEFORE_DIGEST; i++) {
            in.readVariable();
        }
        return in.readVariable() > 0;
    }

    private static Bytes dataIn(byte[] value) {
        RecordReader in = new RecordReader(value, WHAT);
        if (in.version() < FIRST_VERSION_WITH_DATA) {
            return CachedZnode.NO_DATA;
        }
        for (int i = 0; i < NUMBERS_BEFORE_DIGEST; i++) {
            in.readVariable();
        }
        in.readFixed();
        byte place = in.readByte();
        return switch (place) {
            case NULL_DATA -> Bytes.NULL;
            case DATA_HERE -> Bytes.of(in.readSized());
            case DATA_ELSEWHERE -> CachedZnode.NO_DATA;
            default ->
                throw new StoreException("the " + WHAT + " is damaged: unknown location " + place + " of its data");
        };
    }

    /** Decodes the ACL, which is the rest of the record. */
    private Acl acl(byte[] value, RecordReader in) {
        int from = in.offset();
        int length = in.left();
        if (length > KNOWN_ACL_BYTES_MAX || length <= 1) {
            return decodeAcl(in);
        }
        int place = (int) SeededHash.of(value, from, length) & (KNOWN_ACLS - 1);
        KnownAcl found = known.get(place);
        if (found != null && found.isOf(value, from, length)) {
            return found.acl();
        }
        Acl acl = decodeAcl(in);
        known.set(place, new KnownAcl(Bytes.of(Arrays.copyOfRange(value, from, from + length)), acl));
        return acl;
    }

    private static Acl decodeAcl(RecordReader in) {
        long count = in.readVariable() - 1;
        if (count < 0) {
            in.end();
            return Acl.OPEN;
        }
        List<AclEntry> entries = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            entries.add(new AclEntry(in.readInt(), in.readText(), in.readText()));
        }
        in.end();
        return entries.isEmpty() ? Acl.NONE : new Acl(entries);
    }

    static byte[] encodeData(Bytes data) {
        byte[] value = new byte[1 + data.length()];
        value[0] = FormatVersion.CURRENT;
        System.arraycopy(data.array(), 0, value, 1, data.length());
        return value;
    }

    static Bytes decodeData(byte[] value) {
        return Bytes.of(new RecordReader(value, "znode data record").readRest());
    }
}
