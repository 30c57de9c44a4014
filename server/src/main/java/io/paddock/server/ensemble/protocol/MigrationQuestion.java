package io.paddock.server.ensemble.protocol;

import io.paddock.server.storage.zookeeper.LoggedTransaction;
import java.util.List;
import java.util.Optional;

/** A question during a migration from ZooKeeper. A server answers it before and after its cutover. */
public sealed interface MigrationQuestion<R> extends Question<R> permits ExchangeAcceptorState, FetchTransactions {
    /** Returns the reply of this server, or nothing if it cannot answer. */
    Optional<R> answerWith(Handler handler);

    /** Answers each question. May wait for the disk. */
    interface Handler {
        /** Answers {@link ExchangeAcceptorState}. */
        Optional<String> exchange(String line);

        /** Answers {@link FetchTransactions}. */
        Optional<List<LoggedTransaction>> transactions(long afterZxid);
    }
}
