package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.compact.Texts;
import io.paddock.outcome.ErrorCode;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.WhoAmIResponse;

/** Writes the contents of a frame after its length. Not thread-safe. */
public final class BodyWriter {

    /** Data and lists of names with at least this many bytes are encoded only when they are sent. */
    public static final int LONG_BYTES = 32 << 10;
    /** Once a frame has {@link #LONG_BYTES} bytes, this is enough, because a frame may have thousands of such parts. */
    private static final int LONG_BYTES_IN_LONG_FRAME = 1 << 10;

    private static final int MULTI_ERROR = -1;
    private static final int STAT_BYTES = 68;

    private final ByteBuf buffer;
    private final LongParts longParts;
    private final JuteWriter out;
    private final int begin;
    private final boolean defersLongParts;
    private final boolean hasLongXids;
    private final KnownErrors errors;

    /** Writes everything to {@code buffer}. */
    BodyWriter(ByteBuf buffer) {
        this(buffer, new LongParts(), false, false, KnownErrors.ZOOKEEPER);
    }

    /** Writes everything except for long parts to {@code buffer}, and adds the long parts to {@code longParts}. */
    BodyWriter(ByteBuf buffer, LongParts longParts, boolean hasLongXids, KnownErrors errors) {
        this(buffer, longParts, true, hasLongXids, errors);
    }

    private BodyWriter(
            ByteBuf buffer, LongParts longParts, boolean defersLongParts, boolean hasLongXids, KnownErrors errors) {
        this.errors = errors;
        this.hasLongXids = hasLongXids;
        this.begin = buffer.writerIndex();
        this.defersLongParts = defersLongParts;
        this.buffer = buffer;
        this.longParts = longParts;
        this.out = new JuteWriter(buffer);
    }

    /** Returns whether the xids of the connection have 64 bits. */
    boolean hasLongXids() {
        return hasLongXids;
    }

    /** Writes an xid in the width of the connection. */
    void xid(long xid) {
        if (hasLongXids) {
            buffer.writeLong(xid);
        } else {
            buffer.writeInt((int) xid);
        }
    }

    /** Writes the header of a reply. */
    void header(long xid, long zxid, ErrorCode error) {
        xid(xid);
        buffer.writeLong(zxid);
        buffer.writeInt(errors.codeOf(error));
    }

    /** Writes the bytes that start at {@code from}, without their length. */
    void raw(byte[] bytes, int from) {
        buffer.writeBytes(bytes, from, bytes.length - from);
    }

    /** Removes the last byte. */
    void dropLast() {
        buffer.writerIndex(buffer.writerIndex() - 1);
    }

    /** Writes a stat as clients see it, which has 68 bytes. */
    public void stat(ZnodeStat stat) {
        record(new Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid()));
    }

    /** Writes a text. */
    public void text(String text) {
        out.writeString(text, "text");
    }

    /** Writes a number of four bytes. */
    public void number(int number) {
        buffer.writeInt(number);
    }

    /** Writes data, which may be null. */
    public void data(Bytes data) {
        if (isLong(data.length())) {
            buffer.writeInt(data.length());
            longParts.add(buffer, new LongPart.OfBytes(data.array()));
        } else {
            out.writeBuffer(data.isNull() ? null : data.array(), "data");
        }
    }

    private boolean isLong(long bytes) {
        boolean isInLongFrame = buffer.writerIndex() - begin >= LONG_BYTES;
        return defersLongParts && bytes >= (isInLongFrame ? LONG_BYTES_IN_LONG_FRAME : LONG_BYTES);
    }

    /** Writes a vector of texts. */
    public void texts(Collection<String> texts) {
        buffer.writeInt(texts.size());
        for (String text : texts) {
            out.writeString(text, "text");
        }
    }

    /** Writes a vector of texts that may change after this method returns. */
    public void texts(Texts texts) {
        buffer.writeInt(texts.size());
        if (isLong(bytesOf(texts))) {
            longParts.add(buffer, new LongPart.OfTexts(texts));
            return;
        }
        for (Texts.Cursor text = texts.cursor(); text.next(); ) {
            buffer.writeInt(text.length());
            buffer.writeBytes(text.array(), text.offset(), text.length());
        }
    }

    /** Returns the number of bytes in a vector of these texts. */
    public static long bytesOf(Texts texts) {
        return texts.utf8Bytes() + (long) texts.size() * Integer.BYTES;
    }

    /** Writes an ACL and the stat of its znode. */
    public void acl(List<AclEntry> entries, ZnodeStat stat) {
        record(new GetACLResponse(
                entries.stream()
                        .map(entry -> new ACL(entry.permissions(), new Id(entry.scheme(), entry.id())))
                        .toList(),
                new Stat()));
        buffer.writerIndex(buffer.writerIndex() - STAT_BYTES);
        stat(stat);
    }

    /** Writes the reply to whoAmI. */
    public void identities(List<Identity> identities) {
        record(new WhoAmIResponse(identities.stream()
                .map(identity -> new ClientInfo(identity.scheme(), identity.id()))
                .toList()));
    }

    /** Writes the header of a part in the reply to a multi. */
    public void part(int type, ErrorCode error) {
        record(new MultiHeader(type, false, errors.codeOf(error)));
    }

    /** Writes a failed part with its header. */
    public void failedPart(ErrorCode error) {
        part(MULTI_ERROR, error);
        number(errors.codeOf(error));
    }

    /** Writes the end of the reply to a multi. */
    public void endOfParts() {
        record(new MultiHeader(-1, true, -1));
    }

    void record(Record record) {
        try {
            record.serialize(out, "record");
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory cannot fail", impossible);
        }
    }
}
