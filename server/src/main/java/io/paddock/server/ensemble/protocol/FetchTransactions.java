package io.paddock.server.ensemble.protocol;

import io.paddock.command.ByteReader;
import io.paddock.command.ByteWriter;
import io.paddock.server.storage.zookeeper.LoggedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks for the transactions after a zxid in the log of a server's ZooKeeper. */
public record FetchTransactions(long afterZxid) implements MigrationQuestion<List<LoggedTransaction>> {

    static FetchTransactions parse(String subject) {
        return new FetchTransactions(Long.parseLong(subject));
    }

    @Override
    public Topic topic() {
        return Topic.TRANSACTIONS;
    }

    @Override
    public String subject() {
        return String.valueOf(afterZxid);
    }

    @Override
    public Optional<List<LoggedTransaction>> answerWith(Handler handler) {
        return handler.transactions(afterZxid);
    }

    @Override
    public byte[] encodeReply(List<LoggedTransaction> reply) {
        ByteWriter out = new ByteWriter(1 << 16);
        out.writeUnsigned(reply.size());
        reply.forEach(transaction -> out.writeData(transaction.bytes()));
        return out.toBytes();
    }

    @Override
    public List<LoggedTransaction> decodeReply(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        List<LoggedTransaction> transactions = new ArrayList<>();
        for (int left = in.readCount(1); left > 0; left--) {
            transactions.add(new LoggedTransaction(in.readData()));
        }
        return transactions;
    }
}
