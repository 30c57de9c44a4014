package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/** All clients of one migration. Owned by the thread of the test. */
final class Applications implements AutoCloseable {
    static final long SEED = Long.getLong("paddock.seed", 1);

    private final Site site;
    private final Bank bank;
    private final List<Application> all = new ArrayList<>();

    /** Starts the load and a client with an ephemeral and watches. */
    Applications(Site site) throws Exception {
        this.site = site;
        all.add(new PlainHolder(site.connectString()));
        bank = new Bank(site.connectString(), SEED);
        // Its check comes first, because it waits until all servers are up to date.
        all.add(0, bank);
        site.beforeEachStop(bank::hurry);
    }

    void add(Application application) {
        all.add(application);
    }

    /** Adds the clients that need a current ZooKeeper, and waits until they hold their locks. */
    void addAllKinds() throws Exception {
        add(new KazooHolders(site.connectString()));
        add(new CuratorHolders(site.connectString()));
        add(new SpecialZnodes(site.connectString(), true));
        check("started");
    }

    Bank bank() {
        return bank;
    }

    /** Checks all clients, and the data of all machines. */
    void check(String stage) throws Exception {
        check(stage, site.machines());
    }

    /** Checks all clients, and the data of these machines. */
    void check(String stage, List<Machine> running) throws Exception {
        List<OfficialClient> sessions = new ArrayList<>();
        try {
            for (Machine machine : running) {
                sessions.add(OfficialClient.connect(machine.zooKeeper().connectString(), Site.SESSION_TIMEOUT_MS));
            }
            List<ZooKeeper> servers =
                    sessions.stream().map(OfficialClient::zookeeper).toList();
            for (Application application : all) {
                application.check(stage, servers);
            }
        } finally {
            sessions.forEach(OfficialClient::close);
        }
    }

    /** Gives up all locks and leaderships, and checks that the waiting clients get them. */
    void release() throws Exception {
        for (Application application : all) {
            application.release();
        }
    }

    static void awaitDeletion(ZooKeeper client, String path) throws Exception {
        await(client, path, false);
    }

    static void awaitCreation(ZooKeeper client, String path) throws Exception {
        await(client, path, true);
    }

    private static void await(ZooKeeper client, String path, boolean exists) throws Exception {
        Deadline deadline = Deadline.in(TIMEOUT);
        while ((Application.whenConnected(() -> client.exists(path, false)) != null) != exists) {
            assertThat(deadline.hasPassed())
                    .as("the deadline for the %s of %s has passed", exists ? "creation" : "deletion", path)
                    .isFalse();
            Deadline.pause();
        }
    }

    @Override
    public void close() throws IOException {
        for (Application application : all) {
            application.close();
        }
    }
}
