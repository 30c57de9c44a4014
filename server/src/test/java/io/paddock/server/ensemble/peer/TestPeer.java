package io.paddock.server.ensemble.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.quorum.Voters;
import io.paddock.raft.HostAddresses;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.AdmissionSettings;
import io.paddock.server.ensemble.admission.LocalFacts;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.ExchangeAcceptorState;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Question;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.process.EventLoops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A real peer channel on a free port, whose handler writes down what comes. */
final class TestPeer implements PeerHandler, Admission.Host, AutoCloseable {

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private final AtomicInteger waits = new AtomicInteger();
    private final AtomicInteger welcomes = new AtomicInteger();
    private final SnapshotFiles snapshots;
    private final EventLoops loops = EventLoops.start(1);
    private final PeerChannel channel;
    private final Admission admission;
    private final AdmissionSettings admissionSettings;
    private volatile Release release = new Release("0.7.0", 8);
    private volatile boolean leads = true;
    private volatile MembershipStatus standing = MembershipStatus.UNDECIDED;

    private TestPeer(PeerSettings settings, Path directory, SnapshotFiles snapshots) throws IOException {
        this.snapshots = snapshots;
        List<RaftMember> lines = new ArrayList<>();
        settings.others()
                .forEach((id, address) -> lines.add(new RaftMember(id, address.host(), 1, address.port(), false, "")));
        lines.add(new RaftMember(settings.serverId(), "127.0.0.1", 1, settings.port(), false, ""));
        admissionSettings =
                new AdmissionSettings(settings.serverId(), lines, Set.of(AdmissionSettings.Option.MIGRATED));
        admission = new Admission(
                new RecordFile(directory, directory, settings.cluster(), settings.serverId()),
                LocalFacts.Disk.EMPTY,
                this);
        channel = new PeerChannel(settings, admission, snapshots, this, loops, this::halt);
    }

    @Override
    public AdmissionSettings settings() {
        return admissionSettings;
    }

    @Override
    public List<RaftMember> current(List<RaftMember> members) {
        return members;
    }

    @Override
    public void restart(String reason) {
        halts.add("restart: " + reason);
    }

    @Override
    public void halt(String reason, Throwable cause) {
        halts.add(reason + ": " + cause);
    }

    /** Where the servers 1 to {@code count} are. */
    static Map<Integer, PeerAddress> addresses(int count) {
        Map<Integer, PeerAddress> addresses = new HashMap<>();
        for (int id = 1; id <= count; id++) {
            addresses.put(id, new PeerAddress("127.0.0.1", FreePorts.next()));
        }
        return addresses;
    }

    static PeerSettings settings(int id, String cluster, Map<Integer, PeerAddress> all) {
        return settings(id, cluster, all, PeerAuthentication.NONE);
    }

    static PeerSettings settings(int id, String cluster, Map<Integer, PeerAddress> all, PeerAuthentication proof) {
        return settings(id, cluster, all, all.keySet(), proof);
    }

    static PeerSettings settings(
            int id, String cluster, Map<Integer, PeerAddress> all, Set<Integer> voters, PeerAuthentication proof) {
        return new PeerSettings(
                id,
                cluster,
                "127.0.0.1",
                all.get(id).port(),
                lines(id, all),
                Voters.of(voters),
                "",
                PeerSettings.FRAME_BYTES_MAX,
                10_000,
                500,
                Optional.empty(),
                proof,
                new HostAddresses());
    }

    static AddressTable lines(int self, Map<Integer, PeerAddress> all) {
        List<RaftMember> lines = new ArrayList<>();
        all.forEach((id, address) -> lines.add(new RaftMember(id, address.host(), 1, address.port(), false, "")));
        ServerAddress own =
                new ServerAddress(all.get(self).host(), 1, all.get(self).port());
        return AddressTable.of(new AddressTable.OwnLine(self, own, ClientPorts.NONE, true), lines);
    }

    static TestPeer start(int id, Map<Integer, PeerAddress> all, Path directory) throws IOException {
        return start(settings(id, "test", all), directory);
    }

    static TestPeer start(PeerSettings settings, Path directory) throws IOException {
        Path own = directory.resolve("server" + settings.serverId());
        Files.createDirectories(own);
        return open(settings, own, SnapshotFiles.open(own.resolve("snapshots")));
    }

    /** One that serves the snapshots of somebody else. */
    static TestPeer start(PeerSettings settings, Path directory, SnapshotFiles snapshots) throws IOException {
        Path own = directory.resolve("server" + settings.serverId());
        Files.createDirectories(own);
        return open(settings, own, snapshots);
    }

    private static TestPeer open(PeerSettings settings, Path own, SnapshotFiles snapshots) throws IOException {
        TestPeer peer = new TestPeer(settings, own, snapshots);
        peer.channel.start();
        return peer;
    }

    PeerChannel channel() {
        return channel;
    }

    /** Begins to probe the others, and to announce this start to them. */
    TestPeer admitted() {
        admission.start(channel);
        return this;
    }

    SnapshotFiles snapshots() {
        return snapshots;
    }

    List<String> events() {
        return events;
    }

    List<String> halts() {
        return halts;
    }

    void reports(Release own) {
        release = own;
    }

    void leads(boolean does) {
        leads = does;
    }

    Admission admission() {
        return admission;
    }

    void standing(MembershipStatus known) {
        standing = known;
    }

    @Override
    public boolean onBatch(int server, byte[] batch) {
        events.add("batch " + server + " " + new String(batch, UTF_8));
        return leads;
    }

    @Override
    public Optional<LeaseGrant> onLeaseRequest(int server, LeaseRequest request) {
        return Optional.of(new LeaseGrant(request.report().term(), request.sentMs(), server, 0, 0));
    }

    @Override
    public void onLease(LeaseGrant grant) {
        events.add("lease " + grant);
    }

    @Override
    public void onChannelUp(int leader) {
        events.add("up " + leader);
    }

    @Override
    public void onChannelDown(int leader) {
        events.add("down " + leader);
    }

    @Override
    public void onNotLeader(int server) {
        events.add("not leader " + server);
    }

    @Override
    public MembershipStatus standing(int server) {
        welcomes.incrementAndGet();
        return standing;
    }

    @Override
    public ChangeAnswer onChangeRequest(int server, ChangeRequest request) {
        events.add("change " + server + " " + request.version());
        return ChangeAnswer.DONE;
    }

    @Override
    public void onWaiting() {
        waits.incrementAndGet();
    }

    /** How often it noted that it waits for a leader. */
    int waits() {
        return waits.get();
    }

    @Override
    public PeerStatus status() {
        return new PeerStatus(
                Optional.of(release),
                Optional.of(new PeerReport(
                        PeerReport.Phase.STARTING,
                        admission.isLost(),
                        false,
                        admission.report().hasLog(),
                        0,
                        Set.of(),
                        0)),
                List.of(),
                ServerStats.NONE.withRole("follower"),
                admission.state().record().counters().marks(),
                OptionalLong.empty());
    }

    @Override
    public <R> Optional<R> answer(Question<R> question) {
        return question instanceof ExchangeAcceptorState state
                ? Optional.of(question.decodeReply(("you sent: " + state.line()).getBytes(UTF_8)))
                : Optional.empty();
    }

    @Override
    public void close() {
        admission.close();
        channel.close();
        loops.close();
    }

    /** Returns how many connections this server has accepted. */
    int welcomes() {
        return welcomes.get();
    }
}
