package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class FourLetterReplyTest {

    /** Otherwise lists for clients that have left would keep the next operator waiting. */
    @Test
    void aLongReplyEndsSoonAfterItsClientHasLeft() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        ChannelHandlerContext context = channel.pipeline().firstContext();
        FourLetterReply reply = new FourLetterReply(context, 1_000, () -> {});
        byte[] portion = new byte[64 << 10];
        channel.close().syncUninterruptibly();
        reply.write(portion, 0, portion.length);

        assertThatThrownBy(() -> reply.write(portion, 0, portion.length)).isInstanceOf(ClientGoneException.class);
    }
}
