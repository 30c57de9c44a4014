package io.paddock.cluster.compare;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.script.SuperUser;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One side of a comparison: servers that are already running, or an ensemble that this process starts and can replace.
 */
public sealed interface Contestant extends AutoCloseable {
    /** The tick of a server in an ensemble. With a shorter one than usual, a busy machine causes elections. */
    int TICK_MS = 2_000;

    /** Paddock replaces a silent leader after half a tick, ZooKeeper after five. A stall must not cause an election. */
    int TICK_PADDOCK_MS = 10_000;

    /** The tick of a standalone server, which is short so that sessions expire quickly. */
    int TICK_ALONE_MS = 100;

    /** The longest session time-out of a standalone server. */
    int TIMEOUT_ALONE_MAX_MS = 60_000;

    /** The longest session time-out in an ensemble, where sessions must survive failovers. */
    int TIMEOUT_ENSEMBLE_MAX_MS = 600_000;

    /** The shortest session time-out of a standalone server. Scripts that expire a session wait this long. */
    int TIMEOUT_MIN_MS = 300;

    /** The same in an ensemble, where the last requests of such a session pass through several busy processes. */
    int TIMEOUT_ENSEMBLE_MIN_MS = 2_000;

    /** The servers to run scripts against. They change with {@link #renew}. */
    Target target() throws InterruptedException;

    /** Replaces the servers by new, empty ones, if this process started them. */
    void renew() throws IOException, InterruptedException;

    /** Keeps the logs and data of servers that this process started when they are closed, to investigate a failure. */
    void keepFiles();

    @Override
    void close() throws IOException;

    /** Whether others may use the servers too. Scripts then run in a {@link Sandbox}. */
    default boolean isShared() {
        return false;
    }

    /** Whether the servers are a user's installation, which may be an older release. */
    default boolean isOtherBuild() {
        return false;
    }

    /** Returns a contestant of servers that are already running, and that a comparison must not disturb. */
    static Contestant running(String name, List<InetSocketAddress> servers) {
        return new Running(name, servers, true);
    }

    /** Returns a contestant of servers that the caller has started with {@link #settings}, for comparisons only. */
    static Contestant dedicated(String name, List<InetSocketAddress> servers) {
        return new Running(name, servers, false);
    }

    /** Starts servers with the settings for comparisons and these additional JVM arguments. */
    static Contestant fresh(ServerKind kind, int size, List<String> jvmArguments)
            throws IOException, InterruptedException {
        return fresh(kind, size, jvmArguments, Optional.empty());
    }

    /** Does the same with the classes of another build, if there is one. */
    static Contestant fresh(ServerKind kind, int size, List<String> jvmArguments, Optional<ReleasedBuild> build)
            throws IOException, InterruptedException {
        EnsembleSettings settings = settings(kind, size);
        if (kind == ServerKind.PADDOCK && size > 1) {
            settings = settings.withTickTimeMs(TICK_PADDOCK_MS);
        }
        for (String argument : jvmArguments) {
            settings = settings.withJvmArgument(argument);
        }
        return new Fresh(settings, build);
    }

    /** Returns the settings for comparisons: a super user, and every feature enabled. */
    static EnsembleSettings settings(ServerKind kind, int size) {
        return EnsembleSettings.of(kind, size)
                .withTickTimeMs(size == 1 ? TICK_ALONE_MS : TICK_MS)
                .withConfig("minSessionTimeout", Integer.toString(size == 1 ? TIMEOUT_MIN_MS : TIMEOUT_ENSEMBLE_MIN_MS))
                .withConfig(
                        "maxSessionTimeout",
                        Integer.toString(size == 1 ? TIMEOUT_ALONE_MAX_MS : TIMEOUT_ENSEMBLE_MAX_MS))
                .withJvmArgument("-Dzookeeper.DigestAuthenticationProvider.superDigest=" + SuperUser.DIGEST)
                .withJvmArgument("-Dzookeeper.extendedTypesEnabled=true")
                .withJvmArgument("-Dzookeeper.enforceQuota=true")
                .withJvmArgument("-Dznode.container.checkIntervalMs=86400000")
                .withJvmArgument("-Dzookeeper.forceSync=no");
    }

