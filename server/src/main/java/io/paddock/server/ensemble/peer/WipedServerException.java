package io.paddock.server.ensemble.peer;

import java.io.IOException;

/** This server has lost data that it had acknowledged, and has no other voter to get it from. */
public final class WipedServerException extends IOException {

    private static final long serialVersionUID = 1;

    WipedServerException(int server, String evidence) {
        super("server " + server + " has lost its data: " + evidence
                + ". First check that dataDir and dataLogDir in zoo.cfg name the directories of its last start, and that their disks are mounted."
                + " If the data is gone, no other server can supply it: put the data back, or start the server once with"
                + " paddock.allowWipedServer=true (as JVM property or in zoo.cfg) and restore a backup.");
    }
}
