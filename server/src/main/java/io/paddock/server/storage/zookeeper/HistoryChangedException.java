package io.paddock.server.storage.zookeeper;

import java.io.IOException;

/** ZooKeeper's files do not continue the transactions that were read, so the reader must begin again. */
public final class HistoryChangedException extends IOException {
    private static final long serialVersionUID = 1;

    HistoryChangedException(String reason) {
        super(reason);
    }
}
