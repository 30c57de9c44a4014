package io.paddock.server.http.api;

import io.paddock.json.JsonWriter;
import io.paddock.server.admin.monitor.JsonText;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpStream;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates replies. No browser guesses their type, runs their contents or stores them. Numbers of 64 bits are hexadecimal
 * texts, because JavaScript would round them.
 */
final class Json {

    /** The reply to a deletion. */
    static final HttpReply NO_CONTENT = new HttpReply(204, headers(Map.of()), new byte[0]);

    static final int NOT_MODIFIED = 304;

    private static final int ALWAYS_TEXT_BYTES = 32 << 10;
    private static final int CONTROLS_SHARE = 8;
    private static final String CHALLENGE = "www-authenticate";

    private Json() {}

    private static Map<String, String> headers(Map<String, String> more) {
        Map<String, String> headers = new HashMap<>(more);
        headers.put("cache-control", "no-store");
        headers.put("x-content-type-options", "nosniff");
        headers.put("content-security-policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        return headers;
    }

    /** Returns an object. */
    static HttpReply reply(int status, Map<String, ?> fields, Map<String, String> headers) {
        Optional<String> text = JsonText.of(fields);
        if (text.isEmpty()) {
            return failure(new Failure(
                    Failure.TOO_LONG,
                    "ReplyTooLong",
                    "the reply is too long for JSON; request fewer children, or data with Accept: " + ApiNames.RAW));
        }
        Map<String, String> all = headers(headers);
        all.put("content-type", "application/json");
        return new HttpReply(status, all, (text.get() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the data of a znode unchanged. */
    static HttpReply raw(Bytes data, String etag) {
        return new HttpReply(200, headers(Map.of("etag", etag, "content-type", ApiNames.RAW)), data.array());
    }

    /** Returns the reply to a read whose client has the current data. */
    static HttpReply notModified(String etag) {
        return new HttpReply(NOT_MODIFIED, headers(Map.of("etag", etag)), new byte[0]);
    }

    /** Returns a stream of events that ends after these. */
    static HttpReply events(byte[] events) {
        return new HttpReply(200, headers(Map.of("content-type", ApiNames.EVENTS)), events);
    }

    /** Returns the beginning of a stream. */
    static HttpReply stream(String type, Consumer<HttpStream> stream) {
        // Otherwise nginx collects the events until its buffer is full.
        return HttpReply.stream(headers(Map.of("content-type", type, "x-accel-buffering", "no")), stream);
    }

    static HttpReply failure(Failure failure) {
        return failure(failure, Map.of());
    }

    /** Returns a failure with further fields. */
    static HttpReply failure(Failure failure, Map<String, String> more) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("error", failure.error());
        fields.put("message", failure.getMessage());
        failure.step().ifPresent(step -> fields.put("step", step));
        fields.putAll(more);
        Map<String, String> headers = new HashMap<>(failure.headers());
        if (failure.isPassing()) {
            headers.put("retry-after", "1");
        }
        if (failure.status() == Failure.LOGIN) {
            headers.put(CHALLENGE, "Basic realm=\"Paddock\", charset=\"UTF-8\"");
        }
        return reply(failure.status(), fields, headers);
    }

    /** Returns a reply after which a browser does not ask for a password. */
    static HttpReply withoutChallenge(HttpReply reply) {
        if (!reply.headers().containsKey(CHALLENGE)) {
            return reply;
        }
        Map<String, String> headers = new HashMap<>(reply.headers());
        headers.remove(CHALLENGE);
        return new HttpReply(reply.status(), headers, reply.body());
    }

    /** Returns the version of the data as an entity tag. */
    static String etag(ClientStat stat) {
        return "\"" + stat.version() + "\"";
    }

    /** Returns the fields of a znode without data. */
    static Map<String, Object> fields(String path, ClientStat stat) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("stat", stat(stat));
        return fields;
    }

    static JsonWriter.FlatObject stat(ClientStat stat) {
        return new StatJson(stat);
    }

    /** Adds the properties that ZooKeeper's stat does not show. */
    static void putKindAndSequence(Map<String, Object> fields, ZnodeStat stat) {
        ZnodeOwner.Kind kind = ZnodeOwner.kindOf(stat.owner());
        fields.put(
                "kind",
                switch (kind) {
                    case PERSISTENT -> "persistent";
                    case CONTAINER -> "container";
                    case TTL -> "ttl";
                    case EPHEMERAL -> "ephemeral";
                });
        if (kind == ZnodeOwner.Kind.TTL) {
            fields.put("ttl", ZnodeOwner.ttlMs(stat.owner()));
        }
        fields.put("nextSequence", stat.childCreates());
    }

    static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }

    /**
     * Adds the data of a znode and its encoding.
     *
     * @param encoding base64, or any other choice for text where that is possible
     */
    static void putData(Map<String, Object> fields, Bytes data, String encoding) {
        Optional<String> text = encoding.equals("base64") || isMostlyEscaped(data)
                ? Optional.empty()
                : MediaTypes.decoded(data.array(), StandardCharsets.UTF_8);
        if (data.isNull()) {
            fields.put("data", null);
        } else {
            fields.put("data", text.orElseGet(() -> Base64.getEncoder().encodeToString(data.array())));
        }
        fields.put("encoding", text.isPresent() ? "text" : "base64");
    }

    /** JSON needs six bytes for a control character. */
    private static boolean isMostlyEscaped(Bytes data) {
        if (data.length() <= ALWAYS_TEXT_BYTES) {
            return false;
        }
        int controls = 0;
        for (byte next : data.array()) {
            controls += Character.isISOControl(next) && !Character.isWhitespace(next) ? 1 : 0;
        }
        return controls > data.length() / CONTROLS_SHARE;
    }
}
