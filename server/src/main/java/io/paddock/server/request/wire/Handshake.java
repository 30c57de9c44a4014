package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.paddock.tree.Bytes;
import java.io.IOException;

/**
 * The first frame of a client.
 *
 * @param lastZxidSeen the last zxid that the client has seen
 * @param timeoutMs the session timeout that it requests
 * @param sessionId the session to resume, 0 for a new one
 * @param password the password of that session
 * @param mayReadOnly whether the client accepts a read-only server
 * @param hasReadOnly whether the frame had this field; clients older than 3.4 do not send it and must not receive it
 */
public record Handshake(
        long lastZxidSeen, int timeoutMs, long sessionId, Bytes password, boolean mayReadOnly, boolean hasReadOnly) {

    /**
     * Decodes a ConnectRequest (ZooKeeper 3.9.5), which has 44 or 45 bytes.
     *
     * @throws MalformedRequestException if it is invalid
     */
    public static Handshake read(ByteBuf frame) throws IOException {
        JuteReader in = new JuteReader(frame);
        in.readInt("protocolVersion");
        long lastZxidSeen = in.readLong("lastZxidSeen");
        int timeoutMs = in.readInt("timeOut");
        long sessionId = in.readLong("sessionId");
        byte[] password = in.readBuffer("passwd");
        boolean hasReadOnly = frame.isReadable();
        boolean mayReadOnly = hasReadOnly && in.readBool("readOnly");
        return new Handshake(
                lastZxidSeen,
                timeoutMs,
                sessionId,
                password == null ? Bytes.EMPTY : Bytes.of(password),
                mayReadOnly,
                hasReadOnly);
    }
}
