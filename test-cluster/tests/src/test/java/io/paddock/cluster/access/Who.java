package io.paddock.cluster.access;

import java.util.Set;

/** The callers that may use a way in. */
enum Who {
    NOBODY,
    SUPER_USER,
    /** The super user and listed operators. */
    NAMED_OPERATORS,
    /** Those that may use the past and limits. Neither ACLs nor its address make a caller one. */
    TRUSTED_OPERATORS,
    OPERATORS,
    /** Operators that pass the ACL of {@code /zookeeper/paddock}, which is read-only once it holds access rules. */
    REMOVERS,
    /** Those with all permissions on {@code /kafka}. */
    OWNERS,
    /** Those that may read {@code /kafka}. */
    READERS,
    /** Those with permissions on {@code /}. */
    USERS_OF_ROOT,
    /** Those that can find the children of {@code /kafka} by listing, from {@code /} on. */
    FINDERS,
    EVERYBODY;

    boolean include(Caller caller, GuardedServer server) {
        boolean isAdministrator =
                Set.of(Caller.SUPER_USER, Caller.ADMINISTRATOR).contains(caller);
        return switch (this) {
            case NOBODY -> false;
            case SUPER_USER -> caller == Caller.SUPER_USER;
            case REMOVERS -> (server.listsOperators() ? SUPER_USER : OPERATORS).include(caller, server);
            case OPERATORS ->
                server.listsOperators()
                        ? Set.of(Caller.SUPER_USER, Caller.LISTED_OPERATOR).contains(caller)
                        : isAdministrator;
            case NAMED_OPERATORS, TRUSTED_OPERATORS ->
                caller == Caller.SUPER_USER || (server.listsOperators() && caller == Caller.LISTED_OPERATOR);
            case OWNERS -> isAdministrator || caller == Caller.OWNER;
            case READERS -> isAdministrator || caller == Caller.OWNER || caller == Caller.READER;
            case USERS_OF_ROOT -> isAdministrator || server.isRootOpen();
            case FINDERS -> READERS.include(caller, server) && USERS_OF_ROOT.include(caller, server);
            case EVERYBODY -> true;
        };
    }
}
