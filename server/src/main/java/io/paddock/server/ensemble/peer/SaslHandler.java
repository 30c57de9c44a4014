package io.paddock.server.ensemble.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.PeerAuthentication;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Authenticates the server that opened a connection before any {@link PeerMessage}, and then removes itself. Owned by
 * the event loop. The mechanism runs in other threads, because it may block.
 */
final class SaslHandler extends ByteToMessageDecoder {

    private final PeerAuthentication proof;
    private final Executor threads;
    /** Empty on the accepting side. */
    private final byte[] opening;

    private AuthenticationExchange exchange;
    private boolean isEvaluating;
    private boolean hasFailed;

    private SaslHandler(PeerAuthentication proof, Executor threads, byte[] opening) {
        this.proof = proof;
        this.threads = threads;
        this.opening = opening;
    }

    /** For a connection that another server has opened. That server may have to authenticate. */
    static SaslHandler accepting(PeerAuthentication proof, Executor threads) {
        return new SaslHandler(proof, threads, new byte[0]);
    }

    /** For a connection to {@code host}, to which this server authenticates. May block. */
    static SaslHandler connecting(PeerAuthentication proof, String host, Executor threads) throws IOException {
        AuthenticationExchange exchange = AuthenticationExchange.connecting(proof, host);
        SaslHandler handler = new SaslHandler(proof, threads, exchange.opening());
        handler.exchange = exchange;
        return handler;
    }

    private boolean isConnecting() {
        return opening.length > 0;
    }

    /** On the connecting side, the next handlers learn of the connection when this server is authenticated. */
    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (isConnecting()) {
            limitTime(context);
            Connections.send(context, opening);
        } else {
            context.fireChannelActive();
        }
    }

    private void limitTime(ChannelHandlerContext context) {
        ScheduledFuture<?> _ = context.executor()
                .schedule(
                        () -> fail(
                                context,
                                new IOException("the authentication took longer than " + AuthenticationExchange.LIMIT_MS
                                        + " ms")),
                        AuthenticationExchange.LIMIT_MS,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (hasFailed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            if (exchange == null) {
                begin(context, in);
            } else {
                receive(context, in);
            }
        } catch (IOException invalid) {
            fail(context, invalid);
        }
    }

    private void begin(ChannelHandlerContext context, ByteBuf in) throws IOException {
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        InetAddress peer = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        if (in.getInt(in.readerIndex()) == AuthenticationExchange.MAGIC) {
            in.skipBytes(Integer.BYTES);
            exchange = AuthenticationExchange.accepting(proof, peer);
            limitTime(context);
        } else if (proof.isRequired()) {
            proof.refused(peer, AuthenticationExchange.MISSING);
            fail(context, new IOException(AuthenticationExchange.MISSING));
        } else {
            context.pipeline().remove(this);
        }
    }

    private void receive(ChannelHandlerContext context, ByteBuf in) throws IOException {
        if (in.readableBytes() < AuthenticationExchange.HEADER_BYTES) {
            return;
        }
        byte[] header = new byte[AuthenticationExchange.HEADER_BYTES];
        in.getBytes(in.readerIndex(), header);
        int length = AuthenticationExchange.tokenBytes(header);
        if (isEvaluating) {
            throw new IOException("it did not wait for the reply during the authentication");
        }
        if (in.readableBytes() < header.length + length) {
            return;
        }
        byte[] token = new byte[length];
        in.skipBytes(header.length).readBytes(token);
        isEvaluating = true;
        threads.execute(() -> evaluate(context, header, token));
    }

    private void evaluate(ChannelHandlerContext context, byte[] header, byte[] token) {
        try {
            byte[] answer = exchange.next(header, token);
            context.executor().execute(() -> evaluated(context, answer));
        } catch (IOException failed) {
            context.executor().execute(() -> fail(context, failed));
        }
    }

    private void evaluated(ChannelHandlerContext context, byte[] answer) {
        isEvaluating = false;
        if (context.isRemoved() || hasFailed) {
            return;
        }
        if (answer.length > 0) {
            Connections.send(context, answer);
        }
        if (!exchange.refusal().isEmpty()) {
            fail(context, new IOException(exchange.refusal()));
        } else if (exchange.isOver()) {
            if (isConnecting()) {
                context.fireChannelActive();
            }
            context.pipeline().remove(this);
        }
    }

    /** The next handler closes the connection. */
    private void fail(ChannelHandlerContext context, IOException failure) {
        if (!hasFailed && !context.isRemoved()) {
            hasFailed = true;
            context.fireExceptionCaught(failure);
        }
    }

    /** A failure of TLS is the reason why the connection closes afterwards. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        hasFailed = true;
        context.fireExceptionCaught(cause);
    }

    /** The next handler keeps the last failure as the reason, so there must be only one. */
    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        if (isConnecting()) {
            fail(context, new IOException("it closed the connection during the authentication"));
        }
        super.channelInactive(context);
    }
}
