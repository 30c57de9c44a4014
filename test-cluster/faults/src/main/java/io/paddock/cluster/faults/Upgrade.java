package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Requests;
import io.paddock.command.EnsembleFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A rolling upgrade that takes all waves of a round. It replaces each server of the earlier release, puts one back and
 * replaces it again, and finalises the upgrade. Owned by one thread.
 */
final class Upgrade {
    private static final String FORMAT = Integer.toString(EnsembleFormat.CURRENT);

    private final Servers servers;
    private final SoakOptions options;
    private final List<Step> steps = new ArrayList<>();

    /** Gives a server another release; an empty one is the current build. */
    private record Step(int server, Optional<ReleasedBuild> release) {}

    /** Plans the upgrade of servers that all run the earlier release. */
    Upgrade(Servers servers, SoakOptions options, long seed) {
        this.servers = servers;
        this.options = options;
        List<ServerProcess> order = new ArrayList<>(servers.all());
        Collections.shuffle(order, new Random(seed));
        order.forEach(server -> steps.add(new Step(server.id(), Optional.empty())));
        steps.add(new Step(order.get(0).id(), order.get(0).release()));
        steps.add(new Step(order.get(0).id(), Optional.empty()));
    }

    /** Does the steps of this wave, counted from 0. */
    void proceed(int wave) throws IOException, InterruptedException {
        int waves = options.waves();
        for (Step step : steps.subList(steps.size() * wave / waves, steps.size() * (wave + 1) / waves)) {
            replace(step);
        }
        if (wave == waves - 1) {
            finalise();
        }
    }

    private void replace(Step step) throws IOException, InterruptedException {
        ServerProcess server = servers.all().get(step.server() - 1);
        servers.reserve(server.id(), options.nextStep());
        servers.stop(server.id());
        server.install(step.release());
        servers.start(server.id(), List.of());
        options.nextStep().await(server + " answers ruok", () -> Recovery.hasStartedOrEnded(server));
        servers.release(List.of(server.id()));
    }

    private void finalise() throws InterruptedException {
        Deadline deadline = options.nextStep();
        deadline.await(
                "server 1 accepts the request to finalise the upgrade",
                () -> OneRequest.succeeds(
                        servers.all().get(0).address(),
                        Requests.setData(1, "/zookeeper/paddock/format", FORMAT),
                        deadline));
        deadline.await(
                "all servers write format " + FORMAT,
                () -> servers.all().stream().allMatch(Upgrade::isFinalised));
    }

    private static boolean isFinalised(ServerProcess server) {
        try {
            return FORMAT.equals(server.words().monitor().get("zk_format"));
        } catch (IOException disturbed) {
            return false;
        }
    }
}
