package io.paddock.server.request.pipeline;

import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.server.request.wire.Call;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Changes the members of the ensemble on behalf of a client. */
public interface EnsembleChanger {

    /**
     * Starts a change whose turn has come among the requests of its session. Does not block.
     *
     * @param then called once, by another thread, with the write that completes the change: the new configuration, or a
     *     refusal. Empty if the outcome is unknown
     */
    void change(Call.Reconfig wanted, List<Identity> identities, Consumer<Optional<Command>> then);
}
