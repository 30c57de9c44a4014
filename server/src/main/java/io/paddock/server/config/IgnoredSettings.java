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
            new Group(
                    "the admin server has no commands snapshot and restore", List.of("admin.rateLimiterIntervalInMS")),
            new Group("the HTTP server uses HTTP/1.1", List.of("admin.httpVersion")),
            new Group(
                    "metrics need no threads or queues",
                    List.of(
                            "metricsProvider.maxQueueSize",
                            "metricsProvider.numWorkerThreads",
                            "metricsProvider.workerShutdownTimeoutMs")),
            new Group("the server keeps no statistics of paths or messages", List.of("pathStats.", "messageTracker.")),
            new Group("the server always measures pauses as jvm_pause_time_ms", List.of("jvm.pause.")),
            new Group(
                    "PADDOCK_LOG_DIR and the files in conf configure logging",
                    List.of("jmx.log4j.disable", "log.", "root.logger")),
            new Group(
                    "the server always creates its folders and files", List.of("datadir.autocreate", "db.autocreate")),
            new Group("servers always compare digests of their state", List.of("digest.enabled")),
            new Group(
                    "every server always flushes its log before it acknowledges a write",
                    List.of("forceSync", "observer.syncEnabled", "syncEnabled")),
            new Group(
                    "writes are batched without a delay, up to paddock.batchBytesMax",
                    List.of("flushDelay", "maxBatchSize", "maxWriteQueuePollTime")),
            new Group(
                    "paddock.snapshotLogBytes sets when the server makes a snapshot",
                    List.of("snapCount", "snapSizeLimitInKb")),
            new Group(
                    "a follower catches up from the log as far as paddock.logEntriesKept allows",
                    List.of("commitLogCount", "forceSnapshotSync", "snapshotSizeFactor")),
            new Group(
                    "the server does not write ZooKeeper's log and snapshot files",
                    List.of(
                            "closeSessionTxn.enabled",
                            "preAllocSize",
                            "serializeLastProcessedZxid.enabled",
                            "snapshot.",
                            "txnLogSizeLimitInKb")),
            new Group(
                    "Raft replaces ZooKeeper's protocols between servers",
                    List.of(
                            "cnxTimeout",
                            "electionAlg",
                            "electionPortBindRetry",
                            "fastleader.",
                            "follower.",
                            "forward_learner_requests_to_commit_processor_disabled",
                            "leader.",
                            "leaderConnectDelayDuringRetryMs",
                            "learner.",
                            "observer.election.DelayMs",
                            "observer.reconnectDelayMs",
                            "quorum.cnxn.threads.size",
                            "quorumCnxnTimeoutMs",
                            "tcpKeepAlive")),
            new Group("the leader always serves clients", List.of("leaderServes")),
            new Group("each server has one address", List.of("multiAddress.")),
            new Group(
                    "observers get the log from the leader",
                    List.of("connectToLearnerMasterLimit", "observerMaster.", "observerMasterPort")),
            new Group("a quorum is always a majority of the voters", List.of("oraclePath")),
            new Group(
                    "the ports between servers use either TLS or plain text",
                    List.of("portUnification", "ssl.quorum.handshakeDetectionTimeoutMillis")),
            new Group(
                    "the server chooses how long it waits for its threads when it stops",
                    List.of(
                            "commitProcessor.shutdownTimeout",
                            "nio.shutdownTimeout",
                            "request_throttler.shutdownTimeout")),
            new Group(
                    "all clients share the threads of paddock.eventLoopThreads",
                    List.of(
                            "commitProcessor.maxCommitBatchSize",
                            "commitProcessor.maxReadBatchSize",
                            "commitProcessor.numWorkerThreads",
                            "nio.numSelectorThreads",
                            "nio.numWorkerThreads",
                            "serverCnxnFactory")),
            new Group(
                    "the server chooses the size of its buffers",
                    List.of("intBufferStartingSizeBytes", "jute.maxbuffer.extrasize", "nio.directBufferBytes")),
            new Group("the server has its own flow control and does not throttle TLS handshakes", List.of("netty.")),
            new Group(
                    "nio.sessionlessCnxnTimeout limits the time until a client's handshake",
                    List.of("ssl.handshakeDetectionTimeoutMillis")),
            new Group("session time-outs detect dead clients", List.of("clientTcpKeepAlive")),
            new Group(
                    "the server caches no replies", List.of("maxGetChildrenResponseCacheSize", "maxResponseCacheSize")),
            new Group(
                    "the server has one kind of watch table, which needs no tuning",
                    List.of(
                            "bitHashCacheSize",
                            "maxInProcessingDeadWatchers",
                            "watcherCleanIntervalInSeconds",
                            "watcherCleanThreadsNum",
                            "watcherCleanThreshold",
                            "watchManagerName")),
            new Group(
                    "only clients use these settings",
                    List.of(
                            "clientCnxnSocket",
                            "client.secure",
                            "disableAutoWatchReset",
                            "request.timeout",
                            "sasl.client",
                            "sasl.client.",
                            "sasl.clientconfig",
                            "server.principal",
                            "server.realm")),
            new Group(
                    "the server leaves Kerberos tickets and host names to Java",
                    List.of(
                            "kerberos.canonicalizeHostNames",
                            "kerberos.minReLoginTimeMs",
                            "kinit",
                            "requireKerberosConfig")),
            new Group("the server uses Java's own TLS", List.of("fips-mode", "ssl.sslProvider")),
            new Group(
                    "the server never resolves addresses to names",
                    List.of("ssl.allowReverseDnsLookup", "ssl.quorum.allowReverseDnsLookup")),
            new Group("each write checks the ACL once", List.of("enableEagerACLCheck")),
            new Group("Log4j writes the audit log", List.of("audit.impl.class")),
            new Group(
                    "every session belongs to the whole ensemble",
                    List.of("connection_throttle_local_session_weight", "localSessionsUpgradingEnabled")),
            new Group(
                    "the server never takes a client's address from an HTTP header",
                    List.of("IPAuthenticationProvider.usexforwardedfor")),
            new Group("Paddock does not emulate ZooKeeper 3.5.3", List.of("emulate353TTLNodes")),
            new Group("Paddock has no controller for tests", List.of("controllerPort")));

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
