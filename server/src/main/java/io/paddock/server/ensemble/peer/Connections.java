package io.paddock.server.ensemble.peer;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.paddock.server.ensemble.protocol.PeerMessage;

/** Operations on connections without waiting for the result. Thread-safe. */
@SuppressWarnings(
        "FutureReturnValueIgnored") // The pipeline notices failures of writes and closes, as an exception or the end of
// the connection.
final class Connections {

    private Connections() {}

    /** Sends a message. A failure reaches the pipeline as an exception. */
    static void send(Channel channel, PeerMessage message) {
        channel.writeAndFlush(message, channel.voidPromise());
    }

    /** Sends bytes from this handler, past the handlers after it. A failure reaches the pipeline as an exception. */
    static void send(ChannelHandlerContext context, byte[] bytes) {
        context.writeAndFlush(Unpooled.wrappedBuffer(bytes), context.voidPromise());
    }

    /** Sends a message and closes the connection. */
    static void sendLast(Channel channel, PeerMessage message) {
        channel.writeAndFlush(message).addListener(done -> channel.close());
    }

    /** Closes the connection and notifies its handler. */
    static void close(Channel channel) {
        channel.close();
    }
}
