package io.paddock.server.takeover;

import io.paddock.command.ByteReader;
import io.paddock.command.ByteWriter;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.LoggedTransaction;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The questions between servers during a takeover, see docs/formats.md. A server that has switched answers them too. */
public final class TakeoverMessages {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverMessages.class);

    private static final String STANCE = "TAKEOVER ";
    private static final String TAIL = "TAKEOVER_LOG ";
    private static final int QUESTION_BYTES_MAX = 2_000;
    /** A server that is further behind copies the whole state. */
    private static final long TAIL_BYTES_MAX = 16 << 20;

    private static final int SPARE_HEAP_SHARE = 16;
    private static final byte[] NO_ANSWER = {};

    private TakeoverMessages() {}

    /** Returns the answers of a server that runs Raft, or nothing for other questions. May wait for the disk. */
    public static Optional<byte[]> answerAfterSwitch(DataDirectory data, byte[] question) {
        if (!textOf(question).startsWith(STANCE) && !textOf(question).startsWith(TAIL)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TakeoverFiles(data)
                    .decision()
                    .map(own -> answer(own, ZooKeeperFolders.of(data), question))
                    .orElse(NO_ANSWER));
        } catch (IOException failed) {
            LOG.info("cannot answer a server that switches from ZooKeeper: {}", failed.getMessage());
            return Optional.of(NO_ANSWER);
        }
    }

    static byte[] answer(Stance own, ZooKeeperFolders folders, byte[] question) {
        String text = textOf(question);
        if (text.startsWith(STANCE)) {
            return own.text().getBytes(StandardCharsets.US_ASCII);
        }
        try {
            long bytesMax = Math.min(TAIL_BYTES_MAX, Runtime.getRuntime().maxMemory() / SPARE_HEAP_SHARE);
            return text.startsWith(TAIL)
                    ? ZooKeeperCopy.transactionsAfter(folders, Long.parseLong(text.substring(TAIL.length())), bytesMax)
                            .map(TakeoverMessages::encodeTail)
                            .orElse(NO_ANSWER)
                    : NO_ANSWER;
        } catch (IOException | NumberFormatException failed) {
            LOG.info("cannot send ZooKeeper's last transactions: {}", failed.getMessage());
            return NO_ANSWER;
        }
    }

    private static String textOf(byte[] bytes) {
        return bytes.length > QUESTION_BYTES_MAX ? "" : new String(bytes, StandardCharsets.US_ASCII);
    }

    static byte[] askForStance(Stance own) {
        return (STANCE + own.text()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the stance of the server that asks, if the question has one. */
    static Optional<Stance> stanceInQuestion(byte[] question) {
        String text = textOf(question);
        return text.startsWith(STANCE) ? Stance.parse(text.substring(STANCE.length())) : Optional.empty();
    }

    static Optional<Stance> stanceInAnswer(byte[] answer) {
        return Stance.parse(textOf(answer));
    }

    static byte[] askForTail(long afterZxid) {
        return (TAIL + afterZxid).getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] encodeTail(List<LoggedTransaction> transactions) {
        ByteWriter out = new ByteWriter(1 << 16);
        out.writeUnsigned(transactions.size());
        transactions.forEach(transaction -> out.writeData(transaction.bytes()));
        return out.toBytes();
    }

    /** Returns nothing if the other server could not send the transactions. */
    static Optional<List<LoggedTransaction>> decodeTail(byte[] answer) {
        if (answer.length == 0) {
            return Optional.empty();
        }
        ByteReader in = new ByteReader(answer, 0, answer.length);
        List<LoggedTransaction> transactions = new ArrayList<>();
        for (int left = in.readCount(1); left > 0; left--) {
            transactions.add(new LoggedTransaction(in.readData()));
        }
        return Optional.of(transactions);
    }
}
