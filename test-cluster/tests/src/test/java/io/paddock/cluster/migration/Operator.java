package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Migrates with the scripts, there and back, and makes mistakes. A step must keep the tree and its protection, or fail while
 * the old service runs. It must then succeed once the mistake is undone. Owned by the thread of the test.
 */
final class Operator {
    static final List<String> STEPS = List.of("prepare", "switch", "back");
    /** The only address that may read the secret. No client has it. */
    static final String OTHER_ADDRESS = "127.0.0.9";

    private final Path home;
    private final Site site;
    private final Machine last;
    private final Map<String, Stat> written = new TreeMap<>();
    private final List<Repair> repairs = new ArrayList<>();
    private final List<String> outputs = new CopyOnWriteArrayList<>();

    private Operator(Path home, Site site) {
        this.home = home;
        this.site = site;
        this.last = site.machines().get(site.machines().size() - 1);
    }

    /** Returns the output of all commands. */
    static String migrate(Path home, int servers, List<Slip> slips) throws Exception {
        List<String> outputs = new ArrayList<>();
        EnsembleSettings settings =
                Site.settings(servers).withSteadyLeader().withConfig("autopurge.purgeInterval", "0");
        Site.run(settings, site -> {
            Operator operator = new Operator(home, site);
            try {
                operator.followRunbook(slips);
            } finally {
                for (Machine machine : site.machines()) {
                    operator.killPaddock(machine);
                }
                outputs.addAll(operator.outputs);
                Files.write(operator.last.paddock().config().resolveSibling("commands.log"), outputs);
            }
        });
        return String.join("\n", outputs);
    }

    private void followRunbook(List<Slip> slips) throws Exception {
        site.startZooKeepers(site.machines());
        try (OfficialClient client = connect(last)) {
            List<ACL> acl = new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ALL, new Id("ip", OTHER_ADDRESS))));
            client.zookeeper().create("/secret", new byte[1], acl, CreateMode.PERSISTENT);
        }
        write(Site.SNAP_COUNT + 5);
        for (String step : STEPS) {
            repairs.clear();
            for (Slip slip : slips) {
                if (slip.precedes(step)) {
                    slip.make(this, site, last);
                }
            }
            if (!attempt(step)) {
                assertThat(last.zooKeeper().isAlive()
                                || (step.equals("back") && paddockOf(last).isPresent()))
                        .as("the old service runs after %s", outputs.get(outputs.size() - 1))
                        .isTrue();
                assertSameTree(last);
                for (Repair repair : repairs) {
                    repair.run();
                }
                assertThat(attempt(step)).as("%s", outputs).isTrue();
            }
            for (Machine machine : site.machines()) {
                assertSameTree(machine);
            }
        }
    }

    /** Begins with the last machine, and returns false if that rejects the step. The others skip {@code prepare}. */
    private boolean attempt(String step) throws Exception {
        if (step.equals("switch")) {
            return switchAll();
        }
        if (run(last, step).status() != 0) {
            return false;
        }
        if (step.equals("back")) {
            for (Machine machine : site.allExcept(last)) {
                succeed(machine, step);
            }
            site.resumeZooKeepers();
        }
        return true;
    }

    private boolean switchAll() throws Exception {
        ExecutorService terminals = Executors.newCachedThreadPool();
        try {
            Future<ChildCommand.Result> first = terminals.submit(() -> switchOver(last));
            Deadline.in(TIMEOUT)
                    .await(
                            "the first switch acts",
                            () -> first.isDone() || !last.zooKeeper().isAlive());
            if (first.isDone() && first.get().status() != 0) {
                return false;
            }
            List<Future<ChildCommand.Result>> all = new ArrayList<>(List.of(first));
            site.allExcept(last).forEach(machine -> all.add(terminals.submit(() -> switchOver(machine))));
            for (Future<ChildCommand.Result> one : all) {
                assertThat(one.get().status()).as(one.get().output()).isZero();
            }
            return true;
        } finally {
            terminals.shutdown();
        }
    }

    private ChildCommand.Result switchOver(Machine machine) throws Exception {
        return run(machine, "switch", "--stop", "kill " + machine.zooKeeper().pid());
    }

    String succeed(Machine machine, String step) throws Exception {
        ChildCommand.Result result = run(machine, step);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    ChildCommand.Result run(Machine machine, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HEAP=256m",
                "SERVER_JVMFLAGS=" + Site.SCRIPT_OPTIONS + " " + Site.NO_WARM_UP + " -Djute.maxbuffer=4000000",
                home.resolve("bin/migrate.sh").toString()));
        command.addAll(List.of(words));
        command.add(machine.paddock().config().toString());
        ChildCommand.Result result = ChildCommand.run(command, TIMEOUT.multipliedBy(2));
        outputs.add(result.output());
        return result;
    }

    void onRejection(Repair repair) {
        repairs.add(repair);
    }

    void write(int count) throws Exception {
        try (OfficialClient client = connect(site.machines().get(0))) {
            for (int i = 0; i < count; i++) {
                create(client, "/n" + written.size(), 10);
            }
        }
    }

    /** Writes more than ZooKeeper can load with its default limit. */
    void writeLarge() throws Exception {
        try (OfficialClient client = connect(last)) {
            create(client, "/large", 3_000_000);
        }
        onRejection(() -> {
            try (OfficialClient client = connect(last)) {
                written.put("/large", client.zookeeper().setData("/large", new byte[1], -1));
            }
        });
    }

    private void create(OfficialClient client, String path, int bytes) throws Exception {
        Stat stat = new Stat();
        client.zookeeper().create(path, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
        written.put(path, stat);
    }

    void assertSameTree(Machine machine) throws Exception {
        try (OfficialClient client = connect(machine)) {
            ZooKeeper server = client.zookeeper();
            assertThat(Application.whenConnected(() -> server.getChildren("/", false))
                            .size())
                    .as("the number of znodes at %s", machine.paddock().connectString())
                    .isEqualTo(written.size() + 2);
            for (Map.Entry<String, Stat> znode : written.entrySet()) {
                assertThat(Application.whenConnected(() -> server.exists(znode.getKey(), false)))
                        .as(znode.getKey())
                        .isEqualTo(znode.getValue());
            }
            assertThatThrownBy(
                            () -> Application.whenConnected(() -> server.getData("/secret", false, null)),
                            "reading the secret")
                    .isInstanceOfAny(
                            KeeperException.NoAuthException.class, KeeperException.MarshallingErrorException.class);
        }
    }

    private static OfficialClient connect(Machine machine) throws Exception {
        return OfficialClient.connect(machine.zooKeeper().connectString(), Site.SESSION_TIMEOUT_MS);
    }

    private static Optional<ProcessHandle> paddockOf(Machine machine) throws IOException {
        Path file = machine.paddock().dataFolder().resolve("paddock.pid");
        return Files.exists(file)
                ? ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                : Optional.empty();
    }

    void killPaddock(Machine machine) throws Exception {
        Optional<ProcessHandle> process = paddockOf(machine);
        process.ifPresent(ProcessHandle::destroyForcibly);
        Deadline.in(TIMEOUT)
                .await(
                        "Paddock ends",
                        () -> process.flatMap(one -> one.info().command()).isEmpty());
    }

    /** Undoes a mistake. */
    @FunctionalInterface
    interface Repair {
        void run() throws Exception;
    }
}
