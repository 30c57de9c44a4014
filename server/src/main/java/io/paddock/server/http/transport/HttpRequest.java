package io.paddock.server.http.transport;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A whole request.
 *
 * @param method in upper case
 * @param path without percent-encoding
 * @param parameters the first value of each parameter of the query
 * @param headers the first value of each header, or all values of one that is a list, by name in lower case
 * @param repeated the parameters and headers that the request has more than once
 * @param body the decoded body, which may be empty; not copied
 * @param client the other end of the connection
 * @param isSecure whether the connection uses TLS
 * @param certificate the client's certificate, if the server verified one
 * @param streamedBody replaces {@code body} if the service {@link HttpService#streamsBodyAt asks for that}
 * @param departure completes if the client closes its side of the connection before the reply, which it may still read
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HttpRequest(
        String method,
        String path,
        Map<String, String> parameters,
        Map<String, String> headers,
        Repeated repeated,
        byte[] body,
        InetSocketAddress client,
        boolean isSecure,
        Optional<X509Certificate> certificate,
        Optional<StreamedBody> streamedBody,
        CompletableFuture<Void> departure) {
    private static final Pattern WEIGHT = Pattern.compile("(?i);\\s*q=(\\d(?:\\.\\d*)?|\\.\\d+)");

    /** Names of parameters, and of headers in lower case. */
    public record Repeated(Set<String> parameters, Set<String> headers) {}

    /** Creates a request whose body has arrived, and which repeats nothing. */
    public HttpRequest(
            String method,
            String path,
            Map<String, String> parameters,
            Map<String, String> headers,
            byte[] body,
            InetSocketAddress client,
            boolean isSecure,
            Optional<X509Certificate> certificate) {
        this(
                method,
                path,
                parameters,
                headers,
                new Repeated(Set.of(), Set.of()),
                body,
                client,
                isSecure,
                certificate,
                Optional.empty(),
                new CompletableFuture<>());
    }

    /** Returns a header, or an empty text if there is none. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /**
     * Returns the weight that a header such as {@code Accept} gives to the first of these names that it lists.
     *
     * @param names the most specific one first
     */
    public OptionalDouble weight(String header, String... names) {
        if (!headers.containsKey(header)) {
            return OptionalDouble.empty();
        }
        String[] items = header(header).split(",", -1);
        for (String name : names) {
            for (String item : items) {
                if (item.split(";", 2)[0].strip().equalsIgnoreCase(name)) {
                    Matcher weight = WEIGHT.matcher(item);
                    return OptionalDouble.of(weight.find() ? Double.parseDouble(weight.group(1)) : 1);
                }
            }
        }
        return OptionalDouble.empty();
    }

    /** Returns whether the request shows that it has passed a proxy. */
    public boolean isProxied() {
        return !Collections.disjoint(headers.keySet(), ReplyForm.PROXY_HEADERS);
    }

    /** Returns whether a browser states that a page of another site has caused this request. */
    public boolean isFromOtherSite() {
        return !List.of("", "same-origin", "none").contains(header("sec-fetch-site"));
    }

    /** Without values that may be secret. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
