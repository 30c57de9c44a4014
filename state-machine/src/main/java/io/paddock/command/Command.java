package io.paddock.command;

import io.paddock.acl.AclEntry;
import io.paddock.outcome.ErrorCode;
import io.paddock.session.Owner;
import io.paddock.tree.Bytes;
import java.util.List;

/**
 * A change as it is recorded in the Raft log. Creating a command validates nothing: the state machine refuses invalid
 * commands when it applies them, with the same precedence of errors as ZooKeeper 3.9.5.
 */
public sealed interface Command {

    /** The kinds of commands, with their number in the log. Never reuse a number. */
    enum Kind {
        CREATE(1),
        DELETE(2),
        SET_DATA(3),
        SET_ACL(4),
        CHECK(5),
        MULTI(6),
        REFUSED(7),
        CREATE_SESSION(8),
        ATTACH_SESSION(9),
        CLOSE_SESSION(10),
        EXPIRE_SESSION(11),
        SYNC(12),
        REMOVE_UNUSED(13),
        SET_ENSEMBLE(14),
        DELETE_TREE(15),
        DELETE_IF_POSSIBLE(16),
        DELETE_TREE_IF_PRESENT(17),
        CHECK_ABSENT(18),
        CHECK_STAT(19),
        RAISE_SEQUENCE(20);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** Returns the number in the log. */
        public int number() {
            return number;
        }
    }

    /** Returns the kind, which corresponds to the record's class. */
    Kind kind();

    /** The operations that create a znode. They differ in the meaning of the flags and in the reply. */
    enum CreateForm {
        /** Opcode 1. Returns the path. */
        CREATE,
        /** Opcode 15. Returns the path and the stat, as do the following two. */
        CREATE2,
        /** Opcode 19. */
        CONTAINER,
        /** Opcode 21. */
        TTL,
        /**
         * Like {@link #CREATE}, but succeeds without a change if the znode exists. Only for persistent and ephemeral
         * znodes without a sequence number. Requires {@link FormatFeature#CONDITIONAL_WRITES}.
         */
        IF_ABSENT
    }

    /**
     * Creates a znode.
     *
     * @param form the client's opcode
     * @param acl the ACL as the client sent it, including {@code auth} entries
     * @param flags the client's number for the mode, which may be invalid
     * @param ttlMs for {@link CreateForm#TTL} only, otherwise 0
     */
    record Create(CreateForm form, String path, Bytes data, List<AclEntry> acl, int flags, long ttlMs)
            implements Command {
        public Create {
            acl = List.copyOf(acl);
        }

        @Override
        public Kind kind() {
            return Kind.CREATE;
        }
    }

    /** Deletes a znode. Version -1 matches any version. */
    record Delete(String path, int version) implements Command {
        @Override
        public Kind kind() {
            return Kind.DELETE;
        }
    }

    /**
     * Deletes a znode and its descendants in one step. Fails if these are more than {@code limit} znodes. Requires
     * {@link EnsembleFormat} 2.
     */
    record DeleteTree(String path, int limit) implements Command {
        @Override
        public Kind kind() {
            return Kind.DELETE_TREE;
        }
    }

    /**
     * Like {@link Delete}, but succeeds without a change if the znode is missing, has another version or has children.
     * Requires {@link FormatFeature#CONDITIONAL_WRITES}.
     */
    record DeleteIfPossible(String path, int version) implements Command {
        @Override
        public Kind kind() {
            return Kind.DELETE_IF_POSSIBLE;
        }
    }

    /**
     * Like {@link DeleteTree}, but succeeds without a change if the znode is missing, and also needs the permission to
     * delete on znodes without children.
     * Requires {@link FormatFeature#CONDITIONAL_WRITES}.
     */
    record DeleteTreeIfPresent(String path, int limit) implements Command {
        @Override
        public Kind kind() {
            return Kind.DELETE_TREE_IF_PRESENT;
        }
    }

    /** Sets the data of a znode. Version -1 matches any version. */
    record SetData(String path, Bytes data, int version) implements Command {
        @Override
        public Kind kind() {
            return Kind.SET_DATA;
        }
    }

