package io.paddock.server.ensemble.protocol;

import io.netty.handler.codec.CorruptedFrameException;

/**
 * The release of another server uses another version of these messages. The encoding of a refusal is the same in all
 * versions, so both servers can log the reason.
 */
public final class OtherVersionException extends CorruptedFrameException {

    /** The refused server recognises the reason by this text, so it must stay the same in all releases. */
    public static final String SUBJECT = " of the messages between servers";

    private static final long serialVersionUID = 1;

    /** @param version that of the connecting server */
    public OtherVersionException(int version) {
        super("the connecting server uses version " + version + SUBJECT + ", and the listening server version "
                + PeerCodec.VERSION + ". Install the same release on both");
    }
}
