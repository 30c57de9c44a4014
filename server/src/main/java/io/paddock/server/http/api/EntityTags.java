package io.paddock.server.http.api;

import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code If-Match} or {@code If-None-Match}: a star, or a list of tags. Immutable.
 *
 * <p>The usual tag is the version, such as {@code "3"}, which a write can demand. It cannot prove that a copy is current,
 * because a znode that is created again has the same versions again. An <i>exact</i> tag can, because it adds the mzxid.
 *
 * @param tags without their quotes; empty for a star
 */
record EntityTags(List<String> tags) {
    static final int ANY_VERSION = -1;

    /** A znode would need two billion changes to reach it. */
    private static final int NO_VERSION = Integer.MIN_VALUE;

    /** A proxy that compresses a reply marks its tag as weak (nginx), or adds the encoding to it (Apache, Caddy). */
    private static final Pattern TAG =
            Pattern.compile("\\G[\\s,]*+(?:W/)?\"([^\"]*?)(?:-(?:gzip|br|zstd))?\"\\s*+(?:,[\\s,]*+|$)");

    private static final Pattern VERSION = Pattern.compile("0|[1-9]\\d{0,8}");

    /** Returns the value of a header, if the request has it. */
    static Optional<EntityTags> of(Exchange exchange, Parameter header) throws Failure {
        Optional<String> text = exchange.text(header);
        if (text.isEmpty() || text.get().equals("*")) {
            return text.map(_ -> new EntityTags(List.of()));
        }
        List<String> tags = new ArrayList<>();
        Matcher tag = TAG.matcher(text.get());
        for (int end = 0; end < text.get().length(); end = tag.end()) {
            if (!tag.find()) {
                throw Failure.badRequest(header.text() + " must be * or a list of tags in quotes, such as \"3\"");
            }
            tags.add(tag.group(1));
        }
        return Optional.of(new EntityTags(List.copyOf(tags)));
    }

    /** Returns the exact tag, in its quotes. */
    static String exact(int version, long mzxid) {
        return '"' + exactText(version, mzxid) + '"';
    }

    private static String exactText(int version, long mzxid) {
        return version + "." + Long.toHexString(mzxid);
    }

    boolean isStar() {
        return tags.isEmpty();
    }

    boolean matches(int version, long mzxid) {
        return isStar() || tags.contains(Integer.toString(version)) || matchesExactly(version, mzxid);
    }

    boolean matchesExactly(int version, long mzxid) {
        return tags.contains(exactText(version, mzxid));
    }

    /**
     * Returns the version that a write must demand. If no tag matches, the write fails by itself, and with the right
     * error for a client that may not see the znode.
     */
    int versionFor(Exchange exchange, String path) throws Failure {
        if (isStar()) {
            return ANY_VERSION;
        }
        if (tags.size() == 1 && VERSION.matcher(tags.getFirst()).matches()) {
            return Integer.parseInt(tags.getFirst());
        }
        exchange.call(new Call.Sync(Bytes.EMPTY));
        return exchange.server()
                .permissions()
                .stat(path)
                .filter(stat -> matches(stat.version(), stat.mzxid()))
                .map(stat -> stat.version())
                .orElse(NO_VERSION);
    }
}
