package io.paddock.server.http.api;

import io.paddock.server.admin.Overview;
import io.paddock.server.client.ServerGate;
import io.paddock.server.ensemble.replica.StateRestorer;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.state.PublishedState;
import java.util.function.Supplier;

/**
 * The parts of a started server that {@link OperatorCommands} use.
 *
 * @param restored returns the last restore that this process has applied
 */
public record CommandBackend(
        ServerGate gate,
        Overview overview,
        PublishedState state,
        Supplier<StateRestorer.Restored> restored,
        AuditLog audit) {}
