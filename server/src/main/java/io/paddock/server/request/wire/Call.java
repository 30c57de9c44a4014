package io.paddock.server.request.wire;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.tree.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A decoded request of a client, which has not been checked. */
public sealed interface Call {

    /** The kinds, for use in a switch. */
    enum Kind {
        WRITE,
        SYNC,
        RECONFIG,
        OPERATE,
        EXISTS,
        GET_DATA,
        GET_CHILDREN,
        GET_ACL,
        COUNT_DESCENDANTS,
        GET_EPHEMERALS,
        WHO_AM_I,
        MULTI_READ,
        QUERIES,
        CONSTANT,
        SET_WATCHES,
        ADD_WATCH,
        REMOVE_WATCHES,
        PING,
        AUTHENTICATE,
        SASL,
        REFUSED
    }

    /** Returns the kind, which corresponds to the record's class. */
    Kind kind();

    /** Returns whether the request goes through the log. */
    default boolean isWrite() {
        return false;
    }

    /**
     * Changes the tree or closes the session.
     *
     * @param asked the command to which the client expects a reply, which the access rules may have replaced
     */
    record Write(Command command, Command asked) implements Call {
        /** Creates a write as it arrives. */
        public Write(Command command) {
            this(command, command);
        }

        /** Returns whether the log gets another command than the client has sent. */
        @SuppressWarnings("ReferenceEquality") // comparing the contents would take long
        public boolean isReplaced() {
            return command != asked;
        }

        @Override
        public Kind kind() {
            return Kind.WRITE;
        }

        @Override
        public boolean isWrite() {
            return true;
        }
    }

    /**
     * Opcode 9.
     *
     * @param path the reply repeats it. It may be anything, even null
     * @param isWrite false once it waits for a read index instead
     */
    record Sync(Bytes path, boolean isWrite) implements Call {
        /** Creates one as it arrives. */
        public Sync(Bytes path) {
            this(path, true);
        }

        @Override
        public Kind kind() {
            return Kind.SYNC;
        }
    }

    /**
     * Opcode 16.
     *
     * @param isWhole whether the client sent the new list of members rather than the changes
     * @param joining the servers to add or change, empty if none
     * @param leaving the ids to remove, empty if none
     * @param newMembers the new list of members, if {@code isWhole}
     * @param configId the expected version of the configuration, -1 for any
     */
    record Reconfig(boolean isWhole, String joining, String leaving, String newMembers, long configId) implements Call {
        @Override
        public Kind kind() {
            return Kind.RECONFIG;
        }

        @Override
        public boolean isWrite() {
            return true;
        }
    }

    /**
     * A request on one of the {@link OperatorPaths}. The connection's later requests wait for its reply.
     *
     * @param argument the data of a write as text, the rest of the path of a read, or the path of {@code write}
     * @param write the change of the tree that it asks for, or {@link Command.Sync} for none
     */
    record Operate(ReservedRequest request, String argument, Command write) implements Call {
        /** Creates a request that is no change of the tree. */
        public Operate(ReservedRequest request, String argument) {
            this(request, argument, new Command.Sync());
        }

        /** Returns the argument for logs. Only the first line of a change of a tenant is free of passwords. */
        public String shownArgument() {
            return request == ReservedRequest.CHANGE_TENANT
                    ? argument.lines().findFirst().orElse("")
                    : argument;
        }

        @Override
        public String toString() {
            return request + " " + shownArgument();
        }

        @Override
        public Kind kind() {
            return Kind.OPERATE;
        }

        @Override
        public boolean isWrite() {
            return !request.isReading();
        }
    }

    /** Opcode 3. */
    record Exists(String path, boolean watch) implements Call {
        @Override
        public Kind kind() {
            return Kind.EXISTS;
        }
    }

    /**
     * Opcode 4.
     *
     * @param isOnlyForEmpty whether the access rules show only the stat, so that any data makes it fail with NoAuth
     */
    record GetData(String path, boolean watch, boolean isOnlyForEmpty) implements Call {
        /** Creates one as it arrives. */
        public GetData(String path, boolean watch) {
            this(path, watch, false);
        }

        @Override
        public Kind kind() {
            return Kind.GET_DATA;
        }
    }

    /**
     * Opcodes 8 and, with the stat, 12.
     *
     * @param filter the names that the access rules show, if they hide any
     */
    record GetChildren(String path, boolean watch, boolean withStat, Optional<Predicate<String>> filter)
            implements Call {
        /** Creates one as it arrives. */
        public GetChildren(String path, boolean watch, boolean withStat) {
            this(path, watch, withStat, Optional.empty());
        }

        @Override
        public Kind kind() {
            return Kind.GET_CHILDREN;
        }
    }

