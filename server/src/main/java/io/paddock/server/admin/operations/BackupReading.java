package io.paddock.server.admin.operations;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.state.TreeGrants;
import io.paddock.server.request.state.TreeGrants.Grant;
import io.paddock.server.storage.backup.TreePart;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.store.StoreException;
import io.paddock.tree.Bytes;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets operators read the whole tree as of one moment, in parts. A reading without an argument freezes the tree and returns its description.
 * {@code ID/0}, {@code ID/1} and so on return the parts, until one is empty, which ends the reading. A client that has lost another part may read it again.
 * {@code ID/end} ends the reading early.
 *
 * <p>Operators that the configuration names have their own limit of frozen trees. Other operators can neither use it
 * up, nor read a tree that they did not freeze.
 *
 * <p>Not thread-safe.
 */
public final class BackupReading {

    private static final Logger LOG = LoggerFactory.getLogger(BackupReading.class);
    private static final Pattern PART = Pattern.compile("(\\d{1,18})/(\\d{1,9}|end)");
    private static final int OPEN_MAX = 4;
    private static final long ID_BOUND = 1_000_000_000_000_000_000L;
    /** A frozen tree keeps old records on disk, so one that nobody reads is closed. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<FrozenTree> freeze;
    private final TreeGrants grants;
    private final String release;
    private final LongSupplier nanoTime;
    private final Map<Long, Open> open = new TreeMap<>();

    /** A tree that is being read. */
    private static final class Open {
        private final FrozenTree tree;
        private final Sender reader;
        private long usedNanos;
        private int part = -1;
        /** The last znodes before the current part and in it. */
        private String before = "";

        private String last = "";

        private Open(FrozenTree tree, Sender reader) {
            this.tree = tree;
            this.reader = reader;
        }

        private boolean isOf(Sender sender) {
            return reader.isNamed()
                    ? sender.isNamed()
                    : sender.isNamed() || sender.identities().containsAll(reader.identities());
        }

        private boolean isPermitted() {
            return !(tree instanceof PermittedTree permitted) || permitted.isPermitted();
        }
    }

    /**
     * Creates a reading without open trees.
     *
     * @param freeze freezes the tree; may wait for the disk
     * @param release the version of this program, for the description
     */
    public BackupReading(Supplier<FrozenTree> freeze, TreeGrants grants, String release, LongSupplier nanoTime) {
        this.grants = grants;
        this.freeze = freeze;
        this.release = release;
        this.nanoTime = nanoTime;
    }

    /** Answers the request of an operator. */
    public Answer read(String argument, Sender sender) {
        closeIdle();
        if (argument.isEmpty()) {
            long taken = open.values().stream()
                    .filter(other -> other.reader.isNamed() == sender.isNamed())
                    .count();
            return taken < OPEN_MAX ? begin(sender) : Answer.of(ErrorCode.THROTTLED_OP);
        }
        Matcher part = PART.matcher(argument);
        Open reading = part.matches() ? open.get(Long.parseLong(part.group(1))) : null;
        if (reading == null) {
            return Answer.of(ErrorCode.NO_NODE);
        }
        if (!reading.isOf(sender)) {
            return Answer.of(ErrorCode.NO_AUTH);
        }
        if (part.group(2).equals("end")) {
            close(reading);
            return Answer.of("");
        }
        int number = Integer.parseInt(part.group(2));
        if (number != reading.part && number != reading.part + 1) {
            return Answer.of(ErrorCode.BAD_ARGUMENTS);
        }
        reading.usedNanos = nanoTime.getAsLong();
        Bytes records = readPart(reading, number);
        boolean isPermitted = reading.isPermitted();
        if (records.length() == 0 || !isPermitted) {
            close(reading);
        }
        return isPermitted ? new Answer(ErrorCode.OK, records) : Answer.of(ErrorCode.NO_AUTH);
    }

    private void close(Open reading) {
        reading.tree.close();
        open.values().remove(reading);
    }

    private Answer begin(Sender sender) {
        if (sender.isNamed()) {
            return begin(new Open(freeze.get(), sender));
        }
        // The tree needs a grant that stays open as long as it does. It continues the one that has admitted the client.
        Grant grant = grants.open(sender.identities());
        if (!sender.grant().orElseThrow().isCurrent()) {
            grant.close();
            return Answer.of(ErrorCode.NO_AUTH);
        }
        try {
            return begin(new Open(new PermittedTree(freeze.get(), sender.identities(), grant), sender));
        } catch (StoreException failed) {
            grant.close();
            throw failed;
        }
    }

    private Answer begin(Open reading) {
        reading.usedNanos = nanoTime.getAsLong();
        // Random, so that a client whose connection moves to another server does not read on in somebody else's
        // snapshot.
        long id = new SecureRandom().nextLong(ID_BOUND);
        open.put(id, reading);
        Position position = reading.tree.position();
        LOG.info("an operator is saving a backup as of zxid 0x{}", Long.toHexString(position.zxid()));
        return Answer.of("id=" + id + "\n" + TreePart.description(position, release));
    }

    private static Bytes readPart(Open reading, int number) {
        if (number != reading.part) {
            reading.part = number;
            reading.before = reading.last;
        }
        TreePart part = TreePart.read(reading.tree, reading.before);
        reading.last = part.last();
        return part.records();
    }

    /** Closes the trees of operators that the configuration does not name, because a frozen tree delays a purge. */
    public void closeUnnamed() {
        open.values().stream()
                .filter(reading -> !reading.reader.isNamed())
                .toList()
                .forEach(this::close);
    }

    /** Closes trees that nobody reads any longer. */
    public void closeIdle() {
        long now = nanoTime.getAsLong();
        open.values().removeIf(reading -> {
            boolean isIdle = now - reading.usedNanos > IDLE_NANOS;
            if (isIdle) {
                reading.tree.close();
            }
            return isIdle;
        });
    }
}
