package io.paddock.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Situations of an operator who runs a server as a service. */
final class OperatorTrialsTest {

    @Test
    void aTakenMetricsPortIsAWarningWithTheRemedyAndSigtermExitsWithStatusZero() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                    .embedded()
                    .withConfig(
                            "metricsProvider.className",
                            "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                    .withConfig("metricsProvider.httpHost", "127.0.0.1")
                    .withConfig("metricsProvider.httpPort", String.valueOf(taken.getLocalPort()));
            try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
                assertThat(Files.readString(ensemble.server(1).log()))
                        .contains(
                                "this server serves clients, but cannot serve metrics over HTTP: cannot listen on /127.0.0.1:"
                                        + taken.getLocalPort())
                        .contains("Another process listens there: stop it");

                assertThat(ensemble.server(1).stop()).isZero();
            }
        }
    }
}
