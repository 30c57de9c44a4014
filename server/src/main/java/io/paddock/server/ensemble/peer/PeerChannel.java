package io.paddock.server.ensemble.peer;

import io.paddock.raft.CheckpointSource;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.PeerNetwork;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.ExchangeTicks;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.ensemble.protocol.QuestionCodec;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.process.EventLoops;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections with the other servers on the second port. It listens, keeps connections for writes and for the status, and
 * opens short connections when necessary. Thread-safe.
 *
 * <p>Call {@link #start} first. Then start Raft with this object as its source of checkpoints.
 * Call {@link #follow} after every change of the leader, and {@link #close} after closing Raft.
 */
public final class PeerChannel implements CheckpointSource, PeerNetwork, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerChannel.class);

    private static final long STATUS_TIMEOUT_MS = 3_000;
    private static final long PROBE_TIMEOUT_MS = 4_000;

    private final PeerSettings settings;
    private final Admission admission;
    private final SnapshotFiles snapshots;
    private final PeerHandler handler;
    private final FatalHandler fatal;
    private final PeerTransport transport;
    private final LeaderLink link;
    private final LeaseBypass bypass;
    private final LeaderKnock leaderKnock;
    private final StatusLinks statusLinks;
    private final PeerStatuses statuses = new PeerStatuses(this::fetchStatus, System::nanoTime);
    private final LeaderWait leaderWait;
    private final Acceptance acceptance;
    private final AddressBook book;
    private final PeerSearch search;

    /** The last refusal of each server that was logged. */
    private final Map<Integer, String> refusals = new ConcurrentHashMap<>();

    /**
     * Creates the channel without opening a socket.
     *
     * @param loops the first of them handles the connections; not closed with this object
     */
    public PeerChannel(
            PeerSettings settings,
            Admission admission,
            SnapshotFiles snapshots,
            PeerHandler handler,
            EventLoops loops,
            FatalHandler fatal)
            throws IOException {
        this.settings = settings;
        this.admission = admission;
        this.snapshots = snapshots;
        this.handler = handler;
        this.fatal = fatal;
        this.book = new AddressBook(settings);
        this.search = new PeerSearch(book, admission, new SearchRequests());
        this.acceptance = new Acceptance(
                () -> Quorum.of(book.voters()), () -> admission.state().hasServed(), fatal);
        this.transport = new PeerTransport(settings, loops.first());
        this.bypass = new LeaseBypass(transport.loop(), this::dialLeader, handler, settings.pulseMs());
        this.link = new LeaderLink(transport.loop(), this::dialLeader, bypass, settings.pulseMs());
        this.leaderKnock = new LeaderKnock(transport.loop(), this::knock);
        this.statusLinks = new StatusLinks(transport.loop(), this::dial, transport::computesHandshakes);
        this.leaderWait = new LeaderWait(transport.loop(), book::addresses, this::standingAt, handler::onWaiting);
        handler.findMissingServersWith(() -> leaderWait.isWaiting() ? leaderWait.missingServers() : "");
    }

    /**
     * Starts listening, unless the server is standalone. From now on it answers other servers, and may call {@link
     * PeerHandler#onBatch}.
     */
    public void start() throws IOException {
        InboundPeer.Host host = new InboundPeer.Host(
                settings,
                book,
                search,
                admission,
                new DuplicateIdDetector(book::placesOf, this::incarnationAt),
                ConcurrentHashMap.newKeySet(),
                snapshots,
                handler,
                transport::blocking,
                fatal);
        transport.listen(() -> new InboundPeer(host));
        transport.onLoop(() -> leaderWait.hasLeader(false));
    }

    @Override
    public void locate(LogMembership members, List<RaftMember> further) {
        book.locate(members, further);
    }

    @Override
    public boolean hasNewAddress(int peer) {
        return search.needsSearch(peer);
    }

    @Override
    public boolean hasMoved(LogMembership ownLog) {
        return book.table().hasMoved(ownLog, admission.incarnation());
    }

    @Override
    public CompletionStage<PeerAnswer> probe(int peer) {
        return search.probe(peer).whenComplete((answer, failure) -> logRefusal(peer, failure));
    }

    private final class SearchRequests implements PeerSearch.Requests {
        @Override
        public CompletableFuture<PeerStatus> status(int server, PeerAddress address) {
            CompletableFuture<Bytes> answer = new CompletableFuture<>();
            transport.onLoop(() -> statusLinks.request(target(server, address, PeerMessage.Purpose.PROBE), answer));
            return answer.thenApply(bytes -> supportedStatus(server, bytes));
        }

        @Override
        public CompletableFuture<Bytes> ask(int server, PeerMessage.Question question) {
            return onStatusLink(server, (target, answer) -> statusLinks.ask(target, question, answer));
        }
    }

    private CompletableFuture<Bytes> requestStatus(int server) {
        return onStatusLink(server, statusLinks::request);
    }

    /** Fails for a server of a release before 0.7.0, which thus counts as unreachable. */
    private PeerStatus supportedStatus(int server, Bytes bytes) {
        PeerStatus status = PeerStatusCodec.decode(bytes.array());
        if (!status.isOutdated()) {
            admission.outdatedPeers().remove(server);
            return status;
        }
        long incarnation = status.answer().map(PeerAnswer::incarnation).orElse(0L);
        if (admission.outdatedPeers().add(server, incarnation)) {
            LOG.warn("{}", Release.refusalOf(server));
        }
        throw new UncheckedIOException(new IOException(Release.refusalOf(server)));
    }

    private CompletableFuture<Bytes> onStatusLink(
            int server, BiConsumer<StatusLinks.Target, CompletableFuture<Bytes>> request) {
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        transport.onLoop(() -> book.addressOf(server)
                .ifPresentOrElse(
                        address -> request.accept(target(server, address, PeerMessage.Purpose.PROBE), answer),
                        () -> answer.completeExceptionally(unknownAddress(server))));
        return answer;
    }

    /** Only a welcome has this server's standing. It costs a handshake, so a status comes first, which mostly suffices. */
    private CompletableFuture<MembershipStatus> standingAt(int server) {
        return requestStatus(server)
                .thenCompose(bytes -> supportedStatus(server, bytes)
                        .answer()
                        .map(answer -> answer.report().membership())
                        .filter(members -> members.isEmpty() || members.includes(settings.serverId()))
                        .map(members -> members.isEmpty() ? MembershipStatus.NOT_YET : MembershipStatus.MEMBER)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() ->
                                visit(server, PeerMessage.Purpose.PROBE).thenApply(PeerMessage.Welcome::standing)));
    }

    static IOException unknownAddress(int server) {
        return new IOException("the address of server " + server + " is not known");
    }

    private void logRefusal(int peer, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RefusedException && !cause.getMessage().equals(refusals.put(peer, cause.getMessage()))) {
            LOG.warn("{}", cause.getMessage());
        }
    }

    @Override
    public CompletionStage<?> announce(int peer) {
        return visit(peer, PeerMessage.Purpose.JOIN);
    }

    @Override
    public void invite(int peer, PeerAnswer invitation) {
        dial(
                peer,
                PeerMessage.Purpose.PROBE,
                PeerCall.invitation(Bytes.of(invitation.encode().getBytes(StandardCharsets.UTF_8))));
    }

    /** Returns the cluster ID of this server. */
    public long clusterId() {
        return admission.clusterId();
    }

    /** See {@link Admission#snapshotSources}. */
    public CompletableFuture<Set<Integer>> snapshotSources() {
        return admission.snapshotSources();
    }

    /** Replaces the servers of the configuration, which need not include this one. */
    public void listedAre(List<RaftMember> lines) {
        book.listedAre(lines);
    }

    /** See {@link io.paddock.raft.PeerLocator}. */
    public Optional<String> raftAddressOf(int server) {
        return book.raftAddressOf(server);
    }

    /** See {@link AddressTable#located}. */
    public RaftMember located(RaftMember member) {
        return book.table().located(member, admission.startOf(member.id()));
    }

    /** See {@link AddressTable#clientPortsOf}. */
    public ClientPorts clientPortsOf(int server) {
        return book.table().clientPortsOf(server, admission.startOf(server));
    }

    /** Returns the other servers that this one knows. */
    public Set<Integer> others() {
        return book.addresses().keySet();
    }

    /** Keeps a connection to this leader from now on, or to no server if it is empty or this server. */
    public void follow(OptionalInt leader) {
        boolean isOther = leader.isPresent() && leader.getAsInt() != settings.serverId();
        transport.onLoop(() -> {
            link.follow(isOther ? leader : OptionalInt.empty());
            leaderKnock.follow(isOther ? leader : OptionalInt.empty());
            leaderWait.hasLeader(leader.isPresent());
        });
    }

    /**
     * Sends a batch to the leader. Batches from one thread arrive in order as long as the connection exists. A caller
     * that has not processed {@link PeerHandler#onChannelUp} may send a batch too early on a new connection. The state
     * machine then refuses the batch, and it is sent again.
     *
     * @return false if there is no connection; {@link PeerHandler#onChannelUp} reports the next one
     */
    public boolean send(byte[] batch) {
        if (batch.length >= settings.frameBytesMax()) {
            throw new IllegalArgumentException(
                    "expected a batch of less than " + settings.frameBytesMax() + " bytes but got " + batch.length);
        }
        bypass.forwarded(batch.length);
        return link.send(new PeerMessage.ForwardedBatch(Bytes.of(batch)));
    }

    /** Returns the time since the leader has shown that it reads this server's messages, or {@link Long#MAX_VALUE}. */
    public long leaderSilentMs(int leader) {
        return link.silentMs(leader);
    }

    /** See {@link io.paddock.raft.WritePath#leaderSilentMs}. */
    public long leaderInactiveMs(int leader) {
        return link.inactiveMs(leader);
    }

    /** Checks that the leader still takes new connections. */
    public void knockAtLeader() {
        transport.onLoop(leaderKnock::begin);
    }

    /** See {@link io.paddock.raft.WritePath#leaderRefusingMs}. */
    public long leaderRefusingMs() {
        return leaderKnock.refusingMs();
    }

    private void knock(int server, Consumer<Boolean> outcome) {
        book.addressOf(server)
                .ifPresentOrElse(address -> transport.knock(address, outcome), () -> outcome.accept(false));
    }

    /** See {@link io.paddock.raft.WritePath#partsReceived}. */
    public long partsReceived() {
        return transport.partsReceived();
    }

    /** Requests a lease from the leader, if there is a connection. {@link PeerHandler#onLease} gets the reply. */
    public void request(LeaseRequest request) {
        transport.onLoop(() -> {
            if (link.send(new PeerMessage.Renewal(request))) {
                bypass.requested(request);
            }
        });
    }

    /** Requests the {@link PeerHandler#status} of another server, and records its mark. Fails for a server of another ensemble. */
    public CompletionStage<PeerStatus> status(int server) {
        return statuses.ask(server);
    }

    /** Returns the last results of {@link #status}. */
    public PeerStatuses statuses() {
        return statuses;
    }

    private CompletionStage<PeerStatus> fetchStatus(int server) {
        return requestStatus(server)
                .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenApply(bytes -> supportedStatus(server, bytes))
                .thenApply(status -> {
                    if (!admission.accepts(status.clusterId())) {
                        throw new UncheckedIOException(
                                new IOException("server " + server + " has the data of another ensemble"));
                    }
                    Optional.ofNullable(status.marks().get(settings.serverId()))
                            .ifPresent(mark -> admission.recordMark(server, mark));
                    status.answer().ifPresent(answer -> admission.noteSeenBy(server, answer.lastSeen()));
                    return status;
                });
    }

    /** Asks another server. Empty if it does not know the question, or cannot answer it yet. */
    public <R> CompletionStage<Optional<R>> call(int server, Question<R> question) {
        PeerCall call = PeerCall.question(question);
        dial(server, PeerMessage.Purpose.PROBE, call);
        return call.answer()
                .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenApply(reply -> QuestionCodec.decodeReply(question, reply));
    }

    /** Like {@link #call}, but without a new connection, because all servers ask each other when they start. */
    public CompletionStage<Optional<List<ExchangeTicks.Tick>>> exchangeTicks(int server, ExchangeTicks exchange) {
        return search.requests()
                .ask(server, new PeerMessage.Question(QuestionCodec.encode(exchange)))
                .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenApply(reply -> QuestionCodec.decodeReply(exchange, reply));
    }

    /** Lets the other servers log why this one exits. Blocks until they have, for a few seconds at most. */
    public void announceExit(String reason) {
        List<CompletableFuture<Bytes>> calls = new ArrayList<>();
        for (int server : others()) {
            PeerCall call = PeerCall.exitNotice(reason);
            dial(server, PeerMessage.Purpose.PROBE, call);
            calls.add(call.answer()
                    .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .exceptionally(closed -> Bytes.EMPTY));
        }
        calls.forEach(CompletableFuture::join);
    }

    /** Requests a change of the members from the leader, see {@link PeerHandler#onChangeRequest}. */
    public CompletionStage<ChangeAnswer> requestChange(int leader, ChangeRequest request) {
        PeerCall call = PeerCall.changeRequest(Bytes.of(request.encode()));
        dial(leader, PeerMessage.Purpose.PROBE, call);
        return call.answer().thenApply(answer -> ChangeAnswer.decode(answer.array()));
    }

    /**
     * Returns how a server with this id and ensemble answers at {@code address}, which may differ from its configured
     * address. Empty if none answers.
     */
    public CompletionStage<Optional<Greeting>> greet(int server, PeerAddress address) {
        PeerCall call = PeerCall.statusRequest();
        dial(server, address, PeerMessage.Purpose.PROBE, call);
        return call.welcome()
                .thenCombine(
                        call.answer(),
                        (welcome, status) -> new Greeting(
                                welcome.standing(), welcome.roster(), PeerStatusCodec.decode(status.array())))
                .orTimeout(PROBE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .handle((greeting, failure) -> Optional.ofNullable(greeting)
                        .filter(found -> !found.status().isOutdated())
                        .filter(found -> admission.accepts(found.status().clusterId())));
    }

    /** Returns whether a greeted server has seen a start of this one that this disk does not know. */
    public boolean knowsACopy(int server, Greeting greeting) {
        long announced = admission.state().record().counters().announcedTo(server);
        return greeting.status()
                .answer()
                .filter(answer -> answer.lastSeen() > announced)
                .isPresent();
    }

    /**
     * The reply of another server.
     *
     * @param standing the status of this server in its ensemble
     * @param roster see {@link PeerSettings#roster}
     * @param status its own condition
     */
    public record Greeting(MembershipStatus standing, String roster, PeerStatus status) {}

    @Override
    public CompletionStage<Optional<LogPosition>> fetch(int server, Path target) {
        return fetch(server, target, SnapshotReview.NONE);
    }

    /** Fetches the newest snapshot of a server, if the review accepts it. */
    public CompletionStage<Optional<LogPosition>> fetch(int server, Path target, SnapshotReview review) {
        Optional<Path> claimed = snapshots.claimTables();
        ReceivedTables tables = claimed.map(directory -> new ReceivedTables(directory, server))
                .orElseGet(() -> SnapshotReceiver.ownTables(target, server));
        SnapshotReceiver receiver =
                new SnapshotReceiver(target, tables, transport::blocking, review, admission::showProgress);
        dial(server, PeerMessage.Purpose.FETCH, receiver);
        return receiver.result()
                .whenComplete((position, failure) -> claimed.ifPresent(any -> snapshots.releaseTables()));
    }

    private CompletableFuture<PeerMessage.Welcome> visit(int server, PeerMessage.Purpose purpose) {
        PeerCall call = PeerCall.greeting();
        dial(server, purpose, call);
        return call.welcome();
    }

    private CompletableFuture<Long> incarnationAt(int server, PeerAddress address, long expected) {
        CompletableFuture<Boolean> isReached = new CompletableFuture<>();
        transport.onLoop(() -> isReached.complete(statusLinks.reaches(address, server, expected)));
        return isReached.thenCompose(isExpected -> {
            if (isExpected) {
                return CompletableFuture.completedFuture(expected);
            }
            PeerCall call = PeerCall.greeting();
            dial(server, address, PeerMessage.Purpose.PROBE, call);
            return call.welcome().thenApply(PeerMessage.Welcome::incarnation);
        });
    }

    private void dial(int server, PeerMessage.Purpose purpose, Conversation conversation) {
        Optional<PeerAddress> address = book.addressOf(server);
        if (address.isEmpty()) {
            transport.loop().execute(() -> conversation.ended(unknownAddress(server)));
            return;
        }
        dial(server, address.get(), purpose, conversation);
    }

    private void dial(int server, PeerAddress address, PeerMessage.Purpose purpose, Conversation conversation) {
        dial(target(server, address, purpose), conversation);
    }

    private void dial(StatusLinks.Target target, Conversation conversation) {
        transport.dial(
                target.address(),
                new Initiator(target.hello(), target.server(), conversation, acceptance),
                conversation::ended);
    }

    private StatusLinks.Target target(int server, PeerAddress address, PeerMessage.Purpose purpose) {
        // A server with a cluster ID identifies its peer first. Its duplicate could be a server of another ensemble.
        long previous = admission.clusterId() == ClusterId.NONE ? 0 : Long.MAX_VALUE;
        PeerMessage.Hello hello = new PeerMessage.Hello(
                settings.cluster(), settings.serverId(), admission.incarnation(), previous, purpose);
        return new StatusLinks.Target(server, address, hello);
    }

    /** The leader gets no writes of this start before it has confirmed it. */
    private void dialLeader(int leader, Conversation conversation) {
        if (admission.state().trusted().contains(leader)) {
            dial(leader, PeerMessage.Purpose.JOIN, conversation);
        } else {
            transport.loop().execute(() -> conversation.ended(new IOException("it has not confirmed this start")));
        }
    }

    @Override
    public void close() {
        follow(OptionalInt.empty());
        try {
            transport.close();
        } catch (InterruptedException e) {
            // The process is ending anyway.
            Thread.currentThread().interrupt();
        }
    }
}
