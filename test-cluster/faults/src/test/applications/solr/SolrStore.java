import io.paddock.cluster.faults.applications.RecordStore;
import io.paddock.cluster.faults.applications.StoreClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.apache.solr.client.solrj.SolrQuery;
import org.apache.solr.client.solrj.impl.CloudSolrClient;
import org.apache.solr.client.solrj.request.CollectionAdminRequest;
import org.apache.solr.client.solrj.response.CollectionAdminResponse;
import org.apache.solr.cloud.OverseerTaskProcessor;
import org.apache.solr.common.SolrInputDocument;
import org.apache.solr.common.cloud.SolrZkClient;
import org.apache.solr.common.cloud.ZkStateReader;

/** Collections with a replica of each shard on every node. */
final class SolrStore implements RecordStore {
    private static final int SHARDS = 2;
    private static final int ROWS_MAX = 100_000;

    private final CloudSolrClient client;
    private final SolrZkClient zookeeper;

    private SolrStore() throws IOException {
        client = new CloudSolrClient.Builder(
                        List.of(System.getProperty("ensemble").split(",")), Optional.empty())
                .build();
        zookeeper = ZkStateReader.from(client).getZkClient();
        zookeeper.uploadToZK(Path.of(System.getProperty("sources"), "configset"), "/configs/records", null);
    }

    public static void main(String[] nodes) {
        StoreClient.serve(SolrStore::new);
    }

    @Override
    public int nodes() {
        return client.getClusterStateProvider().getLiveNodes().size();
    }

    @Override
    public OptionalInt coordinator() throws Exception {
        // A node's name looks like 127.0.0.1:8983_solr.
        String name = OverseerTaskProcessor.getLeaderNode(zookeeper);
        return name == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(name.split("[:_]")[1]));
    }

    @Override
    public void create(String table) throws Exception {
        CollectionAdminRequest.Create request =
                CollectionAdminRequest.createCollection(table, "records", SHARDS, nodes());
        request.setWaitForFinalState(true);
        CollectionAdminResponse response = request.process(client);
        if (!response.isSuccess()) {
            throw new IOException("cannot create " + table + ": " + response);
        }
    }

    @Override
    public void write(String table, String record) throws Exception {
        client.add(table, new SolrInputDocument("id", record));
    }

    @Override
    public Set<String> read(String table) throws Exception {
        client.commit(table);
        Set<String> records = new TreeSet<>();
        client.query(table, new SolrQuery("*:*").setRows(ROWS_MAX))
                .getResults()
                .forEach(document -> records.add((String) document.get("id")));
        return records;
    }
}
