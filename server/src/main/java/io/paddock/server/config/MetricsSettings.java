package io.paddock.server.config;

import java.util.List;

/**
 * Whether and where Prometheus finds metrics, {@code metricsProvider.*}.
 *
 * @param listen {@code metricsProvider.httpHost} and {@code metricsProvider.httpPort}; {@link HostPort#NONE} unless {@code paddock.metrics} or
 *     ZooKeeper's provider for Prometheus is set
 * @param includesJvm {@code metricsProvider.exportJvmInfo}
 * @param tls the settings for TLS if {@code admin.needClientAuth} requires certificates, or {@link TlsSettings#NONE}
 */
public record MetricsSettings(HostPort listen, boolean includesJvm, TlsSettings tls) {
    private static final String CLASS = "metricsProvider.className";
    static final String PROMETHEUS = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

    /** ZooKeeper 3.9.5's providers that report only to {@code mntr}, or not at all. */
    private static final List<String> SILENT = List.of(
            "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider",
            "org.apache.zookeeper.metrics.impl.NullMetricsProvider");

    static MetricsSettings from(SettingSource source, ConfigEnvironment.TextFiles files) throws ConfigException {
        String provider = source.text(CLASS);
        if (!provider.equals(PROMETHEUS) && !SILENT.contains(provider)) {
            source.warn(
                    source.find(CLASS).orElseThrow(),
                    "has no effect: metrics are exported to Prometheus, with " + PROMETHEUS
                            + ", and by the four-letter command mntr");
        }
        HostPort place =
                new HostPort(source.text("metricsProvider.httpHost"), source.number("metricsProvider.httpPort"));
        boolean isWanted = source.flag("paddock.metrics") || provider.equals(PROMETHEUS);
        return new MetricsSettings(
                isWanted ? place : HostPort.NONE,
                source.flag("metricsProvider.exportJvmInfo"),
                isWanted && source.flag(AdminServerSettings.CLIENT_AUTH)
                        ? TlsSettings.ofOperators(source, files, AdminServerSettings.CLIENT_AUTH, true)
                        : TlsSettings.NONE);
    }
}
