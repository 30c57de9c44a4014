package io.paddock.shell.command;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;

/**
 * Reads a subtree for a command that only reports. It skips the znodes that the session may not read, so the command
 * prints the rest and fails afterwards. Only for the thread that runs commands.
 */
public final class PartialWalk {
    /** The meaning of status 4 in the help of such a command. */
    public static final String INCOMPLETE = "the result lacks subtrees that you may not read";

    private static final int NAMED_MAX = 5;

    private final Invocation call;
    private final List<String> skipped = new ArrayList<>();

    public PartialWalk(Invocation call) {
        this.call = call;
    }

    /** Returns the readable znodes by path. Fails if the root is missing or closed. */
    public NavigableMap<String, FetchedZnode> read(String root, Detail detail, Predicate<String> isWanted)
            throws KeeperException, InterruptedException {
        return read(root, Subtree.reader(call, call.zooKeeper(), detail, isWanted));
    }

    /** Like {@link #read(String, Detail, Predicate)}, with a {@link Subtree#reader}. */
    public NavigableMap<String, FetchedZnode> read(String root, SubtreeReader reader)
            throws KeeperException, InterruptedException {
        return Subtree.read(call, reader.skipping(path -> !path.equals(root) && skipped.add(path)), root);
    }

    /** Hands over the readable znodes in parts that fit into the heap. Fails if the root is missing or closed. */
    public void readInParts(String root, Detail detail, Consumer<SubtreeParts.Part> action)
            throws KeeperException, InterruptedException {
        readInParts(root, detail, Integer.MAX_VALUE, action);
    }

    /** Does the same with the root alone for 0, with the root and its children for 1, and so on. */
    public void readInParts(String root, Detail detail, int depthMax, Consumer<SubtreeParts.Part> action)
            throws KeeperException, InterruptedException {
        AtomicLong done = new AtomicLong();
        SubtreeReader reader = new SubtreeReader(
                call.zooKeeper(),
                detail,
                any -> true,
                count -> call.output().progress("Read " + (done.get() + count) + " znodes"));
        try {
            new SubtreeParts(call.zooKeeper(), reader, root, depthMax).forEach(part -> {
                done.addAndGet(part.znodes().size());
                skipped.addAll(part.closed());
                action.accept(part);
            });
        } finally {
            call.output().endProgress();
        }
    }

    /** Returns the roots of the skipped subtrees. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Fails if the result is incomplete, so that no script takes it for the whole. */
    public void finish() {
        if (skipped.isEmpty()) {
            return;
        }
        String named = skipped.stream().sorted().limit(NAMED_MAX).collect(Collectors.joining(", "));
        ShellFailure closed = KeeperFailures.of(KeeperException.create(KeeperException.Code.NOAUTH, named));
        throw closed.withMessage(closed.getMessage()
                + (skipped.size() > NAMED_MAX ? " and " + (skipped.size() - NAMED_MAX) + " more" : "")
                + (skipped.size() == 1 ? "; skipped this subtree" : "; skipped these subtrees"));
    }
}
