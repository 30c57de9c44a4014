package io.paddock.cluster.kubernetes;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** One HTTP probe of a container, with the period, time-out and threshold of its specification. Owned by the pod's thread. */
final class Probe {
    private final JsonNode specification;
    private final URI address;
    private long dueNanos = System.nanoTime();
    private int failures;
    private boolean hasSucceeded;

    /** @param kind such as {@code readinessProbe}; a container without that probe always passes it */
    Probe(JsonNode container, String kind, String host) {
        specification = container.path(kind);
        String port = specification.at("/httpGet/port").asString();
        for (JsonNode declared : container.path("ports")) {
            if (declared.path("name").asString().equals(port)) {
                port = declared.get("containerPort").asString();
            }
        }
        address = URI.create("http://" + host + ":" + port
                + specification.at("/httpGet/path").asString());
        hasSucceeded = specification.isMissingNode();
        dueNanos += TimeUnit.SECONDS.toNanos(
                specification.path("initialDelaySeconds").asInt());
    }

    /** Sends the request if it is due. */
    void run() {
        if (specification.isMissingNode() || System.nanoTime() - dueNanos < 0) {
            return;
        }
        dueNanos = System.nanoTime()
                + TimeUnit.SECONDS.toNanos(specification.get("periodSeconds").asInt());
        failures = isAnswered() ? 0 : failures + 1;
        hasSucceeded |= failures == 0;
    }

    private boolean isAnswered() {
        int timeoutMs = specification.get("timeoutSeconds").asInt() * 1_000;
        try {
            HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            connection.setRequestProperty("Connection", "close");
            int status = connection.getResponseCode();
            connection.disconnect();
            return status == HttpURLConnection.HTTP_OK;
        } catch (IOException unanswered) {
            return false;
        }
    }

    /** Returns whether it has succeeded, and has not reached its threshold since. */
    boolean passes() {
        return hasSucceeded && !hasFailed();
    }

    /** Returns whether it has failed as often in a row as its threshold. */
    boolean hasFailed() {
        return failures >= specification.path("failureThreshold").asInt(1);
    }
}
