package io.paddock.cluster.bench.crowd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.paddock.cluster.bench.steady.Connector;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import io.paddock.cluster.wire.Xid;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A session that keeps its watches and repeats its unanswered requests when it reconnects. Owned by the connector's thread. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection, which starts the next one.
final class WatchingSession {
    /** ZooKeeper's Java client also waits for a random time of up to a second. */
    private static final int RETRY_MS_MAX = 1000;
    /** An address has about 28,000 ephemeral ports, and closed connections keep theirs for a minute. */
    private static final int SESSIONS_PER_SOURCE = 250;

    private static final int SOURCES = 250;

    private final int number;
    private final Connector connector;
    private final Supplier<InetSocketAddress> server;
    private final SplittableRandom random;
    private final List<String> watches = new ArrayList<>();
    private final List<Pending> unanswered = new ArrayList<>();
    private Optional<HandshakeReply> identity = Optional.empty();
    private Optional<Channel> open = Optional.empty();
    private long lastZxid;
    private int lastXid;
    private boolean isExpired;
    private int events;
    private int faults;
    private int reconnects;

    WatchingSession(int number, Connector connector, Supplier<InetSocketAddress> server) {
        this.number = number;
        this.connector = connector;
        this.server = server;
        this.random = new SplittableRandom(number);
    }

    void connect() {
        InetSocketAddress source = new InetSocketAddress("127.0.0." + (2 + number / SESSIONS_PER_SOURCE % SOURCES), 0);
        IdleStateHandler timer =
                new IdleStateHandler(Crowd.TIMEOUT_MS * 2L / 3, Crowd.TIMEOUT_MS / 3, 0, TimeUnit.MILLISECONDS);
        connector.connectFrom(source, server.get(), timer, new Connection()).addListener(attempt -> {
            if (!attempt.isSuccess()) {
                connector.retry(this::connect, random.nextInt(RETRY_MS_MAX));
            }
        });
    }

    void watch() {
        for (int place = 0; place < Crowd.WATCHES; place++) {
            String path = Crowd.path(number * Crowd.WATCHES + place);
            submit(new Pending(Requests.watchData(++lastXid, path), List.of(path)));
        }
        open.ifPresent(Channel::flush);
    }

    void sync() {
        submit(new Pending(Requests.sync(++lastXid, "/"), List.of()));
        open.ifPresent(Channel::flush);
    }

    private void submit(Pending pending) {
        unanswered.add(pending);
        open.ifPresent(channel -> channel.write(buffer(pending.request().frame())));
    }

    private static ByteBuf buffer(Bytes frame) {
        return Unpooled.wrappedBuffer(frame.toArray());
    }

    Census census() {
        if (isExpired) {
            return new Census(0, 1, 0, events, faults, reconnects);
        }
        boolean isServed = open.isPresent() && unanswered.isEmpty();
        return new Census(isServed ? 0 : 1, 0, watches.size(), events, faults, reconnects);
    }

    private void resume(Channel channel, HandshakeReply reply) {
        if (identity.isPresent()) {
            reconnects++;
        }
        identity = Optional.of(reply);
        open = Optional.of(channel);
        unanswered.removeIf(pending -> pending.request().xid() == Xid.SET_WATCHES);
        if (!watches.isEmpty()) {
            Bytes body = new WireWriter()
                    .int64(lastZxid)
                    .texts(watches)
                    .texts(List.of())
                    .texts(List.of())
                    .toBytes();
            unanswered.add(0, new Pending(new Request(Xid.SET_WATCHES, OpCode.SET_WATCHES, body), List.of()));
        }
        unanswered.forEach(pending -> channel.write(buffer(pending.request().frame())));
        channel.flush();
    }

    private void receive(Received item) {
        if (item instanceof Received.Event event) {
            if (watches.remove(event.path())) {
                events++;
            } else {
                faults++;
            }
        } else if (item instanceof Received.Reply reply && reply.xid() != Xid.PING) {
            Pending pending = unanswered.remove(0);
            lastZxid = Math.max(lastZxid, reply.zxid());
            if (reply.error() == 0 && reply.xid() == pending.request().xid()) {
                watches.addAll(pending.watches());
            } else {
                faults++;
            }
        }
    }

    /** A request, with the watches that exist once it has succeeded. */
    private record Pending(Request request, List<String> watches) {}

    private final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            Handshake handshake = identity.map(reply -> Handshake.forSession(reply, Crowd.TIMEOUT_MS, lastZxid))
                    .orElseGet(() -> Handshake.forNewSession(Crowd.TIMEOUT_MS));
            context.writeAndFlush(buffer(handshake.frame()));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            Bytes bytes = Bytes.copyOf(ByteBufUtil.getBytes(frame));
            if (open.isPresent()) {
                receive(Received.of(bytes));
                return;
            }
            HandshakeReply reply = HandshakeReply.of(bytes);
            if (reply.isAccepted()) {
                resume(context.channel(), reply);
            } else {
                isExpired = identity.isPresent();
                context.close();
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof IdleStateEvent idle) {
                if (idle.state() == IdleState.READER_IDLE) {
                    context.close();
                } else if (open.isPresent()) {
                    context.writeAndFlush(buffer(Request.ping().frame()));
                }
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!(cause instanceof IOException)) {
                faults++;
            }
            context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            int pauseMs = open.isPresent() ? 0 : random.nextInt(RETRY_MS_MAX);
            open = Optional.empty();
            if (!isExpired) {
                connector.retry(WatchingSession.this::connect, pauseMs);
            }
        }
    }
}