    /** Sets the ACL of a znode. The version is the ACL's (aversion); -1 matches any. */
    record SetAcl(String path, List<AclEntry> acl, int version) implements Command {
        public SetAcl {
            acl = List.copyOf(acl);
        }

        @Override
        public Kind kind() {
            return Kind.SET_ACL;
        }
    }

    /** Checks the version of a znode, or with -1 that the znode exists. Valid in a {@link Multi} only. */
    record Check(String path, int version) implements Command {
        @Override
        public Kind kind() {
            return Kind.CHECK;
        }
    }

    /**
     * Fails with NodeExists if the znode exists and has this version. Version -1 matches any version.
     * Requires {@link FormatFeature#CONDITIONAL_WRITES}.
     */
    record CheckAbsent(String path, int version) implements Command {
        @Override
        public Kind kind() {
            return Kind.CHECK_ABSENT;
        }
    }

    /**
     * Like {@link Check}, and fails with BadVersion unless the stat matches. Also valid outside a {@link Multi}.
     * Requires {@link FormatFeature#CONDITIONAL_WRITES}.
     */
    record CheckStat(String path, int version, ExpectedStat stat) implements Command {
        @Override
        public Kind kind() {
            return Kind.CHECK_STAT;
        }
    }

    /**
     * Raises the number of a znode's next sequential child to at least {@code next}. Needs the permission to create a
     * child, and triggers no watch. Also valid in a {@link Multi}. Requires {@link FormatFeature#RAISED_SEQUENCES}.
     */
    record RaiseSequence(String path, int next) implements Command {
        @Override
        public Kind kind() {
            return Kind.RAISE_SEQUENCE;
        }
    }

    /** A transaction of creates, checks, deletions other than {@link DeleteTree}, {@link SetData} and {@link Refused}. */
    record Multi(List<Command> parts) implements Command {
        public Multi {
            parts = List.copyOf(parts);
        }

        @Override
        public Kind kind() {
            return Kind.MULTI;
        }
    }

    /**
     * A write that the client's server refused because of its own settings. It takes a zxid and a place in the order,
     * as every failed write does.
     */
    record Refused(ErrorCode error) implements Command {
        @Override
        public Kind kind() {
            return Kind.REFUSED;
        }
    }

    /** Creates a session. The request contains the new session's id and owner. */
    record CreateSession(Bytes password, int timeoutMs) implements Command {
        @Override
        public Kind kind() {
            return Kind.CREATE_SESSION;
        }
    }

    /** Moves a session to the request's owner when the password is right. Takes no zxid. */
    record AttachSession(Bytes password, int timeoutMs) implements Command {
        @Override
        public Kind kind() {
            return Kind.ATTACH_SESSION;
        }
    }

    /** Closes the client's own session. */
    record CloseSession() implements Command {
        @Override
        public Kind kind() {
            return Kind.CLOSE_SESSION;
        }
    }

    /** Expires a session that the leader has not heard from, unless the session has moved to another connection. */
    record ExpireSession(long sessionId, Owner lastOwner) implements Command {
        @Override
        public Kind kind() {
            return Kind.EXPIRE_SESSION;
        }
    }

    /** Changes nothing and takes no zxid. It marks a position in the log for sync and linearizable reads. */
    record Sync() implements Command {
        @Override
        public Kind kind() {
            return Kind.SYNC;
        }
    }

    /**
     * Removes an empty container or an expired TTL znode on behalf of the leader. Refused if the znode has been used in
     * the meantime.
     */
    record RemoveUnused(String path) implements Command {
        @Override
        public Kind kind() {
            return Kind.REMOVE_UNUSED;
        }
    }

    /**
     * Writes the configuration of the ensemble to {@code /zookeeper/config}. This is the last step of a membership
     * change, after Raft has switched to it.
     *
     * @param members a line {@code server.N=...} per server, each with a line end; the state machine adds the version
     */
    record SetEnsemble(Bytes members) implements Command {
        @Override
        public Kind kind() {
            return Kind.SET_ENSEMBLE;
        }
    }
}
