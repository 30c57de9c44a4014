package io.paddock.server.process;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Function;

/**
 * Recognises TLS by the first byte of a connection, and then removes itself. A TLS handshake starts with byte 22. In
 * ZooKeeper's protocol and between servers, this would be a frame of more than 300 MB, and it is not a letter of a
 * four-letter command.
 *
 * <p>Owned by the event loop of the connection.
 */
public final class TlsDetector extends ChannelInboundHandlerAdapter {

    private static final int TLS_HANDSHAKE = 22;

    private final Function<Channel, ChannelHandler> tls;

    /** Takes the function that creates the TLS handler of a connection. */
    public TlsDetector(Function<Channel, ChannelHandler> tls) {
        this.tls = tls;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf first = (ByteBuf) message;
        if (!first.isReadable()) {
            first.release();
            return;
        }
        if (first.getByte(first.readerIndex()) == TLS_HANDSHAKE) {
            ChannelHandler handler = tls.apply(context.channel());
            context.pipeline().replace(this, "tls", handler);
            context.pipeline().fireChannelRead(first);
        } else {
            context.pipeline().remove(this);
            context.fireChannelRead(first);
        }
    }
}
