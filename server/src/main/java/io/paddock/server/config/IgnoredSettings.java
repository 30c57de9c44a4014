package io.paddock.server.config;

import java.util.ArrayList;
import java.util.List;

/**
 * Settings of ZooKeeper that have no effect here, because Paddock has nothing to tune there. They are listed, so that a
 * {@code zoo.cfg} with them works without warnings about unknown settings. The log names each once, with the reason.
 * {@link RestrictionReview} refuses the values with which one of them would protect the server.
 */
final class IgnoredSettings {
    /**
     * Settings with one reason.
     *
     * @param reason why they mean nothing
     * @param names whole names, and beginnings of names, which end in a dot
     */
    private record Group(String reason, List<String> names) {}

    private static final List<Group> GROUPS = List.of(
            new Group("the shell exports and restores data", List.of("admin.rateLimiterIntervalInMS")),
            new Group("the HTTP server uses HTTP/1.1", List.of("admin.httpVersion")),
            new Group(
                    "metrics need no threads or queues",
                    List.of(
                            "metricsProvider.maxQueueSize",
                            "metricsProvider.numWorkerThreads",
                            "metricsProvider.workerShutdownTimeoutMs",
                            "pathStats.",
                            "messageTracker.",
                            "jmx.log4j.disable",
                            "jvm.pause.")),
            new Group(
                    "Raft always flushes and purges its log and snapshots",
                    List.of(
                            "commitLogCount",
                            "datadir.autocreate",
                            "db.autocreate",
                            "digest.enabled",
                            "flushDelay",
                            "forceSnapshotSync",
                            "forceSync",
                            "fsync.warningthresholdms",
                            "log.",
                            "maxBatchSize",
                            "maxWriteQueuePollTime",
                            "preAllocSize",
                            "serializeLastProcessedZxid.enabled",
                            "snapCount",
                            "snapshot.",
                            "snapshotSizeFactor",
                            "snapSizeLimitInKb",
                            "syncEnabled",
                            "txnLogSizeLimitInKb")),
            new Group(
                    "elections and replication follow Raft",
                    List.of(
                            "cnxTimeout",
                            "connectToLearnerMasterLimit",
                            "electionAlg",
                            "electionPortBindRetry",
                            "fastleader.",
                            "follower.",
                            "forward_learner_requests_to_commit_processor_disabled",
                            "leader.",
                            "leaderConnectDelayDuringRetryMs",
                            "leaderServes",
                            "learner.",
                            "multiAddress.",
                            "observer.election.DelayMs",
                            "observer.reconnectDelayMs",
                            "observer.syncEnabled",
                            "observerMaster.",
                            "observerMasterPort",
                            "oraclePath",
                            "portUnification",
                            "quorum.cnxn.threads.size",
                            "quorumCnxnTimeoutMs",
                            "ssl.quorum.handshakeDetectionTimeoutMillis",
                            "tcpKeepAlive")),
            new Group(
                    "all clients share a few event loops, see paddock.eventLoopThreads",
                    List.of(
                            "clientCnxnSocket",
                            "client.secure",
                            "clientTcpKeepAlive",
                            "commitProcessor.",
                            "disableAutoWatchReset",
                            "intBufferStartingSizeBytes",
                            "jute.maxbuffer.extrasize",
                            "netty.",
                            "nio.directBufferBytes",
                            "nio.numSelectorThreads",
                            "nio.numWorkerThreads",
                            "nio.shutdownTimeout",
                            "request.timeout",
                            "request_throttler.shutdownTimeout",
                            "serverCnxnFactory",
                            "ssl.handshakeDetectionTimeoutMillis")),
            new Group(
                    "there is no response cache, and one kind of watch table",
                    List.of(
                            "bitHashCacheSize",
                            "maxGetChildrenResponseCacheSize",
                            "maxInProcessingDeadWatchers",
                            "maxResponseCacheSize",
                            "watcherCleanIntervalInSeconds",
                            "watcherCleanThreadsNum",
                            "watcherCleanThreshold",
                            "watchManagerName")),
            new Group(
                    "clients or Java use these settings",
                    List.of(
                            "kerberos.canonicalizeHostNames",
                            "kerberos.minReLoginTimeMs",
                            "kinit",
                            "requireKerberosConfig",
                            "sasl.client",
                            "sasl.client.",
                            "sasl.clientconfig",
                            "server.principal",
                            "server.realm")),
            new Group("Java's own TLS is used", List.of("fips-mode", "ssl.sslProvider")),
            new Group(
                    "addresses are not resolved to names",
                    List.of("ssl.allowReverseDnsLookup", "ssl.quorum.allowReverseDnsLookup")),
            new Group("each write checks the ACL once", List.of("enableEagerACLCheck")),
            new Group("Log4j writes the audit log", List.of("audit.impl.class")),
            new Group(
                    "every session belongs to the whole ensemble",
                    List.of("connection_throttle_local_session_weight", "localSessionsUpgradingEnabled")),
            new Group(
                    "Paddock has no such component",
                    List.of(
                            "closeSessionTxn.enabled",
                            "controllerPort",
                            "emulate353TTLNodes",
                            "IPAuthenticationProvider.usexforwardedfor",
                            "root.logger")));

    private IgnoredSettings() {}

    static void note(SettingSource source) throws ConfigException {
        for (Group group : GROUPS) {
            List<String> given = given(source, group);
            if (!given.isEmpty()) {
                source.add(Notice.info("ignored, because " + group.reason() + ": " + String.join(", ", given)));
            }
        }
        if (!source.withPrefix("autopurge.").isEmpty()) {
            source.add(Notice.info("autopurge.* has no effect: log and snapshots are always purged"));
        }
        var local = source.find("localSessionsEnabled");
        if (local.isPresent() && source.flag("localSessionsEnabled", false)) {
            source.warn(local.get(), "has no effect: every session belongs to the whole ensemble");
        }
    }

    private static List<String> given(SettingSource source, Group group) {
        List<String> given = new ArrayList<>();
        for (String name : group.names()) {
            if (name.endsWith(".")) {
                source.withPrefix(name).keySet().stream()
                        .map(rest -> name + rest)
                        .forEach(given::add);
            } else if (source.find(name).isPresent()) {
                given.add(name);
            }
        }
        return given.stream().sorted().toList();
    }
}
