package io.paddock.cluster.faults.applications;

import io.paddock.cluster.ensemble.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** How to start an application, and where its nodes register. */
enum Application {
    KAFKA("KafkaStore", "/brokers/ids"),
    SOLR("SolrStore", "/live_nodes"),
    HBASE("HBaseStore", "/hbase/rs");

    private final String clientClass;
    private final String registryPath;

    Application(String clientClass, String registryPath) {
        this.clientClass = clientClass;
        this.registryPath = registryPath;
    }

    String clientClass() {
        return clientClass;
    }

    /** Returns the znode with one ephemeral child for each node. */
    String registryPath() {
        return registryPath;
    }

    Path sources() {
        return Path.of("src", "test", "applications", name().toLowerCase(Locale.ROOT))
                .toAbsolutePath();
    }

    /** Returns the JVM arguments for each process of a node. */
    List<List<String>> nodePrograms(int port, String connectString) {
        return switch (this) {
            case KAFKA ->
                List.of(List.of(
                        "kafka.Kafka",
                        sources().resolve("server.properties").toString(),
                        "--override=broker.id=" + port,
                        "--override=listeners=PLAINTEXT://127.0.0.1:" + port,
                        "--override=log.dirs=data-" + port,
                        "--override=zookeeper.connect=" + connectString));
            case SOLR -> List.of(List.of("-DzkHost=" + connectString, "-Dport=" + port, "SolrNode"));
            case HBASE ->
                List.of(
                        List.of("-Dport=" + port, "org.apache.hadoop.hbase.master.HMaster", "start"),
                        List.of(
                                "-Dport=" + FreePorts.next(),
                                "org.apache.hadoop.hbase.regionserver.HRegionServer",
                                "start"));
        };
    }
}
