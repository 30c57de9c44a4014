package io.paddock.cluster.compare;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.script.SuperUser;
import io.paddock.tree.ZnodeOwner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.zookeeper.common.PathUtils;

/**
 * The rules for steps on shared servers. Only well-formed requests below the root pass, because some malformed ones stop
 * a ZooKeeper ensemble. A ping replaces each other request, so steps and requests keep their numbers.
 *
 * @param credentials the user and password that get all permissions in every ACL
 * @param hasTtls whether both sides have TTL znodes
 * @param timeoutMinMs the shortest session timeout that both sides grant
 * @param skipped receives the reason for each change
 */
record Confinement(String credentials, boolean hasTtls, int timeoutMinMs, Consumer<String> skipped) {
    private static final Operation PING = Operation.of(OperationKind.PING);
    private static final int EXPIRY_MS_MAX = 10_000;
    private static final long TTL_MS_MIN = Duration.ofDays(1).toMillis();
    private static final Pattern ACL_ENTRY =
            Pattern.compile("([12]?\\d|3[01]):(world:anyone|auth:|digest:[^:]+:[^:]+)");
    private static final Pattern SESSION_NAME = Pattern.compile("[\\w-]+");

    Step confine(Step step) {
        return switch (step.kind()) {
            case OPEN, REATTACH, DROP -> step;
            case FAILOVER ->
                Step.of(step.session(), skip("failover, because only servers that start here get faults", PING));
            case AWAIT_GONE ->
                Step.of(step.session(), skip("awaitGone, because containers and TTLs do not expire here", PING));
            // The name of the session becomes a part of the path of an ephemeral.
            case EXPIRE ->
                timeoutMinMs <= EXPIRY_MS_MAX
                                && SESSION_NAME.matcher(step.session()).matches()
                        ? step
                        : Step.of(
                                step.session(),
                                skip(
                                        "expiry, which needs a plain session name and a minSessionTimeout of at most "
                                                + EXPIRY_MS_MAX + "; the session is closed instead",
                                        Operation.of(OperationKind.CLOSE_SESSION)));
            case REQUESTS ->
                new Step.Requests(
                        step.session(),
                        step.operations().stream().map(this::confine).toList());
        };
    }

    private Operation confine(Operation operation) {
        if (operation.kind() == OperationKind.CHECK || !isOrdinary(operation)) {
            return skip(
                    "a request that is malformed, changes the ensemble, or depends on authentication settings", PING);
        }
        if (!operation.paths().stream().allMatch(Confinement::isBelowRoot)) {
            return skip("a request with a path that is invalid or outside the comparison's znode", PING);
        }
        if (!hasPortableAcls(operation)) {
            return skip("a request with an ACL that is invalid, or depends on settings or addresses", PING);
        }
        return operation.map(part -> withAccess(lasting(part)));
    }

    private Operation skip(String reason, Operation replacement) {
        skipped.accept(reason);
        return replacement;
    }

    private static boolean isOrdinary(Operation operation) {
        return switch (operation.kind()) {
            case CUT, RAW, SASL, RECONFIG, DELETE_CONTAINER, WHO_AM_I -> false;
            case DELETE, SET_DATA, SET_ACL, CHECK, CLOSE_SESSION, SYNC, PING, SET_WATCHES, SET_WATCHES2 -> true;
            case EXISTS, GET_DATA, GET_ACL, GET_CHILDREN, GET_CHILDREN2, GET_EPHEMERALS, GET_ALL_CHILDREN_NUMBER ->
                true;
            case CREATE, CREATE2 -> isWithin(operation, "flags", 0, 3);
            case CREATE_CONTAINER -> isWithin(operation, "flags", 4, 4);
            case CREATE_TTL ->
                isWithin(operation, "flags", 5, 6) && isWithin(operation, "ttl", 1, ZnodeOwner.TTL_MS_MAX);
            case ADD_WATCH -> isWithin(operation, "mode", 0, 1);
            case CHECK_WATCHES, REMOVE_WATCHES -> isWithin(operation, "type", 1, 5);
            case AUTH ->
                operation.argument("scheme").equals("digest")
                        && operation.argument("auth").matches("[^:]+:.+");
            case MULTI, MULTI_READ ->
                operation.parts().stream()
                        .allMatch(part -> fitsInto(operation.kind(), part.kind()) && isOrdinary(part));
        };
    }

    private static boolean isWithin(Operation operation, String argument, long min, long max) {
        long value = Long.parseLong(operation.argument(argument));
        return min <= value && value <= max;
    }

    private static boolean fitsInto(OperationKind multi, OperationKind part) {
        return switch (part) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, CHECK -> multi == OperationKind.MULTI;
            case GET_DATA, GET_CHILDREN -> multi == OperationKind.MULTI_READ;
            default -> false;
        };
    }

    /** Allows a slash at the end, which a sequential znode may have. */
    private static boolean isBelowRoot(String word) {
        try {
            PathUtils.validatePath("/" + Quoting.unquoted(word), word.endsWith("/"));
            return word.equals("$") || (word.startsWith("$/") && word.lastIndexOf('$') == 0);
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    private static boolean hasPortableAcls(Operation operation) {
        if (!operation.has("acl")) {
            return operation.parts().stream().allMatch(Confinement::hasPortableAcls);
        }
        List<String> entries = Quoting.items(operation.argument("acl")).orElse(List.of());
        return !entries.isEmpty() && entries.stream().allMatch(ACL_ENTRY.asMatchPredicate());
    }

    /** Replaces a znode that the servers would delete, each at another moment, by a persistent one. */
    private Operation lasting(Operation operation) {
        if (operation.kind() == OperationKind.CREATE_CONTAINER) {
            return persistent(operation, "a container, because a server may delete it at any time");
        }
        if (operation.kind() != OperationKind.CREATE_TTL) {
            return operation;
        }
        if (!hasTtls) {
            return persistent(operation, "a TTL, because a server lacks extendedTypesEnabled");
        }
        return isWithin(operation, "ttl", TTL_MS_MIN, Long.MAX_VALUE)
                ? operation
                : persistent(operation, "a TTL below a day, because it may end during the run");
    }

    private Operation persistent(Operation create, String reason) {
        String flags = isWithin(create, "flags", 6, 6) ? "2" : "0";
        return skip(
                reason + "; the znode is persistent instead",
                Operation.of(
                        OperationKind.CREATE2,
                        create.argument("path"),
                        create.argument("data"),
                        create.argument("acl"),
                        flags));
    }

    private Operation withAccess(Operation operation) {
        if (operation.has("auth") && operation.argument("auth").equals(SuperUser.AUTH)) {
            return Operation.authenticate(credentials);
        }
        if (!operation.has("acl")) {
            return operation;
        }
        List<String> entries =
                new ArrayList<>(Quoting.items(operation.argument("acl")).orElseThrow());
        entries.add("31:digest:" + SuperUser.digest(credentials));
        return operation.with("acl", Quoting.list(entries));
    }
}
