package io.paddock.server.http.api;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.client.ClientOrigin;
import io.paddock.server.client.LocalPort;
import io.paddock.server.http.api.DisconnectedException.Cause;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.server.request.wire.RequestWriter;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client inside this process with its own session. Its requests take effect in the order in which {@link #send} was
 * called, and each gets its reply, or a {@link DisconnectedException}. It sends no pings by itself.
 *
 * <p>Thread-safe. The fields belong to the event loop of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which its requests notice
public final class LocalClient {

    private static final Logger LOG = LoggerFactory.getLogger(LocalClient.class);
    private static final int TIMEOUT_PARTS = 3;

    private final ChannelFuture connected;
    private final Channel connection;
    private final CompletableFuture<Reply.Connected> session = new CompletableFuture<>();
    private final Map<Integer, CompletableFuture<Reply>> waiting = new HashMap<>();
    /** The keys of the waiting pings, whose replies all have the same xid. */
    private final Queue<Integer> pings = new ArrayDeque<>();

    private final boolean endsIdle;

    private int lastXid;
    private Cause cause = Cause.REFUSED;
    private boolean isEnding;
    private String reasonOfEnd = "the session is closing";
    private long usedNanos = System.nanoTime();

    /**
     * The session of a client.
     *
     * @param id the session to resume, 0 for a new one
     * @param endsIdle whether the client closes the session when it was not used for a third of its timeout. Otherwise,
     *     the session expires
     */
    public record SessionRequest(long id, Bytes password, int timeoutMs, boolean endsIdle) {}

    private LocalClient(LocalPort port, ClientOrigin caller, boolean endsIdle) {
        this.endsIdle = endsIdle;
        connected = port.connect(
                caller,
                new LengthFieldBasedFrameDecoder(Integer.MAX_VALUE, 0, Integer.BYTES, 0, Integer.BYTES),
                new Receiver());
        connection = connected.channel();
    }

    /**
     * Connects a client, without waiting for its session.
     *
     * @param credentials {@code user:password} for the scheme digest, empty for none
     */
    public static LocalClient connect(LocalPort port, ClientOrigin caller, SessionRequest session, Bytes credentials) {
        LocalClient client = new LocalClient(port, caller, session.endsIdle());
        client.inLoop(() -> {
            client.connection.write(RequestWriter.handshake(session.id(), session.password(), session.timeoutMs()));
            if (credentials.length() > 0) {
                client.connection.write(RequestWriter.request(0, new Call.Authenticate("digest", credentials)));
            }
            client.connection.flush();
        });
        return client;
    }

    /** Runs tasks in the event loop, in the order of the calls, once the connection exists. */
    private void inLoop(Runnable task) {
        connected.addListener(_ -> task.run());
    }

    /** Returns the session once it is open. */
    public CompletableFuture<Reply.Connected> session() {
        return session.copy();
    }

    /** Sends a request. The future fails with a {@link DisconnectedException} if the connection ends first. */
    public CompletableFuture<Reply> send(Call call) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        inLoop(() -> send(call, reply));
        return reply;
    }

    private void send(Call call, CompletableFuture<Reply> reply) {
        if (isEnding) {
            reply.completeExceptionally(ended(false));
            return;
        }
        usedNanos = System.nanoTime();
        lastXid = lastXid == Integer.MAX_VALUE ? 1 : lastXid + 1;
        waiting.put(lastXid, reply);
        if (call.kind() == Call.Kind.PING) {
            pings.add(lastXid);
        }
        connection.writeAndFlush(RequestWriter.request(lastXid, call));
    }

    private DisconnectedException ended(boolean wasSent) {
        return new DisconnectedException(cause, wasSent, reasonOfEnd);
    }

    /** Runs a task after the connection has ended. */
    public void whenEnded(Runnable task) {
        connection.closeFuture().addListener(closed -> task.run());
    }

    /** Closes the session, which deletes its ephemerals, after the requests that were sent. */
    public CompletableFuture<Reply> close() {
        CompletableFuture<Reply> closed = send(new Call.Write(new Command.CloseSession()));
        inLoop(() -> isEnding = true);
        return closed;
    }

    /** Closes the connection. A session that is still open will expire. */
    void disconnect() {
        inLoop(connection::close);
    }

    /** Receives replies. */
    private final class Receiver extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws IOException {
            if (session.isDone()) {
                take(Reply.of(ByteBufUtil.getBytes(frame)));
                return;
            }
            Reply.Connected opened = Reply.Connected.read(frame);
            if (opened.sessionId() == 0) {
                cause = Cause.NO_SESSION;
                return;
            }
            cause = Cause.ENDED;
            session.complete(opened);
            if (endsIdle) {
                closeIfIdle(TimeUnit.MILLISECONDS.toNanos(opened.timeoutMs()) / TIMEOUT_PARTS);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
            LOG.error(
                    "malformed reply to a client in this process; closing its connection. Report it with this log",
                    fault);
            context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            isEnding = true;
            reasonOfEnd = LocalPort.endReasonOf(context.channel());
            session.completeExceptionally(ended(false));
            boolean wasTaken = cause == Cause.ENDED;
            waiting.values().forEach(reply -> reply.completeExceptionally(ended(wasTaken)));
            waiting.clear();
        }
    }

    private void take(Reply reply) {
        if (reply.error() == ErrorCode.AUTH_FAILED || reply.error() == ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH) {
            cause = Cause.AUTHENTICATION;
        } else if (reply.xid() != ReplyWriter.XID_AUTH) {
            usedNanos = System.nanoTime();
            int xid = reply.xid() == ReplyWriter.XID_PING ? pings.remove() : reply.xid();
            waiting.remove(xid).complete(reply);
        }
    }

    private void closeIfIdle(long idleNanos) {
        long leftNanos = waiting.isEmpty() ? idleNanos - (System.nanoTime() - usedNanos) : idleNanos;
        if (leftNanos > 0) {
            connection.eventLoop().schedule(() -> closeIfIdle(idleNanos), leftNanos, TimeUnit.NANOSECONDS);
        } else if (!isEnding) {
            close();
        }
    }
}
