package io.paddock.server.http.console;

import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** A file of the console, as it is sent. Immutable. */
final class ConsoleFile {

    /**
     * The browser runs only scripts from these files, connects only to this server, and refuses to interpret a text as
     * HTML. So markup in a znode stays text, even if the console had a fault.
     */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "svg", "image/svg+xml");

    private static final int CHECKSUM_BYTES = 8;

    private final Map<String, String> headers;
    private final byte[] plain;
    private final byte[] compressed;

    private ConsoleFile(String name, byte[] content, String caching) {
        headers = Map.of(
                "content-type", TYPES.get(name.substring(name.lastIndexOf('.') + 1)),
                "cache-control", caching,
                "etag", "\"" + checksum(List.of(content)) + "\"",
                "vary", "accept-encoding",
                "content-security-policy", POLICY,
                "x-content-type-options", "nosniff",
                "referrer-policy", "no-referrer",
                "cross-origin-opener-policy", "same-origin",
                "cross-origin-resource-policy", "same-origin");
        plain = content;
        compressed = compress(content);
    }

    /** Returns the page, which browsers ask for each time. */
    static ConsoleFile page(byte[] content) {
        return new ConsoleFile("index.html", content, "no-cache");
    }

    /** Returns a file that never changes at its path. */
    static ConsoleFile lasting(String name, byte[] content) {
        return new ConsoleFile(name, content, "public, max-age=31536000, immutable");
    }

    HttpReply reply(HttpRequest request) {
        if (request.header("if-none-match").contains(headers.get("etag"))) {
            return new HttpReply(304, with("content-length", String.valueOf(plain.length)), new byte[0]);
        }
        return request.weight("accept-encoding", "gzip").orElse(0) > 0
                ? new HttpReply(200, with("content-encoding", "gzip"), compressed)
                : new HttpReply(200, headers, plain);
    }

    private Map<String, String> with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return all;
    }

    /** Returns a short text that changes with these contents. */
    static String checksum(List<byte[]> contents) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            contents.forEach(digest::update);
            return HexFormat.of().formatHex(digest.digest(), 0, CHECKSUM_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    private static byte[] compress(byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(out)) {
            zip.write(content);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }
}
