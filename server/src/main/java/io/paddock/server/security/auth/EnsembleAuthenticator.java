package io.paddock.server.security.auth;

import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The scheme ensemble. It proves nothing, but disconnects a client that names another ensemble without a reply, so that
 * the client tries another server (ZooKeeper 3.9.5's {@code EnsembleAuthenticationProvider}).
 */
public final class EnsembleAuthenticator implements Authenticator {

    /** The name of the scheme. */
    public static final String SCHEME = "ensemble";

    private final List<String> names;
    private final ServerStatistics statistics;

    /** Accepts every client if there are no names. */
    public EnsembleAuthenticator(List<String> names, ServerStatistics statistics) {
        this.names = List.copyOf(names);
        this.statistics = statistics;
    }

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public Proof prove(Bytes credentials, String address) {
        String name = new String(credentials.array(), StandardCharsets.UTF_8);
        if (name.isEmpty() || names.isEmpty()) {
            statistics.count(Counter.ENSEMBLE_AUTH_SKIP);
            return Proof.of();
        }
        boolean isKnown = names.contains(name);
        statistics.count(isKnown ? Counter.ENSEMBLE_AUTH_SUCCESS : Counter.ENSEMBLE_AUTH_FAIL);
        return isKnown ? Proof.of() : Proof.STRANGER;
    }
}
