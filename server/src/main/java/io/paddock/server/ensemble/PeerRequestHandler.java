package io.paddock.server.ensemble;

import io.paddock.command.EnsembleFormat;
import io.paddock.command.SteadyTime;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftRole;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.admission.Standstill;
import io.paddock.server.ensemble.lease.LeaseKeeper;
import io.paddock.server.ensemble.lease.ServerTicks;
import io.paddock.server.ensemble.peer.PeerHandler;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.ExchangeTicks;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.OperatorQuestion;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Presence;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.Responder;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.reconfig.ReconfigCoordinator;
import io.paddock.server.ensemble.replica.LeaderContact;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.WriteBatcher;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles requests from other servers. Until this server has started, it answers "not ready". Any thread. */
public final class PeerRequestHandler implements PeerHandler {

    private static final Logger LOG = LoggerFactory.getLogger(PeerRequestHandler.class);

    /**
     * The parts of a started server that answer.
     *
     * @param stats the statistics that operators see about this server
     * @param inquiries answers what another server asks for an operator
     */
    public record Parts(
            RaftNode raft,
            WriteBatcher batcher,
            LeaseKeeper leases,
            ServerTicks ticks,
            Leadership leadership,
            PublishedState published,
            ReconfigCoordinator members,
            Supplier<Presence> presence,
            Supplier<SteadyTime> steady,
            Supplier<ServerStats> stats,
            OperatorQuestion.Handler inquiries) {}

    /** The longest batch that fits into an entry together with one of this server. */
    private final int batchBytesMax;

    private final Responder earlyAnswers;
    private final Runnable onWaiting;
    private final LeaderContact contact = new LeaderContact();
    private volatile Optional<Parts> parts = Optional.empty();
    private volatile Optional<String> damage = Optional.empty();
    private volatile Admission admission;
    private volatile Supplier<String> missingServers = () -> "";

    /**
     * @param earlyAnswers answers the questions that need no started server, and no others
     * @param onWaiting runs when this server has had no leader for some seconds
     */
    public PeerRequestHandler(ServerConfig config, Responder earlyAnswers, Runnable onWaiting) {
        this.batchBytesMax = MembershipFactory.forwardedBytesMax(config);
        this.earlyAnswers = earlyAnswers;
        this.onWaiting = onWaiting;
    }

    /** Call before other servers connect. */
    public void begin(Admission own) {
        admission = own;
    }

    /** Sets the corruption of store or log that this server reports while it runs. */
    public void reportDamage(Optional<String> found) {
        damage = found;
        admission.showDamage(found);
    }

    /** See {@link Admission#trouble}. */
    public String trouble() {
        return admission == null ? "" : admission.trouble();
    }

    /** See {@link Admission#standstill}. */
    public Optional<Standstill> standstill() {
        return admission == null ? Optional.empty() : admission.standstill();
    }

    /** Returns the servers that this one waits for while it has no leader, or an empty string. */
    public String missingServers() {
        return missingServers.get();
    }

    @Override
    public void findMissingServersWith(Supplier<String> source) {
        missingServers = source;
    }

    /** This server has started. */
    public void open(Parts started) {
        parts = Optional.of(started);
        contact.reportTo(started.leadership());
    }

    @Override
    public int batchBytesMax() {
        return batchBytesMax;
    }

    @Override
    public boolean onBatch(int server, byte[] batch) {
        if (parts.isEmpty() || !parts.get().batcher().addForwarded(batch)) {
            return false;
        }
        parts.get().batcher().move();
        return true;
    }

    @Override
    public Optional<LeaseGrant> onLeaseRequest(int server, LeaseRequest request) {
        return parts.flatMap(open -> open.leases().grant(server, request));
    }

    @Override
    public void onLease(LeaseGrant grant) {
        parts.ifPresent(open -> open.leases().granted(grant));
    }

    @Override
    public void onChannelUp(int leader) {
        contact.up(leader);
    }

    @Override
    public void onChannelDown(int leader) {
        contact.down(leader);
    }

    /** Usually that server was just elected and is not ready yet. */
    @Override
    public void onNotLeader(int server) {
        LOG.debug("server {} is not the leader", server);
        parts.ifPresent(open -> open.batcher().refusedByLeader());
    }

    @Override
    public ChangeAnswer onChangeRequest(int server, ChangeRequest request) {
        return parts.map(open -> open.members().change(request)).orElse(ChangeAnswer.AGAIN);
    }

    @Override
    public MembershipStatus standing(int server) {
        ServerReport own = admission.report();
        if (parts.isEmpty() || own.membership().isEmpty()) {
            return own.hasLog() ? MembershipStatus.NOT_YET : MembershipStatus.UNDECIDED;
        }
        return own.membership().includes(server) ? MembershipStatus.MEMBER : MembershipStatus.STRANGER;
    }

    @Override
    public void onWaiting() {
        onWaiting.run();
    }

    @Override
    public PeerStatus status() {
        // Asked once: a report that Raft runs, without a presence, would make a stopping server look ready.
        Optional<Parts> running = parts.filter(open -> open.raft().isRunning());
        return new PeerStatus(
                Optional.of(new Release(ProductVersion.release(), EnsembleFormat.CURRENT)),
                Optional.of(report(running)),
                parts.map(open -> open.published().digestSamples()).orElse(List.of()),
                parts.map(open -> PeerWriteDelays.withDelay(open.stats().get(), open.published()))
                        .orElse(ServerStats.NONE),
                admission.state().record().counters().marks(),
                OptionalLong.of(System.currentTimeMillis()),
                parts.map(open -> open.steady().get()).orElse(SteadyTime.NONE),
                running.map(open -> open.presence().get()),
                Optional.empty(),
                Optional.empty());
    }

    private PeerReport report(Optional<Parts> running) {
        Optional<RaftRole> role = running.map(open -> open.raft().status().role());
        ServerReport own = admission.report();
        return new PeerReport(
                role.map(current -> current == RaftRole.LEADER ? PeerReport.Phase.LEADING : PeerReport.Phase.RUNNING)
                        .orElse(PeerReport.Phase.STARTING),
                admission.isLost(),
                damage.isPresent(),
                own.hasLog(),
                role.isPresent() ? own.term() : 0,
                role.isPresent() ? own.membership().quorum().current().ids() : Set.of(),
                ClusterId.isNamed(own.clusterId()) ? own.clusterId() : ClusterId.NONE);
    }

    @Override
    @SuppressWarnings("unchecked") // the class of a question determines that of its reply
    public <R> Optional<R> answer(Question<R> question) {
        if (question instanceof ExchangeTicks exchange) {
            return parts.map(open -> (R) open.ticks().answer(exchange));
        }
        return question instanceof OperatorQuestion<R> inquiry
                ? parts.map(open -> inquiry.answerWith(open.inquiries()))
                : earlyAnswers.answer(question);
    }
}
