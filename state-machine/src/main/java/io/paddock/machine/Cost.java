package io.paddock.machine;

import io.paddock.acl.Acl;
import io.paddock.acl.AclFixup;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.command.FormatFeature;
import io.paddock.command.Request;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The cost of applying a request, in about the bytes of heap that every server needs for it: for the decision, the
 * events, the recorded changes and the records that wait for the disk. Work that takes only time counts too, so that the
 * same limits bound both.
 *
 * <p>From {@link FormatFeature#COST_LIMITS} on, the outcomes of requests depend on these numbers and on where {@link CostMeter} adds them.
 * Changing either requires a new format. They depend on no cache, heap or setting.
 *
 * <p>A request of a few bytes can take much memory, for example by deleting a subtree, and an entry that exhausts the heap
 * does so on every server, at every start. So a full entry <i>postpones</i> its remaining requests. Their server sends
 * them again, and clients notice only a delay. The end of a session cannot be rejected, so it deletes as many ephemerals
 * as fit, and is postponed too. If its server dies meanwhile, the leader expires the session.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>Only an estimate before the log: it needs the disk, and entries in progress change the state.
 *   <li>Rejecting the writes after a costly one: clients would get errors because of other clients.
 *   <li>Storing an entry in parts: a checkpoint could contain half an entry.
 *   <li>A limit for the ephemerals of a session: existing sessions may have more, and other clients can lengthen their
 *       ACLs.
 * </ul>
 */
public final class Cost {

    /** Once an entry has cost this much, its remaining requests are postponed to later entries. */
    public static final long ENTRY_MAX = 8 << 20;

    /**
     * The limit for what one request reaches without listing it, such as the znodes of a subtree, stored ACLs and
     * quotas. The length of a request bounds the rest. Beyond this limit, a multi or the deletion of a subtree is
     * refused, and a session ends in several steps.
     */
    public static final long REQUEST_MAX = 16 << 20;

    /** The limit for the entries that replace {@code auth} in one ACL. */
    static final long AUTH_OF_ACL_MAX = 1 << 20;

    /** The limit for the entries that replace {@code auth} in all ACLs of a multi. */
    static final long AUTH_OF_MULTI_MAX = 8 << 20;

    /** A znode without its path, ACL and data. */
    static final int ZNODE = 512;

    /** A request or a part of a multi, with its result and its changes. */
    static final int OPERATION = 192;

    /** The recount of a quota, without its znodes. */
    static final int RECOUNT = 4096;

    /** A znode that a quota's recount reads and forgets. */
    static final int COUNTED_ZNODE = 64;

    /** Bytes that are only read again count for this fraction. */
    static final int READ_AGAIN_DIVISOR = 16;

    /** The part at which a multi passed {@link #REQUEST_MAX}. It equals a malformed part, so compare by identity. */
    static final Result.Part TOO_COSTLY = new Result.Part(ErrorCode.BAD_ARGUMENTS, Result.None.INSTANCE);

    private static final Command TOO_LONG_ACL = new Command.Refused(ErrorCode.INVALID_ACL);

    private Cost() {}

    /**
     * Returns the request as it may enter the log: with a refusal in place of a command whose {@code auth} entries expand
     * to too much. The request alone decides this, so it holds in every format.
     */
    public static Request bounded(Request request) {
        Command command = request.command();
        Command bounded;
        if (command instanceof Command.Multi multi) {
            bounded = bounded(multi, request.identities());
        } else if (ofAuth(command, request.identities()) > AUTH_OF_ACL_MAX) {
            bounded = TOO_LONG_ACL;
        } else {
            return request;
        }
        return new Request(request.sessionId(), request.owner(), request.identities(), bounded);
    }

    private static Command bounded(Command.Multi multi, List<Identity> identities) {
        long sum = 0;
        for (int i = 0; i < multi.parts().size(); i++) {
            long cost = ofAuth(multi.parts().get(i), identities);
            sum += cost;
            if (cost > AUTH_OF_ACL_MAX || sum > AUTH_OF_MULTI_MAX) {
                List<Command> parts = new ArrayList<>(multi.parts());
                // The state machine tries no part after a refused one.
                Collections.fill(parts.subList(i, parts.size()), TOO_LONG_ACL);
                return new Command.Multi(parts);
            }
        }
        return multi;
    }

    /** Returns whether {@link #bounded} refuses a request with these parts. */
    public static boolean expandsTooMuch(List<Command> parts, List<Identity> identities) {
        LongSummaryStatistics costs =
                parts.stream().mapToLong(part -> ofAuth(part, identities)).summaryStatistics();
        return costs.getMax() > AUTH_OF_ACL_MAX || costs.getSum() > AUTH_OF_MULTI_MAX;
    }

    /** Returns whether this is the result of a multi that was refused for {@link #REQUEST_MAX}. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean hasReachedTooMuch(Result result) {
        return result instanceof Result.Parts multi && multi.parts().stream().anyMatch(part -> part == TOO_COSTLY);
    }

    private static long ofAuth(Command command, List<Identity> identities) {
        if (command instanceof Command.Create create) {
            return AclFixup.expansionBytes(create.acl(), identities);
        }
        return command instanceof Command.SetAcl set ? AclFixup.expansionBytes(set.acl(), identities) : 0;
    }

    /**
     * Estimates from the request alone how much more it costs than an ordinary write. A subtree counts as the largest
     * that the request may delete.
     */
    public static long estimate(Request request) {
        Command command = request.command();
        if (command instanceof Command.Multi multi) {
            long sum = 0;
            for (Command part : multi.parts()) {
                sum += OPERATION + ZNODE + ofAuth(part, request.identities());
            }
            return sum;
        }
        return command instanceof Command.DeleteTree tree
                ? tree.limit() * ofZnode(tree.path())
                : ofAuth(command, request.identities());
    }

    /** Returns the cost of znodes without their ACLs, from their number and the total length of their paths. */
    public static long ofZnodes(long count, long pathLength) {
        return count * ZNODE + pathLength * Character.BYTES;
    }

    static long ofZnode(String path) {
        return ofZnodes(1, path.length());
    }

    /** Compares by value, because an ACL that equals {@link Acl#OPEN} becomes that object when it is read from a cache. */
    static long ofAcl(Acl acl) {
        return acl.equalsOpen() ? 0 : acl.heapBytes();
    }

    /** Returns the cost of checking an ACL, and of passing it on with a change. */
    static long ofCheck(Acl acl, List<Identity> identities) {
        long bytes = ofAcl(acl);
        return bytes == 0
                ? 0
                : bytes / READ_AGAIN_DIVISOR + (long) acl.entries().size() * identities.size();
    }
}
