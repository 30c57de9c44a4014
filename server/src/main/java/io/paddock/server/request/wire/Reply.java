package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.paddock.acl.AclEntry;
import io.paddock.outcome.ErrorCode;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.MultiHeader;

/**
 * A reply as a client inside this process reads it: the header, and a body whose fields are read in their order. {@link
 * ReplyWriter} encodes replies. Not thread-safe.
 */
public final class Reply {

    private static final Map<Integer, ErrorCode> ERRORS =
            Arrays.stream(ErrorCode.values()).collect(Collectors.toMap(ErrorCode::code, Function.identity()));

    private final int xid;
    private final long zxid;
    private final ErrorCode error;
    private final int bytes;
    private final JuteReader body;

    private Reply(int xid, long zxid, ErrorCode error, int bytes, JuteReader body) {
        this.xid = xid;
        this.zxid = zxid;
        this.error = error;
        this.bytes = bytes;
        this.body = body;
    }

    /**
     * Decodes the header.
     *
     * @param frame everything after the length; not copied
     * @throws IOException if it is too short
     */
    public static Reply of(byte[] frame) throws IOException {
        JuteReader in = new JuteReader(Unpooled.wrappedBuffer(frame));
        return new Reply(in.readInt("xid"), in.readLong("zxid"), error(in.readInt("err")), frame.length, in);
    }

    private static ErrorCode error(int code) {
        return ERRORS.getOrDefault(code, ErrorCode.SYSTEM_ERROR);
    }

    /**
     * The reply to a handshake.
     *
     * @param sessionId 0 if the session to resume does not exist
     */
    public record Connected(int timeoutMs, long sessionId, Bytes password) {
        /** Decodes the reply. The frame begins after its length. */
        public static Connected read(ByteBuf frame) throws IOException {
            JuteReader in = new JuteReader(frame);
            in.readInt("protocolVersion");
            return new Connected(in.readInt("timeOut"), in.readLong("sessionId"), Bytes.of(in.readBuffer("passwd")));
        }
    }

    /** Returns the number of the request. */
    public int xid() {
        return xid;
    }

    /** Returns the zxid of a write, or the last one that a read could see. */
    public long zxid() {
        return zxid;
    }

    /** Returns the error. Without {@link ErrorCode#OK}, there is no body. */
    public ErrorCode error() {
        return error;
    }

    /** Returns the length of the reply. */
    public int bytes() {
        return bytes;
    }

    /** Reads a text. */
    public String text() throws IOException {
        return body.readString("text");
    }

    /** Reads data. */
    public Bytes data() throws IOException {
        byte[] data = body.readBuffer("data");
        return data == null ? Bytes.NULL : Bytes.of(data);
    }

    /** Reads a vector of texts. */
    public List<String> texts() throws IOException {
        int count = body.readInt("texts");
        List<String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            texts.add(text());
        }
        return texts;
    }

    /** Reads a stat. */
    public ClientStat stat() throws IOException {
        Stat stat = fill(new Stat());
        return new ClientStat(
                stat.getCzxid(),
                stat.getMzxid(),
                stat.getCtime(),
                stat.getMtime(),
                stat.getVersion(),
                stat.getCversion(),
                stat.getAversion(),
                stat.getEphemeralOwner(),
                stat.getDataLength(),
                stat.getNumChildren(),
                stat.getPzxid());
    }

    /** Reads an ACL. */
    public List<AclEntry> acl() throws IOException {
        int count = body.readInt("acl");
        List<AclEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ACL entry = fill(new ACL());
            entries.add(new AclEntry(
                    entry.getPerms(), entry.getId().getScheme(), entry.getId().getId()));
        }
        return entries;
    }

    /**
     * Reads the beginning of the next part of a multi. If the multi has failed, returns the error of this part, which is
     * {@link ErrorCode#OK} for the parts before the failure. Otherwise, returns nothing, and the fields of the part
     * follow.
     */
    public Optional<ErrorCode> partError() throws IOException {
        MultiHeader header = fill(new MultiHeader());
        return header.getType() < 0 ? Optional.of(error(body.readInt("err"))) : Optional.empty();
    }

    <R extends Record> R fill(R record) throws IOException {
        record.deserialize(body, "record");
        return record;
    }
}
