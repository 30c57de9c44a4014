package io.paddock.cluster.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The worst case for a tree of a million znodes: no checkpoint has them yet, so the server replays their creation. */
@Tag("release")
final class LargeTreeRestoreTest {
    private static final int WIDTH = 1000;

    @Test
    void aThousandZnodesReturnWithinAMinuteOfCpuTimeWhileAnotherClientWrites() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1));
                OfficialClient client = OfficialClient.connect(ensemble.connectString(), 40_000)) {
            ZooKeeper writer = client.zookeeper();
            for (int i = 0; i < WIDTH; i++) {
                String parent = "/p" + i;
                writer.multi(IntStream.range(0, WIDTH)
                        .mapToObj(child -> Op.create(
                                child == 0 ? parent : parent + "/c" + child,
                                new byte[100],
                                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT))
                        .toList());
            }
            String zxid = "0x" + Long.toHexString(writer.exists("/", false).getPzxid());
            EmbeddedShell shell = new EmbeddedShell(ensemble.connectString(), "ops:secret");
            shell.run("rm", "-r", "/p500");
            Duration before = cpuTime(ensemble);
            long beginNanos = System.nanoTime();

            Future<String> restore =
                    thread.submit(() -> shell.run("restore", "/p500", "--at", zxid, "--yes", "--no-backup"));
            long slowestNanos = 0;
            while (!restore.isDone()) {
                long sentNanos = System.nanoTime();
                writer.setData("/p0", new byte[1], -1);
                slowestNanos = Math.max(slowestNanos, System.nanoTime() - sentNanos);
                Deadline.pause();
            }

            long tookNanos = System.nanoTime() - beginNanos;
            Duration cpu = cpuTime(ensemble).minus(before);
            System.out.println("restored in " + Duration.ofNanos(tookNanos) + " with " + cpu
                    + " of CPU time; the slowest write took " + Duration.ofNanos(slowestNanos));
            assertThat(restore.get()).endsWith("Applied 1000 changes\n");
            assertThat(cpu).isLessThan(Duration.ofMinutes(1));
            assertThat(slowestNanos).isLessThan(tookNanos / 4);
            assertThat(client.disconnections()).isZero();
        } finally {
            thread.shutdownNow();
        }
    }

    private static Duration cpuTime(LocalEnsemble ensemble) {
        return ProcessHandle.of(ensemble.server(1).pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }
}
