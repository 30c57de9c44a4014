package io.paddock.server.client;

import io.paddock.budget.MemoryBudget;
import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.leader.SessionIds;
import io.paddock.server.ensemble.lease.ClientLease;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.protocol.BarSession;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.RefusalLog;
import io.paddock.server.request.pipeline.GrowthLimit;
import io.paddock.server.request.pipeline.RequestPath;
import io.paddock.server.request.read.QueryAllowance;
import io.paddock.server.request.wire.FourLetterCommand;
import io.paddock.server.request.wire.KeeperExtensions;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.session.Owner;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the client ports with the rest of this server: it admits connections and hands out limits and rules. Any thread. */
public final class ServerGate implements ClientGate {

    private static final Logger LOG = LoggerFactory.getLogger(ServerGate.class);
    /** After this time without a leader, clients are asked to connect to another server. */
    private static final long LOOKING_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private static final int CATCH_UPS_PER_TICK = 8;

    private final ServerConfig config;
    private final RequestPath path;
    private final ServerStatistics statistics;
    private final MemoryBudget budget;
    private final Leadership leadership;
    private final SessionIds sessionIds;
    private final int server;
    private final AtomicLong lastConnection;
    private final ConnectionTable connections;
    private final AccessPolicy access;
    private final UngrantedClients ungranted;
    private final Traffic traffic;
    private final RequestRules rules;
    private final RequestRules readOnlyRules;
    private final KeeperExtensions keeper;
    private final FourLetterThreads fourLetterThreads;
    private final RefusalLog memoryRefusals;
    private final RefusedClients refusals = new RefusedClients(System::nanoTime);
    private volatile FourLetterAnswers words;
    private volatile boolean isReadOnly;
    private volatile ClientLease lease = ClientLease.ENDLESS;

    /**
     * The threads that answer four-letter commands.
     *
     * @param listings for long lists, so that short answers need not wait for them
     * @param others for all other answers
     */
    public record FourLetterThreads(Executor listings, Executor others) {}

    /** Creates the gate of a server that is not read-only. */
    public ServerGate(
            ServerConfig config,
            ConnectionTable connections,
            RequestPath path,
            Leadership leadership,
            int server,
            long incarnation,
            AccessPolicy access,
            ServerStatistics statistics,
            MemoryBudget budget,
            FourLetterThreads fourLetterThreads) {
        this.access = access;
        this.ungranted = new UngrantedClients(budget);
        this.fourLetterThreads = fourLetterThreads;
        this.config = config;
        this.path = path;
        this.statistics = statistics;
        this.budget = budget;
        this.leadership = leadership;
        this.sessionIds = new SessionIds(server, incarnation);
        this.server = server;
        this.lastConnection = new AtomicLong(SessionIds.firstConnection(incarnation));
        this.memoryRefusals = newRefusalLog();
        this.connections = connections;
        this.rules = new RequestRules(
                config.znodes().extendedTypesEnabled(),
                config.ensemble().reconfigEnabled(),
                !config.ensemble().isStandalone(),
                false,
                AccessPolicyFactory.aclSchemes(config, access));
        this.readOnlyRules = rules.withReadsOnly();
        this.keeper = new KeeperExtensions(
                config.requests().keeperExtensions(), config.znodes().extendedTypesEnabled());
        this.traffic = new Traffic(
                new ConnectionTokens(
                        config.connectionThrottle(),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                        () -> ThreadLocalRandom.current().nextDouble()),
                new RequestThrottler(config.requestThrottle(), statistics),
                new LargeRequests(
                        config.limits().largeRequestThresholdBytes(),
                        config.limits().largeRequestBytesMax(),
                        statistics),
                new ConcurrentHashMap<>());
    }

    private RefusalLog newRefusalLog() {
        return new RefusalLog(
                statistics::counted,
                Map.of(
                        Counter.WATCHES_REJECTED,
                        () -> "refused %d new watches, because clients hold " + heldByClients()
                                + ". 'wchc' lists the watches by session",
                        Counter.EPHEMERALS_REJECTED,
                        () -> "refused %d new ephemerals, because clients hold " + heldByClients()
                                + ". 'dump' lists the ephemerals by session",
                        Counter.CONTAINERS_REJECTED,
                        () -> "refused %d new containers, TTL znodes or quotas, because clients hold " + heldByClients()
                                + ", or delete some of these znodes",
                        Counter.KEEPER_READS_REJECTED,
                        () -> "refused %d listings or multiReads, because each exceeds " + QueryAllowance.LIMITS
                                + ", or the " + (budget.bytesMax() >> 20)
                                + " MB of paddock.clientBytesMax. Read less at once, or raise PADDOCK_HEAP",
                        Counter.LONG_REQUESTS_DELAYED,
                        () -> "delayed %d long requests, because clients hold " + heldByClients()
                                + ", or let clients send fewer requests of more than 32 KB at once"),
                LOG::warn);
    }

    private String heldByClients() {
        return (budget.bytes() >> 20) + " MB of memory, and paddock.clientBytesMax allows " + (budget.bytesMax() >> 20)
                + " MB. Find them with 'cons', or raise PADDOCK_HEAP";
    }

