package io.paddock.server.migration;

import io.paddock.server.ensemble.protocol.MigrationQuestion;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.ensemble.protocol.Responder;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.LoggedTransaction;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the servers that migrate from ZooKeeper. Any thread; may wait for the disk. */
public final class MigrationAnswers implements Responder, MigrationQuestion.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationAnswers.class);

    /** A server that is further behind copies the whole state. */
    private static final long TAIL_BYTES_MAX = 16 << 20;

    private static final int SPARE_HEAP_SHARE = 16;

    private final DataDirectory data;
    private final Supplier<Optional<AcceptorState>> own;
    private final Consumer<AcceptorState> learner;

    /**
     * @param own returns the state of this server, if it has taken part in a migration
     * @param learner receives the state of a server that asks
     */
    MigrationAnswers(DataDirectory data, Supplier<Optional<AcceptorState>> own, Consumer<AcceptorState> learner) {
        this.data = data;
        this.own = own;
        this.learner = learner;
    }

    /** Returns the answers of a server that runs Raft. Its state is final, so it learns nothing from the others. */
    public static Responder afterCutover(DataDirectory data) {
        return new MigrationAnswers(data, () -> decisionIn(data), other -> {});
    }

    private static Optional<AcceptorState> decisionIn(DataDirectory data) {
        try {
            return new TakeoverFiles(data).decision();
        } catch (IOException failed) {
            LOG.info("cannot answer a server that switches from ZooKeeper: {}", failed.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public <R> Optional<R> answer(Question<R> question) {
        return question instanceof MigrationQuestion<R> known ? known.answerWith(this) : Optional.empty();
    }

    @Override
    public Optional<String> exchange(String line) {
        AcceptorState.parse(line).ifPresent(learner);
        return own.get().map(AcceptorState::text);
    }

    @Override
    public Optional<List<LoggedTransaction>> transactions(long afterZxid) {
        if (own.get().isEmpty()) {
            return Optional.empty();
        }
        try {
            ZooKeeperFolders folders = new StaleFiles(ZooKeeperFolders.of(data)).whereabouts();
            if (folders.files().isEmpty()) {
                return Optional.empty();
            }
            long bytesMax = Math.min(TAIL_BYTES_MAX, Runtime.getRuntime().maxMemory() / SPARE_HEAP_SHARE);
            return ZooKeeperCopy.transactionsAfter(folders, afterZxid, bytesMax);
        } catch (IOException failed) {
            LOG.info("cannot send ZooKeeper's last transactions: {}", failed.getMessage());
            return Optional.empty();
        }
    }
}
