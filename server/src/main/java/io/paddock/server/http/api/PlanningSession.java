package io.paddock.server.http.api;

import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.provision.tree.CallerTree;
import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.PlannedTree;
import io.paddock.server.request.wire.Reply;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Lends the session of a caller to the planner, for a limited time and a limited number of znodes. The planner knows only
 * its own failures, so others leave it as a {@link Stopped}. Owned by the thread that processes the request.
 */
final class PlanningSession implements PlannedTree.Session {
    /** A caller with a rate limit must not keep the turn of the planner from all others. */
    private static final int TIMEOUT_MINUTES = 2;

    private final Exchange exchange;
    private final SubtreeLimit limit;
    private final long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
    private int znodes;
    private long bytes;

    /** A read has failed. Nothing was written. */
    static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final Failure failure;

        Stopped(Failure failure) {
            super(failure);
            this.failure = failure;
        }

        Failure failure() {
            return failure;
        }
    }

    private PlanningSession(Exchange exchange, SubtreeLimit limit) {
        this.limit = limit;
        this.exchange = exchange;
    }

    /** Returns the tree of the caller, with every write that was acknowledged. */
    static CallerTree treeOf(Exchange exchange, SubtreeLimit limit) throws Failure {
        exchange.call(new Call.Sync(Bytes.EMPTY));
        return new PlannedTree(new PlanningSession(exchange, limit), exchange.identities(), exchange.frameBytesMax());
    }

    @Override
    public List<Reply> callAll(List<Call> calls) {
        if (System.nanoTime() - endNanos > 0) {
            throw ShellFailure.noConnection("The request has taken more than " + TIMEOUT_MINUTES + " minutes");
        }
        try {
            if (calls.getFirst() instanceof Call.Write write && write.command() instanceof Command.Multi multi) {
                return List.of(exchange.tryTransaction(multi.parts()));
            }
            return exchange.callAll(calls);
        } catch (Failure unanswered) {
            throw unanswered.isPassing()
                    ? ShellFailure.noConnection(unanswered.getMessage())
                    : ShellFailure.refused(unanswered.getMessage());
        }
    }

    @Override
    public List<PlannedTree.Found> read(String root, int depthMax, Predicate<String> isWanted) {
        List<PlannedTree.Found> found = new ArrayList<>();
        try {
            if (!exchange.access().permits(Permission.READ, root)) {
                throw Failure.unreadable(root, "the result would be incomplete");
            }
            Selection selection = Selection.toDepth(root, depthMax, Selection.Detail.DATA, Selection.Detail.ACL);
            try (SubtreeMembers members = new SubtreeMembers(exchange, selection)) {
                while (members.hasNext(limit.znodes())) {
                    Member member = members.next();
                    if (isWanted.test(member.path())) {
                        found.add(admit(member));
                    }
                }
            }
        } catch (Failure failed) {
            if (!failed.error().equals(Failure.nameOf(ErrorCode.NO_NODE))) {
                throw new Stopped(failed);
            }
        }
        return found;
    }

    private PlannedTree.Found admit(Member member) throws Failure {
        if (!member.isReadable() || member.data().isEmpty()) {
            throw Failure.unreadable(member.path(), "the result would be incomplete");
        }
        bytes += member.contentBytes();
        if (++znodes > limit.znodes() || bytes > limit.bytes()) {
            throw limit.exceeded();
        }
        return new PlannedTree.Found(
                member.path(),
                member.stat().orElseThrow(),
                member.data().orElseThrow(),
                member.acl().orElseThrow());
    }
}
