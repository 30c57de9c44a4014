package io.paddock.server.admin.disk;

import io.paddock.command.Command;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;

/** Sends empty writes, because a new checkpoint or segment needs a new log position. Owned by one thread. */
final class LogMarks {

    private final WriteBatcher batcher;
    private final Owner self;
    private volatile boolean isPending;

    LogMarks(WriteBatcher batcher, Owner self) {
        this.batcher = batcher;
        this.self = self;
    }

    /** Sends a write. The previous one must not be pending. */
    void send() {
        isPending = true;
        batcher.add(ServerRequester.write(self, new Command.Sync(), outcome -> isPending = false));
        batcher.move();
    }

    boolean isPending() {
        return isPending;
    }
}
