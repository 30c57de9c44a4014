package io.paddock.server.ensemble.peer;

import io.paddock.raft.CheckpointSource;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.MembershipCallbacks;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.StartMode;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.RestartHandler;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The connections with the other servers on the second port. It listens, keeps a connection to the current leader, and
 * opens short connections when necessary. Thread-safe.
 *
 * <p>Call {@link #start} and {@link #admit} first. Then start Raft with this object as its source of checkpoints and
 * witness of the members. Call {@link #follow} after every change of the leader, and {@link #close} after closing Raft.
 */
public final class PeerChannel implements CheckpointSource, MembershipCallbacks, AutoCloseable {

    private static final long STATUS_TIMEOUT_MS = 3_000;
    private static final long PROBE_TIMEOUT_MS = 4_000;

    private final PeerSettings settings;
    private final IdentityMarker identity;
    private final SeenServers seen;
    private final SnapshotFiles snapshots;
    private final PeerHandler handler;
    private final FatalHandler fatal;
    private final PeerTransport transport;
    private final SerialExecutor memory;
    private final Marks marks;
    private final LeaderLink link;
    private final Confirmations confirmations;
    private final Introductions introductions;
    private final LeaderWait leaderWait;
    private final Acceptance acceptance;
    private final AddressBook book;
    private volatile boolean isAdmitted;
    /** The servers to which this start was last introduced. Only for the event loop. */
    private Optional<Set<Integer>> met = Optional.empty();

    /**
     * Reads the records about other servers from disk, without opening a socket.
     *
     * @param dataDirectory the directory of these records
     * @param loops the first of them handles the connections; not closed with this object
     * @param restart is called if another server proves that this one has lost data
     */
    public PeerChannel(
            PeerSettings settings,
            IdentityMarker identity,
            Path dataDirectory,
            SnapshotFiles snapshots,
            PeerHandler handler,
            EventLoops loops,
            FatalHandler fatal,
            RestartHandler restart)
            throws IOException {
        this.settings = settings;
        this.identity = identity;
        this.seen = SeenServers.open(dataDirectory);
        this.snapshots = snapshots;
        this.handler = handler;
        this.fatal = fatal;
        this.book = new AddressBook(settings);
        this.acceptance = new Acceptance(() -> others().size() + 1, fatal);
        this.transport = new PeerTransport(settings, loops.first());
        this.memory = new SerialExecutor(transport::blocking);
        this.confirmations = new Confirmations(
                identity,
                this::testimony,
                server -> visit(server, PeerMessage.Purpose.JOIN),
                transport::blocking,
                fatal,
                restart);
        confirmations.membersAre(others(), settings.voters());
        this.marks = new Marks(identity, seen, confirmations, memory, fatal);
        this.link = new LeaderLink(transport.loop(), this::dialLeader, handler);
        this.introductions = new Introductions(transport.loop(), confirmations::ask);
        this.leaderWait = new LeaderWait(
                transport.loop(),
                book::addresses,
                server -> visit(server, PeerMessage.Purpose.PROBE),
                handler::onWaiting);
    }

    /**
     * Starts listening, unless the server is standalone. From now on it answers other servers, and may call {@link
     * PeerHandler#onBatch}.
     */
    public void start() throws IOException {
        Rivals rivals = new Rivals(book::addresses, this::visit);
        InboundPeer.Host host = new InboundPeer.Host(
                identity,
                book,
                seen,
                rivals,
                ConcurrentHashMap.newKeySet(),
                this::welcomed,
                snapshots,
                handler,
                transport::blocking,
                fatal);
        transport.listen(() -> new InboundPeer(host));
        transport.onLoop(() -> leaderWait.hasLeader(false));
    }

    /**
     * Decides how this server takes part, and writes its incarnation to disk. A server without a log first waits until
     * a majority of the ensemble answers, and a server that has lost data until the others have a leader.
     *
     * @param hasHistory whether there is a log
     * @throws WipedServerException if it has lost data and there is no other voter
     */
    public StartMode admit(boolean hasHistory, AdmissionRules rules) throws IOException, InterruptedException {
        if (seen.isDamaged()) {
            // This server may have forgotten that another one is an old copy, so it must not vote with that one.
            if (!others().isEmpty()) {
                identity.noteLoss("its file seen-servers is damaged");
            }
            seen.rewrite();
        }
        Admission.Decision decision =
                new Admission(identity, book, rules, settings.timeoutMs(), this::testimony).admit(hasHistory);
        CompletionStage<Void> unused = introduced().thenRun(() -> confirmations.open(decision, rules.allowsWiped()));
        isAdmitted = true;
        transport.onLoop(this::meetKnownServers);
        return decision.mode();
    }

    /** The event loop. */
    private void welcomed(PeerMessage.Hello hello) {
        if (hello.purpose() == PeerMessage.Purpose.JOIN) {
            introductions.hasStarted(hello.server(), hello.incarnation());
        }
        introductions.hasAppeared(hello.server());
    }

    private CompletableFuture<Testimony> testimony(int server) {
        PeerCall call = PeerCall.statusRequest();
        dial(server, PeerMessage.Purpose.PROBE, call);
        return call.welcome().thenCombine(call.answer(), (welcome, answer) -> {
            PeerStatus status = PeerStatusCodec.decode(answer.array());
            PeerReport report = status.report().orElseGet(() -> PeerReport.starting(welcome.standing()));
            if (!history().isSharedBy(server, report.history())) {
                throw new UncheckedIOException(
                        new IOException("server " + server + " has the data of another ensemble"));
            }
            status.askerHost().ifPresent(book::ownHostIs);
            return new Testimony(welcome.lastSeen(), welcome.standing(), report, welcome.roster());
        });
    }

    /** Raises the {@link Marks} of this server. Only once no earlier release can return, because those cannot read them. */
    public CompletionStage<Void> raiseMarks() {
        return marks.raise();
    }

    /** Returns the history of this server. */
    public History history() {
        return confirmations.ownHistory();
    }

    /** Begins a history of its own if this server had other members, and writes that to disk. Before Raft starts. */
    public void leaveEnsemble() {
        if (seen.hasMembersExcept(identity.server())) {
            history().branch();
            confirmations.save();
        }
    }

    /** Asks all other servers about their condition. Leaves out those that do not answer within some seconds. */
    public CompletableFuture<Map<Integer, PeerReport>> reports() {
        Map<Integer, PeerReport> reports = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(others().stream()
                        .map(server -> testimony(server)
                                .thenAccept(answer -> reports.put(server, answer.report()))
                                .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS))
                        .toArray(CompletableFuture[]::new))
                .handle((all, someFailed) -> Map.copyOf(reports));
    }

    @Override
    public PeerGuard guard() {
        return confirmations;
    }

    /**
     * Returns a future that completes when every other server has recorded this start or could not be reached. Until
     * then, one of them may prove that this server must not take part.
     */
    public CompletionStage<Void> introduced() {
        return introductions.firstRound();
    }

    /** Thread-safe. */
    @Override
    public void membersRemembered(List<RaftMember> members) {
        transport.onLoop(() -> learn(members));
    }

    /** Also determines which servers may return without data. */
    @Override
    public void membersChanged(List<RaftMember> members) {
        Set<Integer> ids = members.stream().map(RaftMember::id).collect(Collectors.toCollection(TreeSet::new));
        memory.execute(() -> {
            try {
                identity.noteHistory();
                seen.membersAre(ids);
            } catch (IOException e) {
                fatal.halt("could not record the members of the ensemble", e);
            }
        });
        transport.onLoop(() -> learn(members));
    }

    @Override
    public boolean confirmsRemoval() {
        List<Standing> answers = standings();
        return answers.contains(Standing.STRANGER) && !answers.contains(Standing.MEMBER);
    }

    @Override
    public boolean confirmsMembership() {
        return standings().contains(Standing.MEMBER);
    }

    /**
     * Returns only the answer of a leader whose members are committed, if there is one. Servers that were removed
     * together while they were down would otherwise confirm each other for ever.
     */
    private List<Standing> standings() {
        List<CompletableFuture<Optional<Greeting>>> visits = new ArrayList<>();
        book.addresses()
                .forEach((server, address) -> visits.add(greet(server, address).toCompletableFuture()));
        List<Greeting> answers =
                visits.stream().flatMap(visit -> visit.join().stream()).toList();
        long term = answers.stream()
                .mapToLong(answer -> answer.status().term())
                .max()
                .orElse(0);
        List<Greeting> leaders = answers.stream()
                .filter(answer -> answer.status().leads() && answer.status().term() == term)
                .filter(answer -> !answer.status().changesMembers())
                .toList();
        return (leaders.isEmpty() ? answers : leaders)
                .stream().map(Greeting::standing).toList();
    }

    private void learn(List<RaftMember> members) {
        if (!members.isEmpty()) {
            book.membersAre(members);
            meetKnownServers();
        }
    }

    /** Replaces the servers of the configuration, which need not include this one. */
    public void listedAre(List<RaftMember> lines) {
        book.listedAre(lines);
        transport.onLoop(this::meetKnownServers);
    }

    /** The event loop. A server that waits for its admission must not announce its start. */
    private void meetKnownServers() {
        Set<Integer> known = book.addresses().keySet();
        confirmations.membersAre(known, book.voters());
        if (isAdmitted && !met.equals(Optional.of(known))) {
            met = Optional.of(known);
            introductions.toAll(known);
        }
    }

    /** Returns the host at which the other servers find this one, once one of them has reported it. */
    public Optional<String> ownHost() {
        return book.ownHost();
    }

    /** Returns the other servers that this one knows. */
    public Set<Integer> others() {
        return book.addresses().keySet();
    }

    /** Keeps a connection to this leader from now on, or to no server if it is empty or this server. */
    public void follow(OptionalInt leader) {
        boolean isOther = leader.isPresent() && leader.getAsInt() != identity.server();
        transport.onLoop(() -> {
            link.follow(isOther ? leader : OptionalInt.empty());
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
        return link.send(new PeerMessage.ForwardedBatch(Bytes.of(batch)));
    }

    /** Reports sessions to the leader. Returns false if there is no connection. */
    public boolean report(SessionReport report) {
        return link.send(new PeerMessage.Sessions(report));
    }

    /** Requests the {@link PeerHandler#status} of another server, and records its {@link Marks mark}. */
    public CompletionStage<PeerStatus> status(int server) {
        PeerCall call = PeerCall.statusRequest();
        dial(server, PeerMessage.Purpose.PROBE, call);
        return call.answer()
                .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenApply(status -> PeerStatusCodec.decode(status.array()))
                .thenApply(status -> {
                    marks.record(server, status);
                    return status;
                });
    }

    /** Asks another server, see {@link PeerHandler#answer}. */
    public CompletionStage<byte[]> ask(int server, byte[] question) {
        PeerCall call = PeerCall.question(Bytes.of(question));
        dial(server, PeerMessage.Purpose.PROBE, call);
        return call.answer().orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS).thenApply(Bytes::array);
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
    public CompletionStage<byte[]> requestChange(int leader, byte[] request) {
        PeerCall call = PeerCall.changeRequest(Bytes.of(request));
        dial(leader, PeerMessage.Purpose.PROBE, call);
        return call.answer().thenApply(Bytes::array);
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
                .handle((greeting, failure) -> Optional.ofNullable(greeting));
    }

    /**
     * The reply of another server.
     *
     * @param standing the status of this server in its ensemble
     * @param roster see {@link PeerSettings#roster}
     * @param status its own condition
     */
    public record Greeting(Standing standing, String roster, PeerStatus status) {}

    @Override
    public CompletionStage<Optional<LogPosition>> fetch(int server, Path target) {
        return fetch(server, target, SnapshotReview.NONE);
    }

    /** Fetches the newest snapshot of a server, if the review accepts it. */
    public CompletionStage<Optional<LogPosition>> fetch(int server, Path target, SnapshotReview review) {
        SnapshotReceiver receiver = new SnapshotReceiver(target, transport::blocking, review);
        dial(server, PeerMessage.Purpose.FETCH, receiver);
        return receiver.result();
    }

    private CompletableFuture<PeerMessage.Welcome> visit(int server, PeerMessage.Purpose purpose) {
        PeerCall call = PeerCall.greeting();
        dial(server, purpose, call);
        return call.welcome();
    }

    private CompletableFuture<PeerMessage.Welcome> visit(int server, PeerAddress address) {
        PeerCall call = PeerCall.greeting();
        dial(server, address, PeerMessage.Purpose.PROBE, call);
        return call.welcome();
    }

    private void dial(int server, PeerMessage.Purpose purpose, Conversation conversation) {
        PeerAddress address = book.addresses().get(server);
        if (address == null) {
            transport
                    .loop()
                    .execute(() ->
                            conversation.ended(new IOException("the address of server " + server + " is not known")));
            return;
        }
        dial(server, address, purpose, conversation);
    }

    private void dial(int server, PeerAddress address, PeerMessage.Purpose purpose, Conversation conversation) {
        PeerMessage.Hello hello = new PeerMessage.Hello(
                identity.cluster(), identity.server(), identity.incarnation(), identity.previousIncarnation(), purpose);
        transport.connect(address, new Initiator(hello, server, conversation, acceptance), conversation::ended);
    }

    /** The leader gets no writes of this start before it has confirmed it. */
    private void dialLeader(int leader, Conversation conversation) {
        if (confirmations.has(leader)) {
            dial(leader, PeerMessage.Purpose.JOIN, conversation);
            return;
        }
        CompletableFuture<Void> unused = confirmations
                .ask(leader)
                .whenComplete((done, failure) -> transport.onLoop(() -> {
                    if (failure == null) {
                        dial(leader, PeerMessage.Purpose.JOIN, conversation);
                    } else {
                        conversation.ended(failure.getCause());
                    }
                }));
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