    /**
     * Opcode 6.
     *
     * @param hidesHashes whether the access rules do that, whatever the ACL permits
     */
    record GetAcl(String path, boolean hidesHashes) implements Call {
        /** Creates one as it arrives. */
        public GetAcl(String path) {
            this(path, false);
        }

        @Override
        public Kind kind() {
            return Kind.GET_ACL;
        }
    }

    /** Opcode 104. */
    record CountDescendants(String path) implements Call {
        @Override
        public Kind kind() {
            return Kind.COUNT_DESCENDANTS;
        }
    }

    /** Opcode 103. */
    record GetEphemerals(String prefix) implements Call {
        @Override
        public Kind kind() {
            return Kind.GET_EPHEMERALS;
        }
    }

    /** Opcode 107. */
    record WhoAmI() implements Call {
        @Override
        public Kind kind() {
            return Kind.WHO_AM_I;
        }
    }

    /**
     * Opcode 22. Contains only {@link GetData} and {@link GetChildren} without watches, and a {@link Refused} for one that
     * lacks a grant.
     *
     * @param isSpoiled whether an invalid part follows
     */
    record MultiRead(List<Call> parts, boolean isSpoiled) implements Call {
        public MultiRead {
            parts = List.copyOf(parts);
        }

        @Override
        public Kind kind() {
            return Kind.MULTI_READ;
        }
    }

    /**
     * Reads that see the same state and fail singly: opcodes 500, 506 and 507, and ClickHouse's form of opcode 22.
     *
     * @param codes the opcode of each query, which determines the form of its reply
     */
    record Queries(List<Query> queries, List<OpCode> codes) implements Call {
        public Queries {
            queries = List.copyOf(queries);
            codes = List.copyOf(codes);
        }

        @Override
        public Kind kind() {
            return Kind.QUERIES;
        }
    }

    /** A getData whose reply does not come from the tree. */
    record Constant(Bytes data) implements Call {
        @Override
        public Kind kind() {
            return Kind.CONSTANT;
        }
    }

    /**
     * Opcodes 101 and 105. Restores the watches of a client after it has reconnected. With {@link OpCode#AUTH}, a login
     * restores them, and there is no reply.
     *
     * @param isSpoiled whether something invalid follows these paths
     */
    record SetWatches(
            long relativeZxid,
            List<String> data,
            List<String> exist,
            List<String> child,
            List<String> persistent,
            List<String> recursive,
            boolean isSpoiled)
            implements Call {
        public SetWatches {
            data = List.copyOf(data);
            exist = List.copyOf(exist);
            child = List.copyOf(child);
            persistent = List.copyOf(persistent);
            recursive = List.copyOf(recursive);
        }

        @Override
        public Kind kind() {
            return Kind.SET_WATCHES;
        }
    }

    /** Opcode 106. Mode 0 is persistent, 1 is persistent and recursive. */
    record AddWatch(String path, boolean recursive) implements Call {
        @Override
        public Kind kind() {
            return Kind.ADD_WATCH;
        }
    }

    /** Opcode 18, or 17 if it only checks whether there are any. The type is 1 to 5, as in ZooKeeper 3.9.5. */
    record RemoveWatches(String path, int type, boolean onlyChecks) implements Call {
        @Override
        public Kind kind() {
            return Kind.REMOVE_WATCHES;
        }
    }

    /** Opcode 11. */
    record Ping() implements Call {
        @Override
        public Kind kind() {
            return Kind.PING;
        }
    }

    /** Opcode 100. */
    record Authenticate(String scheme, Bytes credentials) implements Call {
        @Override
        public Kind kind() {
            return Kind.AUTHENTICATE;
        }
    }

    /** Opcode 102. */
    record Sasl(Bytes token) implements Call {
        @Override
        public Kind kind() {
            return Kind.SASL;
        }
    }

    /** Gets an error as its reply, in its place in the order of requests. */
    record Refused(ErrorCode error, boolean closes, Optional<Call> original) implements Call {
        /** Creates the refusal of a request that the audit log does not need. */
        public Refused(ErrorCode error, boolean closes) {
            this(error, closes, Optional.empty());
        }

        @Override
        public Kind kind() {
            return Kind.REFUSED;
        }
    }
}
