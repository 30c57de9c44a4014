import io.paddock.cluster.faults.applications.RecordStore;
import io.paddock.cluster.faults.applications.StoreClient;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;

/** Tables with three regions. */
final class HBaseStore implements RecordStore {
    private static final byte[] COLUMN = {'c'};
    private static final byte[][] SPLITS = {{'3'}, {'6'}};

    private final Connection connection;
    private final Admin admin;

    private HBaseStore() throws IOException {
        connection = ConnectionFactory.createConnection();
        admin = connection.getAdmin();
    }

    public static void main(String[] nodes) {
        StoreClient.serve(HBaseStore::new);
    }

    @Override
    public int nodes() throws IOException {
        return admin.getRegionServers().size();
    }

    @Override
    public OptionalInt coordinator() throws IOException {
        return OptionalInt.of(admin.getMaster().getPort());
    }

    @Override
    public void create(String table) throws IOException {
        admin.createTable(
                TableDescriptorBuilder.newBuilder(TableName.valueOf(table))
                        .setColumnFamily(ColumnFamilyDescriptorBuilder.of(COLUMN))
                        .build(),
                SPLITS);
    }

    @Override
    public void write(String table, String record) throws IOException {
        byte[] bytes = Bytes.toBytes(record);
        try (Table rows = connection.getTable(TableName.valueOf(table))) {
            rows.put(new Put(bytes).addColumn(COLUMN, COLUMN, bytes));
        }
    }

    @Override
    public Set<String> read(String table) throws IOException {
        Set<String> records = new TreeSet<>();
        try (Table rows = connection.getTable(TableName.valueOf(table));
                ResultScanner scanner = rows.getScanner(COLUMN)) {
            scanner.forEach(row -> records.add(Bytes.toString(row.value())));
        }
        return records;
    }
}
