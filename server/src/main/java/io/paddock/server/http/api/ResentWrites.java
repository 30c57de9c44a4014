package io.paddock.server.http.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.http.transport.HttpRequest;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Rejects the second copy of a write. Thread-safe.
 *
 * <p>If a connection ends before the reply, a browser sends the request again on another one, even a {@code POST}, and its
 * page can neither prevent nor see that. The copy would create a second sequential znode, or get an error that denies the
 * success of the first. So a page gives each write a random name. The copy follows at once, so only the latest names
 * are kept, and no replies, which could contain passwords.
 */
final class ResentWrites {
    private static final String HEADER = "X-Send-Once";
    private static final int NAME_CHARS_MAX = 64;
    private static final int NAMES_MAX = 4096;

    @GuardedBy("this")
    private final SequencedSet<String> names = new LinkedHashSet<>();

    /** Fails if an earlier request has had the name of this one. */
    void check(HttpRequest request) throws Failure {
        String name = request.header(ApiNames.lower(HEADER));
        if (name.length() > NAME_CHARS_MAX) {
            throw Failure.badRequest(HEADER + " must have at most " + NAME_CHARS_MAX + " characters");
        }
        if (!name.isEmpty() && !isNew(name)) {
            throw new Failure(
                    Failure.CONFLICT,
                    "Resent",
                    "this request has arrived before, and its write may have been executed");
        }
    }

    private synchronized boolean isNew(String name) {
        boolean isNew = names.add(name);
        if (names.size() > NAMES_MAX) {
            names.removeFirst();
        }
        return isNew;
    }
}
