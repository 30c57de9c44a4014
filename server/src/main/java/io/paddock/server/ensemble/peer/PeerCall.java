package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.ensemble.protocol.QuestionCodec;
import io.paddock.tree.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A short connection to another server: a hello, and optionally one request. Owned by the event loop. */
final class PeerCall implements Conversation {

    private final CompletableFuture<PeerMessage.Welcome> welcome = new CompletableFuture<>();
    private final CompletableFuture<Bytes> answer = new CompletableFuture<>();
    private final Optional<PeerMessage> question;

    private PeerCall(Optional<PeerMessage> question) {
        this.question = question;
    }

    /** Sends only a hello. */
    static PeerCall greeting() {
        return new PeerCall(Optional.empty());
    }

    /** Requests the status. */
    static PeerCall statusRequest() {
        return new PeerCall(Optional.of(new PeerMessage.StatusRequest()));
    }

    /** Asks for something else that only the other server knows. */
    static PeerCall question(Question<?> question) {
        return new PeerCall(Optional.of(new PeerMessage.Question(QuestionCodec.encode(question))));
    }

    /** Requests a change of the members. */
    static PeerCall changeRequest(Bytes request) {
        return new PeerCall(Optional.of(new PeerMessage.ChangeRequest(request)));
    }

    /** Sends an invitation. The other server closes the connection instead of answering. */
    static PeerCall invitation(Bytes invitation) {
        return new PeerCall(Optional.of(new PeerMessage.Invitation(invitation)));
    }

    /** Reports why this server exits. The other server closes the connection instead of answering. */
    static PeerCall exitNotice(String reason) {
        return new PeerCall(Optional.of(new PeerMessage.Refusal(reason)));
    }

    CompletableFuture<PeerMessage.Welcome> welcome() {
        return welcome;
    }

    CompletableFuture<Bytes> answer() {
        return answer;
    }

    @Override
    public void welcomed(Channel channel, PeerMessage.Welcome greeting) {
        welcome.complete(greeting);
        if (question.isPresent()) {
            Connections.send(channel, question.get());
        } else {
            Connections.close(channel);
        }
    }

    @Override
    public void received(Channel channel, PeerMessage message) {
        if (message instanceof PeerMessage.StatusReply reply) {
            answer.complete(reply.bytes());
        } else if (message instanceof PeerMessage.ChangeReply reply) {
            answer.complete(reply.bytes());
        }
        Connections.close(channel);
    }

    @Override
    public void ended(Throwable cause) {
        welcome.completeExceptionally(cause);
        answer.completeExceptionally(cause);
    }
}
