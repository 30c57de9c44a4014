package io.paddock.server.request.write;

import io.paddock.command.EntryCodec;
import java.util.List;

/** Gives log entries their time. */
@FunctionalInterface
public interface EntryClock {
    /** Returns the time for the next entry, in ms since 1970. */
    long nowMs();

    /** Returns an entry with these encoded batches and the present time. Only for the leader. */
    default byte[] stamp(List<byte[]> batches) {
        return EntryCodec.encodeEntry(nowMs(), batches);
    }
}
