package io.paddock.raft.ratis;

import io.paddock.ratis.protocol.Message;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A submitted entry that may enter the log only in one term. {@link RatisAdapter} rejects it in any other.
 *
 * @param server the server that it is submitted to
 */
public record EntryOfTerm(ByteString getContent, long term, DivisionInfo server) implements Message {

    /** Returns whether the server is in another term. */
    public boolean isOutdated() {
        return server.getCurrentTerm() != term;
    }
}
