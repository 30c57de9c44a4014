package io.paddock.server.http.api;

import io.paddock.server.admin.Overview;
import io.paddock.server.client.ClientGate;
import io.paddock.server.client.LocalPort;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.read.ZnodePermissions;
import io.paddock.server.request.state.ChangeWaiters;
import io.paddock.server.request.subtree.Subtrees;
import io.paddock.server.storage.changes.ChangeFeed;
import java.util.concurrent.Semaphore;

/**
 * The parts of the server that requests use. They exist once it has started.
 *
 * @param longReplies admits a few reads with long replies at a time, because each may need tens of megabytes
 */
record Backend(
        ClientGate gate,
        LocalPort port,
        RequestThreads threads,
        Sessions sessions,
        ChangeFeed changes,
        WaitingCalls waitingCalls,
        ChangeWaiters waiters,
        Overview overview,
        ChildNames children,
        ZnodePermissions permissions,
        Subtrees subtrees,
        Semaphore longReplies) {

    /** Returns whether this server has a leader, or will probably have one in a moment. */
    boolean isServing() {
        return gate.isServing() || gate.servesSoon();
    }
}
