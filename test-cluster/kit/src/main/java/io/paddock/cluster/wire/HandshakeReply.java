package io.paddock.cluster.wire;

import java.util.Optional;

/**
 * A server's answer to a {@link Handshake}.
 *
 * @param protocolVersion always 0 in current servers
 * @param timeoutMs the session time-out that the server grants, or 0 if it refuses the session
 * @param sessionId the session, or 0 if it was refused
 * @param password the password that resumes the session
 * @param readOnly whether the server is read-only; empty if the client did not send its own flag
 */
public record HandshakeReply(
        int protocolVersion, int timeoutMs, long sessionId, Bytes password, Optional<Boolean> readOnly) {
    /** Returns whether the server accepted the session. */
    public boolean isAccepted() {
        return timeoutMs > 0;
    }

    /** Parses the body of the frame. */
    public static HandshakeReply of(Bytes frame) {
        WireReader reader = new WireReader(frame);
        int protocolVersion = reader.int32();
        int timeoutMs = reader.int32();
        long sessionId = reader.int64();
        Bytes password = reader.buffer().orElse(Bytes.EMPTY);
        Optional<Boolean> readOnly = reader.remaining() > 0 ? Optional.of(reader.bool()) : Optional.empty();
        if (reader.remaining() > 0) {
            throw new MalformedRecordException(
                    "expected the end of a handshake reply but " + reader.remaining() + " bytes follow");
        }
        return new HandshakeReply(protocolVersion, timeoutMs, sessionId, password, readOnly);
    }
}
