package io.paddock.server.http.transport;

import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;

/**
 * The properties of a request that decide how its reply is sent.
 *
 * @param depth the number of folders in the path of the request
 * @param isProxied whether the request has the signs of a reverse proxy, which may serve this port below a path
 * @param takesChunks whether the client understands chunked bodies
 */
record ReplyForm(int depth, boolean isProxied, boolean takesChunks, boolean isHead) {
    private static final String LOCATION = "location";
    static final List<String> PROXY_HEADERS = List.of(
            "via",
            "forwarded",
            "x-forwarded-for",
            "x-forwarded-host",
            "x-forwarded-prefix",
            "x-forwarded-proto",
            "x-real-ip");

    static ReplyForm of(FullHttpRequest request) {
        // With its default settings, nginx adds no header, but sends HTTP/1.0.
        boolean isOld = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        String path = new QueryStringDecoder(request.uri()).rawPath();
        int slashes = path.length() - path.replace("/", "").length();
        return new ReplyForm(
                Math.max(0, slashes - 1),
                isOld || PROXY_HEADERS.stream().anyMatch(request.headers()::contains),
                !isOld,
                request.method().equals(HttpMethod.HEAD));
    }

    /** Behind a proxy, makes {@code Location} relative, so that it stays below the proxy's path. */
    HttpReply located(HttpReply reply) {
        String location = reply.headers().getOrDefault(LOCATION, "");
        return isProxied && location.startsWith("/")
                ? reply.with(LOCATION, "../".repeat(depth) + location.substring(1))
                : reply;
    }
}