    /** Servers that are already running. */
    final class Running implements Contestant {
        private final Target target;
        private final boolean isShared;

        private Running(String name, List<InetSocketAddress> servers, boolean isShared) {
            this.target = new Target(name, servers, (role, before) -> {
                throw new IllegalStateException("can only kill servers that this process started, but got " + name);
            });
            this.isShared = isShared;
        }

        @Override
        public boolean isShared() {
            return isShared;
        }

        @Override
        public Target target() {
            return target;
        }

        @Override
        public void renew() {
            // This process did not start them, so they keep what earlier scripts left behind.
        }

        @Override
        public void keepFiles() {
            // Their files belong to the operator who started them.
        }

        @Override
        public void close() {
            // This process did not start them.
        }
    }

    /** An ensemble that this process starts. */
    final class Fresh implements Contestant {
        private static final String CONFIG = "/zookeeper/config";
        private static final Duration TIMEOUT = Duration.ofSeconds(60);

        private final EnsembleSettings settings;
        private final Optional<ReleasedBuild> build;
        private LocalEnsemble ensemble;

        private Fresh(EnsembleSettings settings, Optional<ReleasedBuild> build)
                throws IOException, InterruptedException {
            this.settings = settings;
            this.build = build;
            this.ensemble = start();
        }

        /**
         * Starts the servers. An ensemble writes its configuration znode once it has a leader; this method waits for
         * that write, so that no script sees it.
         */
        private LocalEnsemble start() throws IOException, InterruptedException {
            LocalEnsemble ensemble = LocalEnsemble.start(settings, build);
            if (settings.size() == 1) {
                return ensemble;
            }
            try {
                awaitMembersKnown(ensemble.awaitLeader(TIMEOUT));
                return ensemble;
            } catch (IOException | InterruptedException | RuntimeException e) {
                ensemble.keepFiles();
                ensemble.close();
                throw e;
            }
        }

        private static void awaitMembersKnown(ServerProcess leader) throws IOException, InterruptedException {
            Deadline deadline = Deadline.in(TIMEOUT);
            try (RawClient client = RawClient.openSession(leader.address(), (int) TIMEOUT.toMillis())) {
                deadline.await(leader + " lists the members", () -> reportsMembers(client, deadline));
                client.call(Requests.closeSession(2), deadline);
            }
        }

        private static boolean reportsMembers(RawClient client, Deadline deadline) throws InterruptedException {
            try {
                Received.Reply reply = client.call(Requests.getData(1, CONFIG), deadline);
                return reply.body().text().contains("version=");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean isOtherBuild() {
            return build.isPresent();
        }

        /** Puts the leader first, so that a server number in a script means the same role on both sides. */
        @Override
        public Target target() throws InterruptedException {
            List<ServerProcess> servers = new ArrayList<>(ensemble.servers());
            if (servers.size() > 1) {
                ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
                servers.remove(leader);
                servers.add(0, leader);
            }
            List<InetSocketAddress> addresses =
                    servers.stream().map(ServerProcess::address).toList();
            return new Target(settings.kind().name(), addresses, this::kill);
        }

        /** If the victim leads, the other servers elect a new leader before it restarts. */
        private Target kill(Step.Failover.Role role, Target before) throws IOException, InterruptedException {
            if (!target().servers().equals(before.servers())) {
                throw new IllegalStateException("expected the leader to stay the same until a step kills it");
            }
            InetSocketAddress address = before.server(role == Step.Failover.Role.LEADER ? 0 : 1);
            ServerProcess victim = ensemble.servers().stream()
                    .filter(server -> server.address().equals(address))
                    .findFirst()
                    .orElseThrow();
            victim.kill9();
            ensemble.awaitLeader(TIMEOUT);
            victim.start();
            ensemble.awaitServing();
            return target();
        }

        @Override
        public void renew() throws IOException, InterruptedException {
            ensemble.close();
            ensemble = start();
        }

        @Override
        public void keepFiles() {
            ensemble.keepFiles();
        }

        @Override
        public void close() throws IOException {
            ensemble.close();
        }
    }
}
