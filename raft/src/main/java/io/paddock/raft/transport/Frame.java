package io.paddock.raft.transport;

import java.io.IOException;

/**
 * A message on a connection: the length of the rest (4 bytes), its kind (1), the sender's number for it (8), and the
 * body.
 */
public final class Frame {

    /** The length of the kind and the number. */
    static final int HEADER_BYTES = 1 + Long.BYTES;
    /** The number of a message without a reply. Requests have positive numbers. In a reply, it marks a {@link Receipts receipt}. */
    static final long NO_ANSWER = 0;

    static final byte[] NO_BODY = {};

    private final Kind kind;
    private final long callId;
    private final byte[] body;

    /** Wraps the body without copying it. */
    Frame(Kind kind, long callId, byte[] body) {
        this.kind = kind;
        this.callId = callId;
        this.body = body;
    }

    /** Returns what is needed to answer it. The body may be long. */
    Frame withoutBody() {
        return new Frame(kind, callId, NO_BODY);
    }

    Kind kind() {
        return kind;
    }

    long callId() {
        return callId;
    }

    /** Returns the body: protocol buffers of Ratis, or an error message for {@link Kind#FAILED}. */
    byte[] body() {
        return body;
    }

    /** The kind of a frame. A reply has the kind of its request, with two exceptions. */
    public enum Kind {
        /** AppendEntries. */
        APPEND(1),
        /** RequestVote. */
        VOTE(2),
        /** StartLeaderElection. */
        START_ELECTION(3),
        /** InstallSnapshot, of which only the notice is sent. */
        SNAPSHOT_NOTICE(4),
        /** The reply to a request that failed. */
        FAILED(5),
        /** Asks whether the leader is lost and the sender may succeed it. Contains a RequestVote of Paddock's own. */
        LEADER_LOST(6),
        /** The reply to APPEND of a server without clients, which does not need commit notifications at once. */
        APPENDED_WITHOUT_CLIENTS(7),
        /** A follower's question for a {@link ReadIndex}, or its leader's answer. Both have the number 0. */
        READ_INDEX(8),
        /** A {@link CommitNotice}, with the number 0. */
        COMMIT(9);

        private static final Kind[] ALL = values();
        private final int code;

        Kind(int code) {
            this.code = code;
        }

        byte code() {
            return (byte) code;
        }

        static Kind of(int code) throws IOException {
            if (code < 1 || code > ALL.length) {
                throw new IOException("unknown frame kind " + code
                        + ": the other side is not a Paddock server, or uses another protocol version");
            }
            return ALL[code - 1];
        }
    }
}
