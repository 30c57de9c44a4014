package io.paddock.cluster.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.past.PastCodec;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Reads the past through the reserved path, as any ZooKeeper client can. */
public record PastClient(ZooKeeper client) {
    /** Begins a query, and waits for its outcome. */
    public PastStatus await(String query) throws KeeperException, InterruptedException {
        Deadline deadline = Deadline.in(Duration.ofMinutes(10));
        PastStatus status = PastStatus.parse(get(query));
        while (status.state() == PastStatus.State.RUNNING && !deadline.hasPassed()) {
            Deadline.pause();
            status = PastStatus.parse(get(String.valueOf(status.id())));
        }
        return status;
    }

    /** Returns the result of a query that has succeeded, and releases it. */
    public byte[] result(PastStatus status) throws KeeperException, InterruptedException {
        assertThat(status.state()).as(status.message()).isEqualTo(PastStatus.State.DONE);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part = get(status.id() + "/0"); part.length > 0; part = get(status.id() + "/" + all.size())) {
            all.writeBytes(part);
        }
        get(status.id() + "/end");
        return all.toByteArray();
    }

    List<PastRecord> records(String query) throws KeeperException, InterruptedException, IOException {
        List<PastRecord> records = new ArrayList<>();
        PastCodec.read(result(await(query)), records::add);
        return records;
    }

    /** Sends one request. */
    public byte[] get(String argument) throws KeeperException, InterruptedException {
        return client.getData("/zookeeper/paddock/past/" + argument, false, null);
    }
}
