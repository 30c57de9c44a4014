package io.paddock.server.http.transport;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import java.util.Optional;

/** Collects the body of a request, and explains the refusal of one that is too long. Owned by the event loop of the connection. */
@SuppressWarnings("FutureReturnValueIgnored") // a failure ends the connection
final class BodyAggregator extends HttpObjectAggregator {
    private static final int TOO_LONG = 413;

    private final HttpService.Limits limits;

    /** A body of unknown length has the highest limit here, and its service checks the exact one. */
    BodyAggregator(HttpService.Limits limits) {
        super(limits.ownBodyLimits().values().stream().reduce(limits.bodyBytesMax(), Math::max));
        this.limits = limits;
    }

    @Override
    protected boolean isContentLengthInvalid(HttpMessage start, int highest) {
        return super.isContentLengthInvalid(start, ownLimit(start).orElse(limits.bodyBytesMax()));
    }

    private Optional<Integer> ownLimit(HttpMessage start) {
        return start instanceof io.netty.handler.codec.http.HttpRequest request
                ? Optional.ofNullable(limits.ownBodyLimits().get(request.uri().split("\\?", 2)[0]))
                : Optional.empty();
    }

    /** Answers a client that asks before it sends its body, as curl does with a long one. */
    @Override
    protected Object newContinueResponse(HttpMessage start, int highest, ChannelPipeline pipeline) {
        Object answer = super.newContinueResponse(start, ownLimit(start).orElse(limits.bodyBytesMax()), pipeline);
        if (answer instanceof FullHttpResponse empty && empty.status().code() == TOO_LONG) {
            empty.release();
            return HttpConversation.response(refusal(start));
        }
        return answer;
    }

    /** The rest of a body with a known length is discarded. Another one may never end, so its connection closes. */
    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        HttpReply reply = oversized instanceof FullHttpMessage
                ? refusal(oversized).with("connection", "close")
                : refusal(oversized);
        context.writeAndFlush(HttpConversation.response(reply)).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    /** Netty would read on until a request is whole, and so collect pipelined bodies while an earlier request waits. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
    }

    private HttpReply refusal(HttpMessage start) {
        String limit = ownLimit(start).map(bytes -> bytes + " bytes").orElse("jute.maxbuffer allows");
        return HttpReply.error(TOO_LONG, "RequestTooLong", "the request is larger than " + limit);
    }
}
