package io.paddock.server.http.api;

import io.paddock.server.admin.status.Overview;
import io.paddock.server.client.ClientGate;
import io.paddock.server.client.LocalPort;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.read.ZnodePermissions;
import io.paddock.server.storage.changes.ChangeFeed;

/** The parts of the server that requests use. They exist once it has started. */
record Backend(
        ClientGate gate,
        LocalPort port,
        Sessions sessions,
        ChangeFeed changes,
        Overview overview,
        ChildNames children,
        ZnodePermissions permissions) {}