    /** Logs recent refusals and delays. The timer's thread. */
    public void logRefusals() {
        memoryRefusals.run(System.nanoTime());
    }

    /** Applies new access rules to the open connections. Does not block. */
    public void rulesChanged() {
        ungranted.review(access.rules());
        connections.all().forEach(ClientConnection::rulesChanged);
    }

    /** Rejects a session whose client has lost its grants at another server. */
    public void bar(BarSession bar) {
        ungranted.bar(bar, UngrantedClients.nowMs());
        connections
                .ofSession(bar.session())
                .forEach(connection -> connection.closeNow("its client has lost its grants"));
    }

    @Override
    public UngrantedClients ungranted() {
        return ungranted;
    }

    /** The clients that are connected. */
    public ConnectionTable connections() {
        return connections;
    }

    @Override
    public RequestPath path() {
        return path;
    }

    @Override
    public ConnectionLimits limits() {
        return connections.limits();
    }

    @Override
    public ActiveLimits activeLimits() {
        return connections.activeLimits();
    }

    @Override
    public Owner nextOwner() {
        return new Owner(server, lastConnection.incrementAndGet());
    }

    @Override
    public long nextSessionId() {
        return sessionIds.next();
    }

    @Override
    public boolean isServing() {
        return hasLeader() && lease.standing(LeaseRule.ANY_TIMEOUT) != LeaseRule.Standing.LAPSED;
    }

    private boolean hasLeader() {
        return leadership.role() != Leadership.ServingRole.ALONE;
    }

    /** Becomes read-only. Returns false if it is already, or if it has just found a leader. The timer's thread. */
    boolean beginReadOnly() {
        if (isReadOnly) {
            return false;
        }
        isReadOnly = true;
        // A leader may have been found between the check and the line above.
        if (hasLeader()) {
            isReadOnly = false;
        }
        return isReadOnly;
    }

    /** Serves everybody again. Returns false if it was not read-only. */
    public boolean endReadOnly() {
        boolean ends = isReadOnly;
        isReadOnly = false;
        return ends;
    }

    @Override
    public boolean isReadOnly() {
        return isReadOnly;
    }

    @Override
    public boolean servesSoon() {
        return System.nanoTime() - leadership.sinceNanos() < LOOKING_NANOS_MAX;
    }

    /** Sets the lease of a server in an ensemble. Call before the client ports open. */
    public void obey(ClientLease ofServer) {
        lease = ofServer;
    }

    @Override
    public ClientLease lease() {
        return lease;
    }

    @Override
    public GrowthLimit growth() {
        return path.growth();
    }

    @Override
    public MemoryBudget budget() {
        return budget;
    }

    @Override
    public RequestRules rules() {
        return isReadOnly ? readOnlyRules : rules;
    }

    @Override
    public KeeperExtensions keeper() {
        return keeper;
    }

    /** By default, this is half the average pause of the Java client between two servers. */
    @Override
    public int catchUpMs() {
        return config.ensemble().tickTimeMs() / CATCH_UPS_PER_TICK;
    }

    @Override
    public boolean skipsAcl() {
        return config.auth().skipsAcl();
    }

    @Override
    public AccessPolicy access() {
        return access;
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    /** Sets the answers to four-letter commands. Call before the client ports open. */
    public void answerFourLetterCommandsWith(FourLetterAnswers fourLetterWords) {
        words = fourLetterWords;
    }

    /** Answers outside the event loop, because some answers read from disk or list very much. */
    @Override
    public void answerFourLetterCommand(FourLetterCommand word, long argument, ClientConnection asking) {
        Executor thread = word.isListing() ? fourLetterThreads.listings() : fourLetterThreads.others();
        thread.execute(() -> answer(word, argument, asking));
    }

    /** A failure here must not stop the server: only this answer is lost. */
    private void answer(FourLetterCommand word, long argument, ClientConnection asking) {
        try (OutputStream reply = asking.openReply()) {
            PrintWriter out = new PrintWriter(new OutputStreamWriter(reply, StandardCharsets.UTF_8), false);
            if (word.isListing()
                    && !access.rules().showsAllPathsTo(asking.pipeline().identities())) {
                out.print(word.text() + " is not executed because the access rules hide paths from you.\n");
            } else {
                words.answer(word, argument, out);
            }
            out.flush();
        } catch (ClientGoneException gone) {
            LOG.debug("stopped answering {}: {}", word, gone.getMessage());
        } catch (IOException | RuntimeException | Error fault) {
            LOG.error("unexpected failure while answering {}; report it with this log", word, fault);
        }
    }

    @Override
    public ServerStatistics statistics() {
        return statistics;
    }

    @Override
    public RefusedClients refusals() {
        return refusals;
    }

    @Override
    public Optional<Refusal> admit(ClientConnection connection) {
        return connections.add(connection);
    }

    @Override
    public void leave(ClientConnection connection) {
        connections.remove(connection);
    }
}
