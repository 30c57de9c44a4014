package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Measures how the time of a copy grows with the subtree, including the start of the shell. Owned by one thread. */
final class SubtreeCopies {
    private static final int ZNODES = 100_000;
    private static final int FACTOR = 10;
    private static final int GROUP_ZNODES = 10;
    private static final int SESSION_TIMEOUT_MS = 30_000;

    private final SpecialPlan plan;
    private final TimedShell shell;
    private final Facts facts = new Facts();

    SubtreeCopies(SpecialPlan plan) {
        this.plan = plan;
        this.shell = new TimedShell(plan.home(), plan.progress());
    }

    Facts run() throws InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (OwnServers side : plan.sides()) {
                try (OwnServers servers =
                        side.with(side.setup().withSize(plan.amounts().servers().orElse(1)))) {
                    servers.start();
                    compareSizes(servers);
                } catch (IOException | KeeperException e) {
                    throw new BenchFailure("cannot copy on " + side.name() + ": " + e.getMessage(), e);
                }
            }
        }
        return facts;
    }

    private void compareSizes(OwnServers servers) throws IOException, KeeperException, InterruptedException {
        int groups = Math.max(1, plan.amounts().znodes().orElse(ZNODES) / FACTOR / GROUP_ZNODES);
        InetSocketAddress first = servers.addresses().get(0);
        String address = first.getHostString() + ":" + first.getPort();
        try (OfficialClient client = OfficialClient.connect(address, SESSION_TIMEOUT_MS)) {
            plant(client.zookeeper(), "/small", groups);
            plant(client.zookeeper(), "/large", FACTOR * groups);
        }
        // Builds the shell if necessary, and warms up the server.
        shell.seconds(address, "cp", "-r", "/small", "/warm");
        Map<String, Double> small = copies(address, "/small");
        Map<String, Double> large = copies(address, "/large");
        small.forEach((command, seconds) -> {
            facts.add(command + ", " + groups * GROUP_ZNODES + " znodes, s", servers.name(), seconds);
            facts.add(
                    command + ", " + FACTOR * groups * GROUP_ZNODES + " znodes, s", servers.name(), large.get(command));
            facts.add(command + ", ratio", servers.name(), large.get(command) / seconds);
        });
    }

    /** Each group is a queue whose first item is gone, so that its copy needs a sequence number. */
    private void plant(ZooKeeper client, String root, int groups) throws KeeperException, InterruptedException {
        byte[] data = "v".repeat(plan.amounts().valueBytes()).getBytes(StandardCharsets.UTF_8);
        client.create(root, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int group = 0; group < groups; group++) {
            String queue = root + "/" + group;
            List<Op> ops = new ArrayList<>();
            ops.add(Op.create(queue, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            ops.addAll(Collections.nCopies(
                    GROUP_ZNODES,
                    Op.create(queue + "/n-", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)));
            ops.add(Op.delete(queue + "/n-0000000000", -1));
            client.multi(ops);
        }
    }

    private Map<String, Double> copies(String address, String root) throws IOException, InterruptedException {
        Path file = Files.createTempFile("paddock-bench-", ".yaml");
        try {
            Map<String, Double> times = new LinkedHashMap<>();
            times.put("cp", shell.seconds(address, "cp", "-r", root, root + "-copy"));
            times.put("mv", shell.seconds(address, "mv", root + "-copy", root + "-moved"));
            times.put(
                    "mirror",
                    shell.seconds(address, "mirror", root + "-moved", root + "-mirror", "--yes", "--no-backup"));
            times.put("export", shell.seconds(address, "export", root + "-mirror", file.toString()));
            times.put(
                    "apply",
                    shell.seconds(address, "apply", file.toString(), "--root", root + "-last", "--yes", "--no-backup"));
            // Fails unless the end of the chain equals the original.
            times.put("diff", shell.seconds(address, "diff", root, root + "-last"));
            return times;
        } finally {
            Files.delete(file);
        }
    }
}
