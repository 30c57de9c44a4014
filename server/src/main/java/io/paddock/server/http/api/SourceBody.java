package io.paddock.server.http.api;

/** The source in a request for a plan, which is the only body that may be longer than {@code jute.maxbuffer}. */
final class SourceBody {
    /** The path of that request. */
    static final String PATH = "/v1/plans";

    /** A plan needs many times the memory of its source, so a small heap has a lower limit. */
    static final int BYTES_MAX = (int) Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 64);

    private SourceBody() {}
}
