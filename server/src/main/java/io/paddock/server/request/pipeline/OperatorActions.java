package io.paddock.server.request.pipeline;

import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Runs the requests on reserved paths, most of which only operators may send. */
public interface OperatorActions {

    /** How a request continues after it has run. */
    sealed interface Next {}

    /**
     * The reply.
     *
     * @param data what a reading returns, otherwise {@link Bytes#NULL}
     */
    record Answer(ErrorCode error, Bytes data) implements Next {

        /** Returns a reply without data. */
        public static Answer of(ErrorCode error) {
            return new Answer(error, Bytes.NULL);
        }

        /** Returns a successful reply with a text. */
        public static Answer of(String text) {
            return new Answer(ErrorCode.OK, Bytes.of(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** A write that goes through the log with these identities. Its outcome is the reply. */
    record Write(Command command, List<Identity> identities) implements Next {}

    /**
     * Starts a request whose turn has come among the requests of its session. Does not block.
     *
     * @param then called once, by another thread
     */
    void run(Call.Operate wanted, long session, List<Identity> identities, Consumer<Next> then);
}
