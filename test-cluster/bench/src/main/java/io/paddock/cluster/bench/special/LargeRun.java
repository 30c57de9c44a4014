package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.bench.servers.PaddockServers;
import io.paddock.cluster.bench.servers.ServerLogs;
import io.paddock.cluster.bench.steady.BackgroundLoad;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Takes a tree that exceeds the servers' memory through an operator's tasks, under the steady load. Owned by one thread. */
final class LargeRun {
    private final SpecialPlan plan;
    private final Facts facts = new Facts();

    LargeRun(SpecialPlan plan) {
        this.plan = plan;
    }

    Facts run() throws InterruptedException {
        try {
            ServerLogs logs = ServerLogs.create(plan.progress());
            for (int round = 1; round <= plan.rounds(); round++) {
                for (OwnServers side : plan.sides()) {
                    plan.progress().println("round " + round + " of " + plan.rounds() + ": " + side.name());
                    try (PaddockServers servers = (PaddockServers) side.with(side.setup());
                            BackgroundLoad load = new BackgroundLoad(plan.steady())) {
                        plan.large().memory().ifPresent(servers::limitMemory);
                        servers.logTo(logs);
                        servers.start();
                        runSteps(servers, load);
                    }
                }
            }
            logs.delete();
        } catch (IOException | DeadlinePassedException e) {
            throw new BenchFailure(e.toString(), e);
        }
        return facts;
    }

    private void runSteps(PaddockServers servers, BackgroundLoad load) throws IOException, InterruptedException {
        LargeTasks tasks = new LargeTasks(plan, servers);
        tasks.prepare();
        load.prepare(servers.addresses());
        List<String> failed = new ArrayList<>();
        for (LargeStep step : plan.large().steps()) {
            servers.awaitServing();
            try {
                measure(step, servers, load, tasks);
            } catch (BenchFailure e) {
                // The tree took long to load, so the steps that can do without this one still run.
                plan.progress().println("  " + step.title() + " failed: " + e.getMessage());
                failed.add(step.title());
                if (step == LargeStep.LOAD || step == LargeStep.BACKUP) {
                    break;
                }
            }
            load.moveToLeaves();
        }
        if (!failed.isEmpty()) {
            throw new BenchFailure("these steps failed: " + String.join(", ", failed));
        }
    }

    private void measure(LargeStep step, PaddockServers servers, BackgroundLoad load, LargeTasks tasks)
            throws IOException, InterruptedException {
        // The shell uses another follower than the one that loses its log archive with its disk.
        int follower = (servers.awaitLeader() + (step.stopsAFollower() ? 1 : 2))
                % servers.setup().size();
        List<InetSocketAddress> running = new ArrayList<>(servers.addresses());
        if (step.stopsAFollower()) {
            running.remove(follower);
        }
        tasks.before(step, follower);
        Map<String, Double> values = load.measure(running, () -> tasks.seconds(step, follower));
        plan.progress().print("  " + step.title() + ":");
        values.forEach((label, value) -> {
            facts.add(step.title() + ": " + label, servers.name(), value);
            plan.progress().printf(Locale.ROOT, " %s=%.1f;", label, value);
        });
        plan.progress().println();
        tasks.verify(step, follower);
    }
}
