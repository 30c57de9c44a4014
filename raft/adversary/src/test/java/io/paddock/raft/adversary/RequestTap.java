package io.paddock.raft.adversary;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Reads the requests of one connection to find out which server leads each term, and when a server requests votes. */
final class RequestTap {

    private static final int APPEND = 1;
    private static final int VOTE = 2;
    private static final int HEADER_BYTES = Integer.BYTES + 1 + Long.BYTES;

    private final Server sender;
    private final Faults faults;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

    RequestTap(Server sender, Faults faults) {
        this.sender = sender;
        this.faults = faults;
    }

    /** A piece may contain a part of a frame, or several frames. */
    void sent(byte[] piece) {
        pending.writeBytes(piece);
        ByteBuffer rest = ByteBuffer.wrap(pending.toByteArray());
        while (rest.remaining() >= HEADER_BYTES && rest.remaining() >= Integer.BYTES + rest.getInt(rest.position())) {
            byte[] frame = new byte[Integer.BYTES + rest.getInt(rest.position())];
            rest.get(frame);
            read(frame);
        }
        pending.reset();
        pending.write(rest.array(), rest.position(), rest.remaining());
    }

    private void read(byte[] frame) {
        ByteBuffer body = ByteBuffer.wrap(frame, HEADER_BYTES, frame.length - HEADER_BYTES);
        try {
            switch (frame[Integer.BYTES]) {
                case APPEND -> appends(AppendEntriesRequestProto.parseFrom(body));
                case VOTE -> asksForVote(RequestVoteRequestProto.parseFrom(body));
                default -> {}
            }
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException(malformed);
        }
    }

    private void appends(AppendEntriesRequestProto request) {
        if (request.getLeaderTerm() > 0 && sender.ledger().leads(sender, request.getLeaderTerm())) {
            faults.termBegins(sender.id());
        }
    }

    private void asksForVote(RequestVoteRequestProto request) {
        if (!request.getPreVote()) {
            faults.votesAreAsked();
        }
    }
}
