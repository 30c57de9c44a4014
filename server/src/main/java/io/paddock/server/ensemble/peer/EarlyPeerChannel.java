package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.ensemble.protocol.QuestionCodec;
import io.paddock.server.ensemble.protocol.Responder;
import io.paddock.server.process.EventLoops;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second port of a server that has no replicated state yet. It carries only questions and snapshots, with the encryption
 * and authentication of {@link PeerChannel}, and can ask servers that run that one. It records nothing. Thread-safe.
 */
public final class EarlyPeerChannel implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyPeerChannel.class);

    private final PeerSettings settings;
    private final PeerTransport transport;
    private final Acceptance acceptance;
    private final long incarnation = System.currentTimeMillis();

    /** Answers the other servers. May wait for the disk. */
    public interface Answers extends Responder {

        /** Returns the checkpoints that other servers may fetch. */
        Optional<SnapshotFiles> snapshots();
    }

    /** Opens no socket. */
    public EarlyPeerChannel(PeerSettings settings, EventLoops loops, FatalHandler fatal) {
        this.settings = settings;
        this.transport = new PeerTransport(settings, loops.first());
        this.acceptance = new Acceptance(() -> Quorum.of(settings.voters()), () -> false, fatal);
    }

    /** Starts listening, unless the server is standalone. */
    public void listen(Answers answers) throws IOException {
        transport.listen(() -> new Inbound(answers));
    }

    /** Asks another server. Fails if the connection does, or stays silent. */
    public <R> CompletableFuture<Optional<R>> call(int server, Question<R> question) {
        PeerCall call = PeerCall.question(question);
        dial(server, PeerMessage.Purpose.PROBE, call);
        return call.answer().thenApply(reply -> QuestionCodec.decodeReply(question, reply));
    }

    /** Copies the newest checkpoint of another server to {@code target}. Empty if it has none. */
    public CompletableFuture<Optional<LogPosition>> fetch(int server, Path target) {
        SnapshotReceiver receiver = new SnapshotReceiver(target, transport::blocking);
        dial(server, PeerMessage.Purpose.FETCH, receiver);
        return receiver.result();
    }

    private void dial(int server, PeerMessage.Purpose purpose, Conversation conversation) {
        PeerMessage.Hello hello =
                new PeerMessage.Hello(settings.cluster(), settings.serverId(), incarnation, 0, purpose);
        transport.dial(
                settings.others().get(server),
                new Initiator(hello, server, conversation, acceptance),
                conversation::ended);
    }

    /** Closes the connection at any other request, so a server that runs Raft takes this one to be down. */
    private final class Inbound extends SimpleChannelInboundHandler<PeerMessage> {
        private final Answers answers;
        private boolean isWelcomed;
        private Optional<SnapshotSender> sender = Optional.empty();

        private Inbound(Answers answers) {
            super(PeerMessage.class);
            this.answers = answers;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, PeerMessage message) {
            if (!(isWelcomed ? serve(context.channel(), message) : greet(context.channel(), message))) {
                Connections.close(context.channel());
            }
        }

        private boolean greet(Channel channel, PeerMessage message) {
            isWelcomed = message instanceof PeerMessage.Hello hello
                    && hello.cluster().equals(settings.cluster())
                    && hello.purpose() != PeerMessage.Purpose.JOIN;
            if (isWelcomed) {
                Connections.send(
                        channel,
                        new PeerMessage.Welcome(
                                settings.serverId(), incarnation, 0, MembershipStatus.NOT_YET, settings.roster()));
            }
            return isWelcomed;
        }

        private boolean serve(Channel channel, PeerMessage message) {
            if (message instanceof PeerMessage.Question question) {
                transport.blocking(() -> Connections.send(
                        channel, new PeerMessage.StatusReply(QuestionCodec.answer(question.bytes(), answers))));
                return true;
            }
            if (message.kind() == PeerMessage.Kind.PING) {
                Connections.send(channel, new PeerMessage.Pong());
                return true;
            }
            if (message.kind() == PeerMessage.Kind.SNAPSHOT_REQUEST && sender.isEmpty()) {
                sender = answers.snapshots().map(files -> new SnapshotSender(files, channel, transport::blocking));
                sender.ifPresent(created -> created.start(Map.of()));
                return sender.isPresent();
            }
            if (message.kind() == PeerMessage.Kind.SNAPSHOT_ACK && sender.isPresent()) {
                sender.get().acknowledged();
                return true;
            }
            return false;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof IdleStateEvent) {
                Connections.close(context.channel());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            LOG.debug("closing the connection from {}", context.channel().remoteAddress(), failure);
            Connections.close(context.channel());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            sender.ifPresent(SnapshotSender::stop);
        }
    }

    @Override
    public void close() {
        try {
            transport.close();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
