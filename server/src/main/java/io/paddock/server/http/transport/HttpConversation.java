package io.paddock.server.http.transport;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Processes the requests of one connection, one after the other. Owned by its event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failure ends the connection
final class HttpConversation extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConversation.class);
    /** The limit for replies in memory that the clients of all connections have not read. */
    static final long UNSENT_BYTES_MAX = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);
    /** Shorter replies are sent even beyond that limit. */
    private static final int SHORT_BYTES = 64 << 10;

    static final HttpReply LATER = HttpReply.error(
                    503, "ConnectionLoss", "too many requests or replies are in transit; retry later, or request less")
            .with("retry-after", "1");

    private static final HttpReply MALFORMED = HttpReply.error(
            400,
            "BadArguments",
            "the request is not valid HTTP, or has a first line of more than 4 KB or headers of more than 8 KB,"
                    + " or more than " + FewHeaders.MAX + " headers");

    private static final HttpReply BADLY_ENCODED = HttpReply.error(
            400, "BadArguments", "the URL has a % without two hexadecimal digits; write a percent sign as %25");

    /** Several lines of one of these headers form one list. */
    private static final Set<String> LISTS =
            Set.of("accept", "accept-encoding", "content-encoding", "if-match", "if-none-match", "transfer-encoding");

    private static final Pattern NOT_ASCII = Pattern.compile("[\\x80-\\xff]");

    /** The address of a client without a socket, as in tests. */
    private static final InetSocketAddress NOWHERE = new InetSocketAddress(0);

    private final HttpService service;
    private final BodyMemory bodies;
    private final AtomicLong unsentBytes;
    private boolean isAnswering;
    /** Whether the connection can deliver no further requests. */
    private boolean hasAskedAll;

    /** That of the current request. */
    private CompletableFuture<Void> departure = new CompletableFuture<>();

    private CompletableFuture<Void> answered = CompletableFuture.completedFuture(null);
    private int bodyBytes;

    /** @param unsentBytes shared by all connections */
    HttpConversation(HttpService service, BodyMemory bodies, AtomicLong unsentBytes) {
        this.service = service;
        this.bodies = bodies;
        this.unsentBytes = unsentBytes;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        context.channel().config().setAutoRead(false);
        isAnswering = true;
        if (request.decoderResult().isFailure()) {
            hasAskedAll = true;
            send(context, MALFORMED);
            return;
        }
        Optional<StreamedBody> body = BodyStreamer.bodyOf(request);
        Consumer<HttpReply> sender =
                reply -> send(context, body.map(rest -> rest.endWith(reply)).orElse(reply));
        departure = hasAskedAll ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        HttpRequest whole;
        try {
            whole = whole(context.pipeline(), request);
        } catch (IllegalArgumentException malformed) {
            LOG.debug("malformed URI: {}", request.uri(), malformed);
            sender.accept(BADLY_ENCODED);
            return;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        answered = done;
        bodyBytes = whole.body().length;
        try {
            service.answer(whole, reply -> {
                done.complete(null);
                if (reply.stream().isPresent()) {
                    ReplyForm form = ReplyForm.of(request);
                    context.executor().execute(() -> HttpStream.begin(context, reply, form));
                } else {
                    sender.accept(
                            reply.headers().containsKey("location")
                                    ? ReplyForm.of(request).located(reply)
                                    : reply);
                }
            });
        } catch (RejectedExecutionException stopping) {
            context.close();
        }
    }

    private HttpRequest whole(ChannelPipeline connection, FullHttpRequest request) {
        QueryStringDecoder uri =
                QueryStringDecoder.builder().semicolonIsNormalChar(true).build(escaped(request.uri()));
        HttpRequest.Repeated repeated = new HttpRequest.Repeated(new HashSet<>(), new HashSet<>());
        Map<String, String> parameters = new LinkedHashMap<>();
        uri.parameters().forEach((name, values) -> {
            parameters.put(name, values.get(0));
            if (values.size() > 1) {
                repeated.parameters().add(name);
            }
        });
        Map<String, String> headers = new HashMap<>();
        for (Map.Entry<String, String> header : request.headers()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (headers.containsKey(name)) {
                repeated.headers().add(name);
            }
            headers.merge(name, header.getValue(), (first, next) -> LISTS.contains(name) ? first + "," + next : first);
        }
        if (request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            // The only sign of nginx with its default settings.
            headers.putIfAbsent("via", "1.0 unknown");
        }
        Optional<SslHandler> tls = Optional.ofNullable(connection.get(SslHandler.class));
        return new HttpRequest(
                request.method().name(),
                uri.path(),
                parameters,
                headers,
                repeated,
                ByteBufUtil.getBytes(request.content()),
                connection.channel().remoteAddress() instanceof InetSocketAddress address ? address : NOWHERE,
                tls.isPresent(),
                tls.flatMap(handler -> certificate(handler.engine())),
                BodyStreamer.bodyOf(request),
                departure);
    }

    /** Some clients send UTF-8 without percent-encoding it. Netty has made a character of each of those bytes. */
    private static String escaped(String uri) {
        if (ByteBufUtil.utf8Bytes(uri) == uri.length()) {
            return uri;
        }
        return NOT_ASCII
                .matcher(uri)
                .replaceAll(one -> "%" + Integer.toHexString(one.group().charAt(0)));
    }

    private static Optional<X509Certificate> certificate(SSLEngine engine) {
        try {
            return engine.getSession().getPeerCertificates()[0] instanceof X509Certificate own
                    ? Optional.of(own)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    /** Thread-safe. The next request is processed only after the whole reply was sent. */
    private void send(ChannelHandlerContext context, HttpReply reply) {
        int bytes = reply.body().length;
        long total = unsentBytes.addAndGet(bytes);
        if (total > UNSENT_BYTES_MAX && total > bytes && bytes > SHORT_BYTES) {
            unsentBytes.addAndGet(-bytes);
            send(context, LATER);
            return;
        }
        context.writeAndFlush(response(reply)).addListener(sent -> {
            unsentBytes.addAndGet(-bytes);
            goOn(context);
        });
    }

    private void goOn(ChannelHandlerContext context) {
        isAnswering = false;
        // If the next request has arrived already, this starts it.
        context.channel().config().setAutoRead(true);
        closeIfDone(context);
    }

    private void closeIfDone(ChannelHandlerContext context) {
        if (hasAskedAll && !isAnswering) {
            context.close();
        }
    }

    static FullHttpResponse response(HttpReply reply) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()), Unpooled.wrappedBuffer(reply.body()));
        setHeaders(response, reply);
        // A reply without a body may state the length of the one that it stands for.
        if (reply.status() != HttpResponseStatus.NO_CONTENT.code()
                && reply.status() != HttpResponseStatus.NOT_MODIFIED.code()
                && !response.headers().contains(HttpHeaderNames.CONTENT_LENGTH)) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
        }
        return response;
    }

    static void setHeaders(HttpResponse response, HttpReply reply) {
        reply.headers().forEach((name, value) -> response.headers().set(name, value));
        response.headers().set(HttpHeaderNames.DATE, DateHeader.now());
    }

    /** Runs a task on any thread once the current request has its answer, or at once if there is none. */
    void afterAnswer(Runnable task) {
        answered.thenRun(task);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        bodies.keep(bodyBytes, answered);
        departure.complete(null);
        context.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent silence) {
            if (isClientsFault(context, silence)) {
                context.close();
            }
        } else if (event instanceof ChannelInputShutdownEvent) {
            hasAskedAll = true;
            departure.complete(null);
            closeIfDone(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /**
     * Returns whether the connection is idle because of the client: it sent no request, or does not read the reply. The
     * server may also need long to create a reply.
     */
    private boolean isClientsFault(ChannelHandlerContext context, IdleStateEvent silence) {
        boolean isSending = !context.channel().isWritable();
        // Only after the second event is it certain that the client has read nothing since the first one.
        return isSending ? !silence.isFirst() : !isAnswering;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("an HTTP connection failed", cause);
        context.close();
    }
}
