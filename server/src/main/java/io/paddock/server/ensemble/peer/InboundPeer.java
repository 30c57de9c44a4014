package io.paddock.server.ensemble.peer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.ensemble.address.Announcement;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.RollbackCounters;
import io.paddock.server.ensemble.protocol.AnnouncementCodec;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.LeaseVersion;
import io.paddock.server.ensemble.protocol.OtherVersionException;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import io.paddock.server.ensemble.protocol.QuestionCodec;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles a connection that another server has opened. Owned by the event loop. */
final class InboundPeer extends SimpleChannelInboundHandler<PeerMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(InboundPeer.class);

    private static final int REFUSALS_LOGGED_MAX = 1_000;
    private static final long REFUSED_PAUSE_MS = 500;

    /**
     * The parts that all connections share.
     *
     * @param refusals the refusals that were logged
     */
    record Host(
            PeerSettings settings,
            AddressBook book,
            PeerSearch search,
            Admission admission,
            DuplicateIdDetector duplicates,
            Set<String> refusals,

            SnapshotFiles snapshots,
            PeerHandler handler,
            Executor blocking,
            FatalHandler fatal) {}

    private enum State {
        AWAIT_HELLO,
        GREETING,
        OPEN,
        CLOSING
    }

    private final Host host;
    private State state = State.AWAIT_HELLO;
    private int server;
    private long incarnation;
    private SnapshotSender sender;

    InboundPeer(Host host) {
        super(PeerMessage.class);
        this.host = host;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerMessage message) {
        switch (state) {
            case AWAIT_HELLO -> {
                if (message.kind() == PeerMessage.Kind.HELLO) {
                    greet(context, (PeerMessage.Hello) message);
                } else {
                    Connections.close(context.channel());
                }
            }
            case GREETING -> Connections.close(context.channel());
            case OPEN -> {
                if (isOutdated()) {
                    refuse(context, Release.refusalOf(server));
                } else {
                    serve(context, message);
                }
            }
            case CLOSING -> {}
        }
    }

    private void greet(ChannelHandlerContext context, PeerMessage.Hello hello) {
        if (!hello.cluster().equals(host.settings().cluster())) {
            refuse(context, "this is the ensemble " + host.settings().cluster() + ", not " + hello.cluster());
            return;
        }
        if (hello.server() == host.settings().serverId()) {
            refuse(context, "this is server " + hello.server() + " itself: two servers have the same id");
            return;
        }
        server = hello.server();
        incarnation = hello.incarnation();
        if (isOutdated()) {
            refuse(context, Release.refusalOf(server));
            return;
        }
        state = State.GREETING;
        host.blocking().execute(() -> remember(context, hello));
    }

    private boolean isOutdated() {
        return host.admission().outdatedPeers().containsStart(server, incarnation);
    }

    /** Runs outside the event loop, because the other server must be recorded on disk before it gets a reply. */
    private void remember(ChannelHandlerContext context, PeerMessage.Hello hello) {
        try {
            RollbackCounters counters = host.admission().state().record().counters();
            long lastSeen = counters.seenOf(hello.server());
            Optional<PeerAddress> rival =
                    host.duplicates().find(hello, counters.starts().getOrDefault(hello.server(), 0L));
            if (rival.isPresent()) {
                refuse(context, RefusedException.sameId(hello.server(), rival.get()));
                return;
            }
            if (hello.purpose() == PeerMessage.Purpose.JOIN) {
                if (!host.admission().recordStart(hello.server(), hello.incarnation())) {
                    Connections.close(context.channel());
                    return;
                }
                host.duplicates().joined(hello.server(), hostOf(context));
            }
            context.executor().execute(() -> welcome(context, lastSeen));
        } catch (IOException e) {
            host.fatal().halt("could not record which servers have connected", e);
        }
    }

    private static String hostOf(ChannelHandlerContext context) {
        return ((InetSocketAddress) context.channel().remoteAddress())
                .getAddress()
                .getHostAddress();
    }

    private void welcome(ChannelHandlerContext context, long lastSeen) {
        state = State.OPEN;
        Connections.send(
                context.channel(),
                new PeerMessage.Welcome(
                        host.settings().serverId(),
                        host.admission().incarnation(),
                        lastSeen,
                        host.handler().standing(server),
                        host.book().roster()));
    }

    private void refuse(ChannelHandlerContext context, String reason) {
        if (isNew(hostOf(context) + " " + reason)) {
            LOG.warn(
                    "refused the server at {}: {}; check paddock.clusterName, myid and the release of that server",
                    hostOf(context),
                    reason);
        }
        Connections.sendLast(context.channel(), new PeerMessage.Refusal(reason));
    }

    /**
     * All later writes of the sender wait for this batch. It stops serving if its connections keep breaking, and sends the
     * batch on each new one, so the pause limits that load.
     */
    private void refuseBatch(ChannelHandlerContext context, int bytes) {
        LOG.error(
                "server {} sent a batch of {} bytes, more than {}: all servers need the same jute.maxbuffer",
                server,
                bytes,
                host.handler().batchBytesMax());
        state = State.CLOSING;
        Future<?> _ = context.executor()
                .schedule(() -> Connections.close(context.channel()), REFUSED_PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private void logExit(ChannelHandlerContext context, String reason) {
        if (isNew(server + " " + reason)) {
            LOG.warn("server {} exits: {}", server, reason);
        }
        Connections.close(context.channel());
    }

    /** The other server, or its service manager, tries again every few seconds. */
    private boolean isNew(String refusal) {
        return host.refusals().size() < REFUSALS_LOGGED_MAX && host.refusals().add(refusal);
    }

    private void serve(ChannelHandlerContext context, PeerMessage message) {
        switch (message.kind()) {
            case BATCH -> {
                byte[] batch = ((PeerMessage.ForwardedBatch) message).bytes().array();
                if (batch.length > host.handler().batchBytesMax()) {
                    refuseBatch(context, batch.length);
                } else if (!host.handler().onBatch(server, batch)) {
                    Connections.send(context.channel(), new PeerMessage.NotLeader());
                }
            }
            case SESSION_REPORT -> LOG.debug("server {} has not applied the format of the ensemble yet", server);
            case LEASE_REQUEST, LEASE_REQUEST_2 -> renew(context, (PeerMessage.Renewal) message);
            case PING -> Connections.send(context.channel(), new PeerMessage.Pong());
            case STATUS_REQUEST ->
                Connections.send(
                        context.channel(), new PeerMessage.StatusReply(Bytes.of(PeerStatusCodec.encode(status()))));
            case INVITATION -> {
                byte[] text = ((PeerMessage.Invitation) message).bytes().array();
                host.admission().invited(PeerAnswer.decode(new String(text, StandardCharsets.UTF_8)));
                Connections.close(context.channel());
            }
            case QUESTION -> answer(context, (PeerMessage.Question) message);
            case CHANGE_REQUEST -> change(context, (PeerMessage.ChangeRequest) message);
            case REFUSAL -> logExit(context, ((PeerMessage.Refusal) message).reason());
            case SNAPSHOT_REQUEST -> send(context, Map.of());
            case SNAPSHOT_RESUMPTION -> send(context, ((PeerMessage.SnapshotResumption) message).held());
            case SNAPSHOT_ACK -> {
                if (sender == null) {
                    Connections.close(context.channel());
                } else {
                    sender.acknowledged();
                }
            }
            case HELLO,
                    WELCOME,
                    NOT_LEADER,
                    LEASE_GRANT,
                    PONG,
                    STATUS_REPLY,
                    CHANGE_REPLY,
                    SNAPSHOT_NONE,
                    SNAPSHOT_LISTING,
                    SNAPSHOT_CHUNK,
                    SNAPSHOT_FILE_END -> {
                LOG.warn("server {} sent an unexpected {} message; report it with this log", server, message.kind());
                Connections.close(context.channel());
            }
        }
    }

    private void renew(ChannelHandlerContext context, PeerMessage.Renewal renewal) {
        host.handler()
                .onLeaseRequest(server, renewal.request())
                .ifPresent(grant -> Connections.send(context.channel(), new PeerMessage.Lease(grant)));
    }

    private PeerStatus status() {
        host.admission().noteStartOf(server, incarnation);
        return host.handler()
                .status()
                .forAskerAt(host.book().hostOf(server), host.admission().answer(server));
    }

    private void answer(ChannelHandlerContext context, PeerMessage.Question question) {
        if (question.equals(LeaseVersion.QUESTION)) {
            Connections.send(context.channel(), LeaseVersion.CONFIRMATION);
            return;
        }
        Optional<Announcement> heard = AnnouncementCodec.decode(question.bytes());
        if (heard.isPresent() && server >= EnsembleMember.ID_MIN && server <= EnsembleMember.ID_MAX) {
            host.search().hear(server, heard.get());
            Connections.send(
                    context.channel(), new PeerMessage.StatusReply(host.search().announcement()));
            return;
        }
        host.blocking().execute(() -> {
            Bytes answer = QuestionCodec.answer(question.bytes(), host.handler());
            Connections.send(context.channel(), new PeerMessage.StatusReply(answer));
        });
    }

    /**
     * May take long. The reply is sent when it is done. If the other server has disconnected, it asks the new leader.
     */
    private void change(ChannelHandlerContext context, PeerMessage.ChangeRequest message) {
        ChangeRequest request = ChangeRequest.decode(message.bytes().array());
        host.blocking().execute(() -> {
            ChangeAnswer answer = host.handler().onChangeRequest(server, request);
            Connections.send(context.channel(), new PeerMessage.ChangeReply(Bytes.of(answer.encode())));
        });
    }

    private void send(ChannelHandlerContext context, Map<PeerMessage.SnapshotFile, Long> held) {
        if (sender != null) {
            Connections.close(context.channel());
            return;
        }
        LOG.info("sending a snapshot to server {}", server);
        sender = new SnapshotSender(host.snapshots(), context.channel(), host.blocking());
        sender.start(held);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent idle && idle.state() == IdleState.READER_IDLE) {
            Connections.close(context.channel());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof OtherVersionException) {
            refuse(context, failure.getMessage());
            return;
        }
        if (failure instanceof PeerFraming.MissingChecksumException) {
            refuse(context, Release.refusalOf(server));
            return;
        }
        // The connection broke or received invalid data. The other server opens a new one.
        LOG.debug("closing the connection from {}", context.channel().remoteAddress(), failure);
        Connections.close(context.channel());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (sender != null) {
            sender.stop();
        }
    }
}
