package io.paddock.server.admin.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.config.OperatorSettings;
import io.paddock.server.process.LogRecorder;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.pipeline.OperatorActions.Next;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ReservedRequest;
import io.paddock.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class OperationsTest {

    private static final List<Identity> ANN =
            List.of(new Identity("ip", "10.0.0.7"), new Identity("digest", "ann:secretHash"));

    private static Operations running(Operations.Handler handler) {
        return running(handler, Runnable::run);
    }

    private static Operations running(Operations.Handler handler, Executor worker) {
        return new Operations(
                (identities, then) -> then.accept(Sender.of(identities, Sender.Rights.LISTED)),
                new OperatorSettings(List.of(), true, true),
                new Operations.Threads(worker, Runnable::run, Runnable::run),
                request -> handler,
                AuditLog.off());
    }

    @Test
    void anUnexpectedFailureEndsOnlyThisRequest() {
        Operations operations = running((wanted, sender) -> {
            throw new IllegalStateException("expected by a test");
        });
        List<Next> answers = new ArrayList<>();

        operations.run(new Call.Operate(ReservedRequest.HEALTH, ""), 1, ANN, answers::add);

        assertThat(answers).containsExactly(Answer.of(ErrorCode.SYSTEM_ERROR));
    }

    @Test
    void theLogNamesTheOperatorWithoutTheHashOfThePassword() {
        Operations operations = running((wanted, sender) -> Answer.of(ErrorCode.OK));

        try (LogRecorder log = LogRecorder.of(Operations.class)) {
            operations.run(new Call.Operate(ReservedRequest.MOVE_LEADER, "2\nforged"), 1, ANN, answer -> {});

            assertThat(log.texts()).containsExactly("operator 10.0.0.7,ann asked for leader 2 forged: accepted");
        }
    }

    @Test
    void theHealthIsAnsweredWhileAnotherRequestWaitsForTheDisk() {
        Operations operations = running((wanted, sender) -> Answer.of(ErrorCode.OK), neverRun -> {});
        List<Next> answers = new ArrayList<>();

        operations.run(new Call.Operate(ReservedRequest.HEALTH, ""), 1, ANN, answers::add);

        assertThat(answers).containsExactly(Answer.of(ErrorCode.OK));
    }

    /** As when the server takes over the store of the leader. The client would otherwise wait forever. */
    @Test
    void aClosedStoreCausesASystemError() {
        Operations operations = running((wanted, sender) -> {
            throw new StoreException("closed");
        });
        List<Next> answers = new ArrayList<>();

        operations.run(new Call.Operate(ReservedRequest.SNAPSHOT, "1/0"), 1, ANN, answers::add);

        assertThat(answers).containsExactly(Answer.of(ErrorCode.SYSTEM_ERROR));
    }
}
