package io.paddock.server.ensemble.reconfig;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.request.pipeline.EnsembleChanger;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the reconfigs of this server's clients: determines the new members and asks the leader to change them, even if
 * the leader changes meanwhile.
 *
 * <p>{@link #change} is thread-safe; a single thread of the executor does the work.
 */
public final class Reconfigurations implements EnsembleChanger {

    private static final Logger LOG = LoggerFactory.getLogger(Reconfigurations.class);
    private static final long WAIT_TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final int self;
    private final boolean standaloneEnabled;
    private final ConfigNode config;
    private final PeerChannel peers;
    private final ExecutorService worker;
    private final RaftNode raft;
    private final ReconfigCoordinator members;

    /**
     * @param self this server's id
     *
     * @param standaloneEnabled the setting
     * @param members changes the members if this server is the leader
     * @param worker has one thread
     */
    public Reconfigurations(
            int self,
            boolean standaloneEnabled,
            ConfigNode config,
            PeerChannel peers,
            RaftNode raft,
            ReconfigCoordinator members,
            ExecutorService worker) {
        this.self = self;
        this.standaloneEnabled = standaloneEnabled;
        this.config = config;
        this.peers = peers;
        this.raft = raft;
        this.members = members;
        this.worker = worker;
    }

    @Override
    public void change(Call.Reconfig wanted, List<Identity> identities, Consumer<Optional<Command>> then) {
        worker.execute(() -> then.accept(run(wanted, identities)));
    }

    private Optional<Command> run(Call.Reconfig wanted, List<Identity> identities) {
        ConfigNode.Content content = awaitMembers();
        if (lacksMembers(content)) {
            return Optional.empty();
        }
        long version = content.ensemble().version();
        if (wanted.configId() != -1 && wanted.configId() != version) {
            return refused(ErrorCode.BAD_VERSION);
        }
        ReconfigPlan plan = ReconfigPlan.of(content.ensemble().members(), wanted, standaloneEnabled);
        if (plan.error() != ErrorCode.OK) {
            return refused(plan.error());
        }
        Optional<String> obstacle = new ClientPortChange(content.ensemble().members(), plan.members()).obstacle();
        if (obstacle.isPresent()) {
            LOG.warn("cannot change the client ports: {}", obstacle.get());
            return refused(ErrorCode.BAD_ARGUMENTS);
        }
        boolean mayChange = AccessCheck.allows(content.acl(), Permission.WRITE, identities);
        ChangeAnswer answer = askUntilFinal(new ChangeRequest(mayChange, version, plan.members()));
        return switch (answer) {
            case AGAIN -> Optional.empty();
            case DONE -> {
                String lines = new EnsembleText(plan.members(), 0).lines();
                yield Optional.of(new Command.SetEnsemble(Bytes.of(lines.getBytes(StandardCharsets.UTF_8))));
            }
            case BUSY, OUTDATED, NO_QUORUM, NO_RIGHT, WRONG ->
                refused(ReconfigCoordinator.error(answer, wanted.configId() != -1));
        };
    }

    /** A new ensemble serves a moment before its leader has written the members. */
    private ConfigNode.Content awaitMembers() {
        long begin = System.nanoTime();
        ConfigNode.Content content = config.read();
        while (lacksMembers(content) && mayWait(begin)) {
            LockSupport.parkNanos(PAUSE_NANOS);
            content = config.read();
        }
        return content;
    }

    private boolean lacksMembers(ConfigNode.Content content) {
        return content.ensemble().members().isEmpty() && raft.members().size() > 1;
    }

    private static boolean mayWait(long beginNanos) {
        return System.nanoTime() - beginNanos < WAIT_TIMEOUT_NANOS
                && !Thread.currentThread().isInterrupted();
    }

    private static Optional<Command> refused(ErrorCode error) {
        return Optional.of(new Command.Refused(error));
    }

    private ChangeAnswer askUntilFinal(ChangeRequest request) {
        ChangeAnswer answer = ask(request);
        long begin = System.nanoTime();
        while (answer == ChangeAnswer.AGAIN && mayWait(begin)) {
            LockSupport.parkNanos(PAUSE_NANOS);
            answer = ask(request);
        }
        return answer;
    }

    private ChangeAnswer ask(ChangeRequest request) {
        OptionalInt leader = raft.leader();
        if (leader.isEmpty()) {
            return ChangeAnswer.AGAIN;
        }
        if (leader.getAsInt() == self) {
            return members.change(request);
        }
        try {
            // A new server may take long to catch up. The connection ends if the leader stops answering pings.
            return peers.requestChange(leader.getAsInt(), request)
                    .toCompletableFuture()
                    .get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ChangeAnswer.AGAIN;
        } catch (ExecutionException failed) {
            LOG.info("server {} did not answer a membership change", leader.getAsInt(), failed);
            return ChangeAnswer.AGAIN;
        }
    }
}
