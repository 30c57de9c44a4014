package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.stall.Baseline;
import io.paddock.cluster.faults.stall.Elections;
import io.paddock.cluster.faults.stall.SaturatingLoad;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** The task of {@code bin/soak --saturate}: an ensemble without faults keeps its leader under any load. */
final class SaturatedRun {
    private static final Duration REPORT_PERIOD = Duration.ofSeconds(10);

    private SaturatedRun() {}

    /** Returns whether no promise was broken. */
    static boolean run(SoakOptions options, PrintStream out, PrintStream progress)
            throws IOException, InterruptedException, KeeperException {
        Setup setup = options.setup().orElse(Setup.PLAIN);
        progress.println("starting an ensemble with " + setup.options());
        try (Servers servers = Servers.start(options, setup, Optional.empty())) {
            Elections elections = new Elections(
                    Baseline.await(servers.all(), options.nextStep()).zxid());
            List<String> violations = new ArrayList<>();
            try {
                saturate(servers, options, elections, progress).ifPresent(violations::add);
                Recovery.await(servers, options, "/");
                elections.read(servers.newMessages());
                elections.see(Baseline.await(servers.all(), options.nextStep()).zxid());
            } catch (DeadlinePassedException late) {
                violations.add("recovery: " + late.getMessage());
            }
            if (!elections.winners().isEmpty()) {
                violations.add("elections: without a fault, the leadership went to " + elections.winners());
            }
            servers.problems().forEach(each -> violations.add(each.check() + ": " + each.text()));
            if (violations.isEmpty()) {
                out.println("no violation");
                return true;
            }
            servers.keepFiles();
            violations.forEach(out::println);
            out.println("logs and data: " + servers.folder());
            return false;
        }
    }

    /** Ends at the first election. Returns a violation if the load could not go on. */
    private static Optional<String> saturate(
            Servers servers, SoakOptions options, Elections elections, PrintStream progress)
            throws IOException, InterruptedException {
        try (SaturatingLoad load = new SaturatingLoad()) {
            for (ServerProcess server : servers.all()) {
                load.add(server, options.sessionTimeoutMs());
            }
            Deadline end = Deadline.in(Duration.ofSeconds(options.seconds()));
            while (!end.hasPassed() && elections.winners().isEmpty()) {
                TimeUnit.NANOSECONDS.sleep(
                        Math.min(REPORT_PERIOD.toNanos(), end.remaining().toNanos()));
                elections.read(servers.newMessages());
                progress.printf(
                        Locale.ROOT,
                        "%,d s left: %,d writes, %d lost connections, %d elections%n",
                        end.remaining().toSeconds(),
                        load.acknowledged(),
                        load.disconnections(),
                        elections.winners().size());
                if (load.hasLostSession()) {
                    return Optional.of("sessions: the session of a client that sent writes expired");
                }
            }
            return Optional.empty();
        }
    }
}
