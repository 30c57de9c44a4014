package io.paddock.server.ensemble.protocol;

import io.paddock.tree.Bytes;
import java.util.List;
import java.util.Map;

/** The messages between two servers. {@link PeerCodec} encodes them. */
public sealed interface PeerMessage {

    /** Returns the kind, which corresponds to the record's class. */
    Kind kind();

    /** The kinds with their encoding. Never reuse a byte. */
    enum Kind {
        HELLO(1),
        WELCOME(2),
        REFUSAL(3),
        BATCH(4),
        NOT_LEADER(5),
        SESSION_REPORT(6),
        PING(7),
        PONG(8),
        STATUS_REQUEST(9),
        STATUS_REPLY(10),
        SNAPSHOT_REQUEST(11),
        SNAPSHOT_NONE(12),
        SNAPSHOT_LISTING(13),
        SNAPSHOT_CHUNK(14),
        SNAPSHOT_FILE_END(15),
        SNAPSHOT_ACK(16),
        CHANGE_REQUEST(17),
        CHANGE_REPLY(18),
        QUESTION(19),
        INVITATION(20),
        LEASE_REQUEST(21),
        LEASE_GRANT(22),
        SNAPSHOT_RESUMPTION(23),
        LEASE_REQUEST_2(24);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }
    }

    /** The reason for a connection. */
    enum Purpose {
        /** To query what the other server knows. It records nothing. */
        PROBE,
        /** To take part from now on. The other server records this before it replies. */
        JOIN,
        /** To get the newest snapshot. */
        FETCH
    }

    /**
     * The first message on a connection.
     *
     * @param cluster the name of the sender's ensemble
     * @param server the id of the sender
     * @param incarnation the incarnation of this start
     * @param previousIncarnation below the last incarnation that the receiver has seen, it asks the receiver to look for
     *     a running server with this id. A join always does
     * @param purpose the reason for the connection
     */
    record Hello(String cluster, int server, long incarnation, long previousIncarnation, Purpose purpose)
            implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.HELLO;
        }
    }

    /**
     * The reply to {@link Hello}.
     *
     * @param server the id of the replying server
     * @param incarnation the incarnation of its start
     * @param lastSeen the last incarnation of the other server that took part, or 0
     * @param standing the status of the other server in the ensemble of the replying one
     * @param roster the servers in its configuration
     */
    record Welcome(int server, long incarnation, long lastSeen, MembershipStatus standing, String roster)
            implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.WELCOME;
        }
    }

    /** Refuses the connection with a reason, and then closes it. */
    record Refusal(String reason) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.REFUSAL;
        }
    }

    /** A batch for the leader. */
    record ForwardedBatch(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.BATCH;
        }
    }

    /** The last batch was refused, because this server is not the leader. */
    record NotLeader() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.NOT_LEADER;
        }
    }

    /** A follower of 0.7.0 sends it until it has applied the entry that sets the format. Leaders ignore it. */
    record Sessions(SessionReport report) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.SESSION_REPORT;
        }
    }

    /** Reports sessions, and requests a lease. A server that does not lead sends no reply. */
    record Renewal(LeaseRequest request) implements PeerMessage {
        @Override
        public Kind kind() {
            return request.silences().isEmpty() ? Kind.LEASE_REQUEST : Kind.LEASE_REQUEST_2;
        }
    }

    /** The reply to {@link Renewal}. */
    record Lease(LeaseGrant grant) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.LEASE_GRANT;
        }
    }

    /** Checks whether the other server answers. */
    record Ping() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.PING;
        }
    }

    /** The reply to {@link Ping}. */
    record Pong() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.PONG;
        }
    }

    /** Requests the status. */
    record StatusRequest() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.STATUS_REQUEST;
        }
    }

    /** The bytes of a {@link PeerStatus} or of the reply to a question. Only the asking server knows which. */
    record StatusReply(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.STATUS_REPLY;
        }
    }

    /**
     * Asks for something that only the other server knows, see {@link QuestionCodec}. The answer is a {@link StatusReply}.
     */
    record Question(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.QUESTION;
        }
    }

    /** Requests a change of the members, with the bytes of an {@link io.paddock.server.ensemble.protocol.ChangeRequest}. */
    record ChangeRequest(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.CHANGE_REQUEST;
        }
    }

    /** The reply to {@link ChangeRequest}. */
    record ChangeReply(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.CHANGE_REPLY;
        }
    }

    /** Requests the newest snapshot. */
    record SnapshotRequest() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_REQUEST;
        }
    }

    /** There is no snapshot. */
    record SnapshotNone() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_NONE;
        }
    }

    /**
     * The files of the snapshot. Their contents follow in this order.
     *
     * @param term the term of its last entry
     * @param index the index of its last entry
     * @param files relative names with lengths
     */
    record SnapshotListing(long term, long index, List<SnapshotFile> files) implements PeerMessage {
        public SnapshotListing {
            files = List.copyOf(files);
        }

        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_LISTING;
        }
    }

    /** A file of a snapshot. */
    record SnapshotFile(String name, long length) {}

    /**
     * Like {@link SnapshotRequest}, after an interruption.
     *
     * @param held how many bytes to omit at the beginning of these files, if the snapshot has them
     */
    record SnapshotResumption(Map<SnapshotFile, Long> held) implements PeerMessage {
        public SnapshotResumption {
            held = Map.copyOf(held);
        }

        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_RESUMPTION;
        }
    }

    /** The next bytes of the current file. */
    record SnapshotChunk(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_CHUNK;
        }
    }

    /** The end of a file, with the CRC-32C checksum of its contents. */
    record SnapshotFileEnd(int checksum) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_FILE_END;
        }
    }

    /** The receiver has written a chunk to disk, and can take another one. */
    record SnapshotAck() implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.SNAPSHOT_ACK;
        }
    }

    /** The answer that a leader would give to a probe, for a member that may not know its address. It gets no reply. */
    record Invitation(Bytes bytes) implements PeerMessage {
        @Override
        public Kind kind() {
            return Kind.INVITATION;
        }
    }
}
