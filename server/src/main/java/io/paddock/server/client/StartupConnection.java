package io.paddock.server.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.paddock.server.request.wire.FourLetterCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A connection to a server that does not serve clients yet. It replies only to a four-letter command. A client that
 * wants a session is disconnected, as by a ZooKeeper 3.9.5 without a leader, and tries another server. Owned by its
 * event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure closes the connection
final class StartupConnection extends ByteToMessageDecoder {

    private final FourLetterAnswers words;
    private final int timeoutMs;
    private boolean isAnswered;

    StartupConnection(FourLetterAnswers words, int timeoutMs) {
        this.words = words;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) throws Exception {
        context.executor().schedule(() -> context.close(), timeoutMs, TimeUnit.MILLISECONDS);
        super.channelActive(context);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> none) {
        if (isAnswered) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        Optional<FourLetterCommand> word = FourLetterCommand.of(in.getInt(in.readerIndex()));
        boolean hasArgument = word.equals(Optional.of(FourLetterCommand.STMK));
        if (hasArgument && in.readableBytes() < Integer.BYTES + FourLetterCommand.STMK_ARGUMENT_BYTES) {
            return;
        }
        long argument = hasArgument ? in.getLong(in.readerIndex() + Integer.BYTES) : 0;
        in.skipBytes(in.readableBytes());
        isAnswered = true;
        StringWriter answer = new StringWriter();
        word.ifPresent(known -> words.answer(known, argument, new PrintWriter(answer)));
        context.writeAndFlush(Unpooled.wrappedBuffer(answer.toString().getBytes(StandardCharsets.UTF_8)))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /** A client may close its sending side before it gets the reply, like {@code nc -N}. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        super.userEventTriggered(context, event);
        if (event == ChannelInputShutdownEvent.INSTANCE && !isAnswered) {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
