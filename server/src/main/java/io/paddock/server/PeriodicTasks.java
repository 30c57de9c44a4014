package io.paddock.server;

import io.paddock.raft.RaftNode;
import io.paddock.server.admin.OperatorServices;
import io.paddock.server.admin.Overview;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.admin.status.ServerFigures;
import io.paddock.server.admin.tenants.Tenants;
import io.paddock.server.client.ServerGate;
import io.paddock.server.client.ServiceLevel;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.EnsembleDuties;
import io.paddock.server.ensemble.PeerWritePath;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.replica.DivergenceDetector;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.http.OperatorPorts;
import io.paddock.server.migration.Retirement;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.security.auth.OperatorLogins;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.tls.KeyFiles;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the timer all its periodic tasks, but only those that can have work on this server. Tasks with the same period run
 * in the order of this file. {@code architecture.md} lists them.
 */
record PeriodicTasks(ServerConfig config, ServerTimer timer, ServerThreads threads, Replication replication) {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
    private static final long SECOND_MS = 1_000;
    private static final long STATUS_MS = 5_000;
    private static final long UNUSED_MS = 30_000;

    /** After half a minute without use, the connections for the status would close. */
    private static final Duration IDLE_STATUS_PERIOD = Duration.ofSeconds(25);

    /** Adds the tasks that serving clients depends on. */
    void forService(EnsembleDuties ensemble, ServiceLevel service) {
        RaftNode raft = replication.raft();
        PeerWritePath writePath = replication.writePath();
        long tickMs = timer.halfTickMs();
        long sessionsMs = config.sessions().checkPeriodMs(config.ensemble().tickTimeMs());
        required("check the clocks", tickMs, replication.time()::check);
        required("update members and format", tickMs, () -> ensemble.runIn(threads.duties()));
        required("disconnect clients without a lease", tickMs, service::check);
        required("send waiting writes", tickMs, replication.batcher()::move);
        required("renew the lease", sessionsMs, replication.leases()::renew);
        required("expire sessions", sessionsMs, replication::expireSessions);
        required("note the progress of writes", sessionsMs, writePath::ticked);
        required("check for a stall", sessionsMs, () -> raft.checkProgress(sessionsMs));
        required("check the event loops", EventLoops.CHECK_MS, () -> writePath.checkLoops(threads.loops()));
        required("remove containers and TTL znodes", replication.unused().periodMs(), replication.unused()::remove);
    }

    /** Adds the tasks that exchange facts with the other servers. A standalone server has only its own status. */
    void forEnsemble(EnsembleDuties ensemble, DivergenceDetector divergence, Overview overview, Executor monitoring) {
        BooleanSupplier isDue = replication.idleness().slowedTo(IDLE_STATUS_PERIOD);
        OptionalWork health = new OptionalWork("check the health of the ensemble");
        required("exchange the status", STATUS_MS, () -> {
            if (isDue.getAsBoolean()) {
                // The clocks come first, because they need new requests. All others share those.
                replication.time().compare();
                health.runIn(monitoring, overview.health()::noteProblems);
            }
        });
        if (!config.ensemble().isStandalone()) {
            required("compare the digests", config.periods().digests().toMillis(), divergence::compare);
            required("check the format of the leader", SECOND_MS, ensemble::checkLeader);
            required("raise the marks", config.periods().digests().toMillis(), ensemble::raiseMarks);
            optional("follow the file with the server.N lines", SECOND_MS, threads.files(), ensemble::followFiles);
        }
    }

    /** Adds the tasks that measure, and those that clean up after operators. */
    void forOperators(OperatorServices services, Overview overview, ServerFigures statistics, ServerGate gate) {
        optional("log rejected requests", timer.halfTickMs(), Runnable::run, gate::logRefusals);
        if (config.backups().isScheduled()) {
            optional("begin a backup", timer.halfTickMs(), Runnable::run, services.backups()::runIfDue);
        }
        // An operator may ask another server, which gets the last statistics of this one.
        optional("collect statistics", STATUS_MS, Runnable::run, statistics::refresh);
        optional("measure the load", SECOND_MS, Runnable::run, overview.ownLoad()::collect);
        optional("discard unused backups and uploads", UNUSED_MS, threads.operations(), services::discardUnused);
    }

    /** Adds the tasks for the access rules. Only a server with a leader can store any. */
    void forAccessRules(ServerGate gate, Tenants tenants, Inquiries inquiries) {
        AccessControl rules = gate.access().rules();
        BooleanSupplier hasRules = () -> rules.isOn() || rules.own().isPresent();
        optional(
                "follow the file with the access rules",
                SECOND_MS,
                hasRules,
                threads.files(),
                () -> rules.follow(gate.path()::zxid));
        BooleanSupplier leads = () -> replication.leadership().role() == Leadership.ServingRole.LEADING;
        optional(
                "store the access rules and repair quotas",
                SECOND_MS,
                () -> tenants.hasWork(leads.getAsBoolean()) && gate.isServing(),
                threads.rules(),
                () -> tenants.maintain(leads.getAsBoolean(), inquiries));
    }

    /** Adds the tasks that wait for files and ports. */
    void forFiles(
            KeyFiles keys, OperatorLogins logins, Runnable secretRenewal, OperatorPorts ports, Retirement retirement) {
        Executor files = threads.files();
        if (keys.followsFiles()) {
            optional("check for new keys and certificates", timer.halfTickMs(), files, keys::follow);
        }
        optional("replace the password in operator-secret", timer.halfTickMs(), logins::isDue, files, secretRenewal);
        if (config.admin().hasJmx()) {
            optional("register the management beans for JMX", SECOND_MS, files, ports::updateBeans);
        }
        if (ports.hasClosedPorts()) {
            optional("open an HTTP port", SECOND_MS, ports::hasClosedPorts, files, ports::retry);
        }
        if (retirement.hadZooKeeper()) {
            optional("move version-2 aside", SECOND_MS, files, retirement::run);
        }
    }

    /** Adds a task for the timer's thread, whose failure stops the server. */
    private void required(String name, long periodMs, Runnable task) {
        LOG.debug("every {} ms: {}", periodMs, name);
        timer.every(periodMs, task);
    }

    /** Adds {@link OptionalWork} for a thread. */
    private void optional(String name, long periodMs, Executor thread, Runnable task) {
        optional(name, periodMs, () -> true, thread, task);
    }

    private void optional(String name, long periodMs, BooleanSupplier hasWork, Executor thread, Runnable task) {
        OptionalWork work = new OptionalWork(name);
        required(name, periodMs, () -> {
            if (work.get(hasWork::getAsBoolean).orElse(false)) {
                work.runIn(thread, task);
            }
        });
    }
}
