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

    /** A long frame is written in pieces. No piece contains parts of two frames. */
    void sent(byte[] piece) {
        pending.writeBytes(piece);
        byte[] frame = pending.toByteArray();
        if (frame.length >= HEADER_BYTES
                && frame.length >= Integer.BYTES + ByteBuffer.wrap(frame).getInt()) {
            pending.reset();
            read(frame);
        }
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
