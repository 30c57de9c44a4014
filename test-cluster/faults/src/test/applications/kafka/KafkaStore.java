import io.paddock.cluster.faults.applications.RecordStore;
import io.paddock.cluster.faults.applications.StoreClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Topics with a replica on every broker. */
final class KafkaStore implements RecordStore {
    private static final int PARTITIONS = 3;

    private final Map<String, Object> settings;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;

    private KafkaStore(List<String> brokers) {
        settings = Map.of("bootstrap.servers", brokers, "acks", "all");
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    public static void main(String[] brokers) {
        StoreClient.serve(() -> new KafkaStore(List.of(brokers)));
    }

    @Override
    public int nodes() throws Exception {
        return admin.describeCluster().nodes().get().size();
    }

    @Override
    public OptionalInt coordinator() throws Exception {
        Node controller = admin.describeCluster().controller().get();
        return controller == null ? OptionalInt.empty() : OptionalInt.of(controller.port());
    }

    @Override
    public void create(String table) throws Exception {
        admin.createTopics(List.of(new NewTopic(table, PARTITIONS, (short) nodes())))
                .all()
                .get();
    }

    @Override
    public void write(String table, String record) throws Exception {
        producer.send(new ProducerRecord<>(table, record, record)).get();
    }

    @Override
    public Set<String> read(String table) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(table, number))
                .toList();
        Set<String> records = new TreeSet<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> records.add(record.value()));
            }
        }
        return records;
    }
}
