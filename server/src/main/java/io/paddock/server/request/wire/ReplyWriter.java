package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.tree.Bytes;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.WatcherEvent;

/** Encodes replies and events as frames for an {@link Outbox}. */
public final class ReplyWriter {

    /** The xid of watch events. */
    public static final int XID_EVENT = -1;

    /** The xid of pings and their replies. */
    public static final int XID_PING = -2;

    /** The xid of auth packets and their replies. */
    public static final int XID_AUTH = -4;

    private static final int SYNC_CONNECTED = 3;
    private static final int EVENT_BYTES = 32;

    private ReplyWriter() {}

    /** The contents of a reply after its header. */
    public interface Body {
        /** Encodes the contents. */
        void writeTo(BodyWriter out);
    }

    /** Returns a reply with a body. If there is an error, the reply ends after the header. */
    public static Outbox.Frame reply(long xid, long zxid, ErrorCode error, Body body) {
        return new Reply(xid, zxid, error, body);
    }

    /** A named class, because interpreted code calls into the JVM to create each capturing lambda. */
    private record Reply(long xid, long zxid, ErrorCode error, Body body) implements Outbox.Frame {
        @Override
        public void writeTo(BodyWriter out) {
            out.header(xid, zxid, error);
            if (error == ErrorCode.OK) {
                body.writeTo(out);
            }
        }
    }

    /** Returns a reply without a body. */
    public static Outbox.Frame reply(long xid, long zxid, ErrorCode error) {
        return reply(xid, zxid, error, body -> {});
    }

    /**
     * Returns the reply to a multiRead. Even after an error, the completed parts and the end mark follow (ZooKeeper
     * 3.9.5).
     */
    public static Outbox.Frame parts(long xid, long zxid, ErrorCode error, Body parts) {
        return out -> {
            out.header(xid, zxid, error);
            parts.writeTo(out);
            out.endOfParts();
        };
    }

    /** Returns the reply to a SASL step. Even after an error, the body follows (ZooKeeper 3.9.5). */
    public static Outbox.Frame saslToken(long xid, ErrorCode error, Bytes token) {
        return out -> {
            out.header(xid, 0, error);
            out.data(token);
        };
    }

    /**
     * Returns a watch event, which can be appended for any number of clients.
     *
     * @param zxid the zxid of the change, or -1 for an event that was missed before the client reconnected
     */
    public static Outbox.Frame event(Change.Kind kind, String path, long zxid) {
        ByteBuf bytes = Unpooled.buffer(EVENT_BYTES + path.length());
        bytes.writeInt(0);
        BodyWriter out = new BodyWriter(bytes, new LongParts(), false, KnownErrors.ZOOKEEPER);
        out.header(XID_EVENT, zxid, ErrorCode.OK);
        out.record(new WatcherEvent(kind.eventType(), SYNC_CONNECTED, path));
        bytes.setInt(0, bytes.writerIndex() - Integer.BYTES);
        return new Outbox.Made(ByteBufUtil.getBytes(bytes));
    }

    /**
     * Returns the reply to a handshake.
     *
     * @param withReadOnly whether the request had the read-only field; only then the reply has it too (ZOOKEEPER-4814)
     */
    public static Outbox.Frame connected(
            int timeoutMs, long sessionId, Bytes password, boolean withReadOnly, boolean isReadOnly) {
        return out -> {
            int version = out.hasLongXids() ? Handshake.LONG_XIDS_VERSION : 0;
            out.record(new ConnectResponse(version, timeoutMs, sessionId, password.array(), isReadOnly));
            if (!withReadOnly) {
                // The read-only flag is the last byte of the record.
                out.dropLast();
            }
        };
    }
}
