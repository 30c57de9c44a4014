package io.paddock.server.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.acl.Acl;
import io.paddock.budget.HeldMemory;
import io.paddock.command.Command;
import io.paddock.raft.Wait;
import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.lease.LeaseRule.Standing;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.ProcessLimits;
import io.paddock.server.process.SocketBudget;
import io.paddock.server.request.pipeline.OneServer;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.FourLetterCommand;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.RequestWriter;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.session.Owner;
import io.paddock.session.SessionTable;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections behind a gate, whose event loop is the test's thread. */
class ServerGateTest {

    private static final int ID = 1;
    private static final long CACHE_BYTES = 1 << 20;
    private static final int NO_LENGTH = -1;
    private static final int TIMEOUT_MS = 10_000;
    private static final int PINGS = 10_000;
    private static final int BUSY_CLIENTS = 120;
    private static final int DEPTH = 100;
    private static final int WATCHES = 6_000;
    private static final int PING_XID = -2;
    private static final int PING_REPLY_BYTES = 20;
    private static final int SET_DATA_REPLY_BYTES = 88;

    @TempDir
    private Path folder;

    private OneServer server;
    private ServerStatistics statistics;
    private Leadership leadership;
    private ServerGate gate;

    @BeforeEach
    void open() throws IOException, ConfigException {
        server = new OneServer(folder.resolve("store"), CACHE_BYTES);
        Path file = Files.writeString(
                folder.resolve("zoo.cfg"), "clientPort=1\nmaxClientCnxns=0\ndataDir=" + folder + "\n");
        ServerConfig config = ConfigLoader.load(new String[] {file.toString()}, new Properties())
                .config();
        statistics = server.statistics();
        leadership = new Leadership(ID, server.batcher(), statistics, () -> false, () -> {});
        gate = new ServerGate(
                config,
                new ConnectionTable(ConnectionLimitsFactory.limits(config), new SocketBudget(1_000)),
                server.path(),
                leadership,
                ID,
                1,
                AccessPolicyFactory.policy(config, statistics),
                statistics,
                server.budget(),
                new ServerGate.FourLetterThreads(Runnable::run, Runnable::run));
    }

    @AfterEach
    void close() throws InterruptedException {
        server.close();
    }

    /** Java throws this error if it lacks a file descriptor to count the others. */
    @Test
    void anErrorInAFourLetterCommandEndsOnlyItsConnection() {
        gate.answerFourLetterCommandsWith((command, argument, out) -> {
            throw new InternalError("expected by a test");
        });
        ClientConnection connection = new ClientConnection(gate);
        EmbeddedChannel channel = new EmbeddedChannel(connection);

        gate.answerFourLetterCommand(FourLetterCommand.MNTR, 0, connection);
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aConnectionIsDeregisteredBeforeItsClientSeesItClose() throws IOException {
        List<Boolean> nobodyIsLeft = new ArrayList<>();
        for (boolean isFourLetterCommand : new boolean[] {true, false}) {
            ClientConnection connection = new ClientConnection(gate);
            EmbeddedChannel channel = new EmbeddedChannel(connection);
            assertThat(gate.connections().all()).containsExactly(connection);
            channel.closeFuture()
                    .addListener(closed -> nobodyIsLeft.add(gate.connections().isEmpty()));

            if (isFourLetterCommand) {
                connection.openReply().close();
            } else {
                channel.writeInbound(Unpooled.copyInt(NO_LENGTH));
            }
            channel.runPendingTasks();

            assertThat(channel.isOpen()).isFalse();
        }
        assertThat(nobodyIsLeft).containsExactly(true, true);
    }

    /** If it were refused, it would try the other servers, which have no leader either, and then pause. */
    @Test
    void aConnectionMayEndBeforeItIsActive() {
        ClientConnection connection = new ClientConnection(gate);
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(connection);

        connection.channelInactive(channel.pipeline().firstContext());

        assertThat(gate.connections().all()).isEmpty();
    }

    @Test
    void aClientWaitsAsLongAsALeaderIsExpected() {
        EmbeddedChannel channel = new EmbeddedChannel(new ClientConnection(gate));
        channel.writeInbound(handshake(0, 0, Bytes.of(new byte[16])));

        while (channel.isOpen() && gate.servesSoon()) {
            channel.runPendingTasks();
        }

        assertThat(gate.servesSoon()).isFalse();
    }

    @Test
    void aClientMayResumeItsSessionWithAZxidThatIsAboutToBeApplied() {
        leadership.leaderChanged(OptionalInt.of(ID));
        leadership.ready(1);
        long session = server.makeSession();
        long seen = server.path().zxid() + 1;
        server.batcher()
                .add(ServerRequester.write(new Owner(ID, 0), new Command.SetData("/", Bytes.EMPTY, -1), outcome -> {}));

        EmbeddedChannel channel = new EmbeddedChannel(new ClientConnection(gate));
        channel.writeInbound(handshake(seen, session, OneServer.password(session)));
        server.applyNext();
        channel.runPendingTasks();
        server.applyNext();
        channel.runPendingTasks();

        assertThat(server.path().zxid()).isEqualTo(seen);
        assertThat(sentBytes(channel)).isPositive();
        assertThat(channel.isOpen()).isTrue();
    }

    /** Between two turns, the event loop looks at its other connections. */
    @Test
    void manyRequestsOfOneClientTakeSeveralTurns() {
        EmbeddedChannel channel = connect();
        ByteBuf pings = Unpooled.buffer();
        for (int i = 0; i < PINGS; i++) {
            pings.writeInt(2 * Integer.BYTES).writeInt(PING_XID).writeInt(OpCode.PING.number());
        }

        channel.writeInbound(pings);
        int sent = sentBytes(channel);

        assertThat(sent).isPositive().isLessThan(PINGS * PING_REPLY_BYTES);
        while (sent < PINGS * PING_REPLY_BYTES) {
            channel.runPendingTasks();
            sent += sentBytes(channel);
        }
    }

    /** On a starved CPU, a turn for each of them takes longer than a client waits for a ping or a handshake. */
    @Test
    void aPingAndAHandshakeDoNotWaitForATurnOfEveryBusyClient() {
        EmbeddedChannel loop = new EmbeddedChannel();
        EmbeddedChannel quiet = connect(loop);
        List<EmbeddedChannel> busy =
                Stream.generate(() -> connect(loop)).limit(BUSY_CLIENTS).toList();
        long before = statistics.packetsReceived();

        busy.forEach(channel -> channel.pipeline().fireChannelRead(reads(1, DEPTH)));
        quiet.pipeline().fireChannelRead(ping());
        int pingReplyBytes = sentBytes(quiet);
        EmbeddedChannel newcomer = connect(loop);

        assertThat(pingReplyBytes).isEqualTo(PING_REPLY_BYTES);
        assertThat(newcomer.isOpen()).isTrue();
        assertThat(statistics.packetsReceived() - before).isLessThan(BUSY_CLIENTS * DEPTH / 4);
    }

    @Test
    void busyClientsShareTheirEventLoopEvenlyAndGetTheirRepliesInOrder() {
        EmbeddedChannel loop = new EmbeddedChannel();
        List<EmbeddedChannel> busy =
                Stream.generate(() -> connect(loop)).limit(BUSY_CLIENTS).toList();
        EmbeddedChannel greedy = busy.get(0);
        EmbeddedChannel last = busy.get(BUSY_CLIENTS - 1);

        busy.forEach(channel -> channel.pipeline().fireChannelRead(reads(1, DEPTH)));
        last.pipeline().fireChannelRead(reads(DEPTH + 1, 1));
        int rounds = 0;
        while (last.outboundMessages().isEmpty() && rounds++ < BUSY_CLIENTS) {
            greedy.pipeline().fireChannelRead(reads(rounds * DEPTH + 1, DEPTH));
            loop.runPendingTasks();
        }

        assertThat(answeredXids(last))
                .isEqualTo(IntStream.rangeClosed(1, DEPTH + 1).boxed().toList());
        assertThat(answeredXids(greedy)).isSorted().hasSizeBetween(DEPTH, 3 * DEPTH);
        assertThat(busy.subList(1, BUSY_CLIENTS - 1))
                .allMatch(channel -> answeredXids(channel).size() == DEPTH);
    }

    /** The socket is read until a long request is complete, however much has arrived. */
    @Test
    void aClientThatWaitsForItsTurnIsNotReadBeyondItsLongRequest() {
        EmbeddedChannel loop = new EmbeddedChannel();
        EmbeddedChannel writer = connect(loop);
        List<EmbeddedChannel> busy =
                Stream.generate(() -> connect(loop)).limit(BUSY_CLIENTS).toList();
        int dataBytes = 100_000;
        ByteBuf start = Unpooled.buffer().writeInt(5 * Integer.BYTES + 1 + dataBytes);
        start.writeInt(1).writeInt(OpCode.SET_DATA.number()).writeInt(1).writeByte('/');
        writer.pipeline().fireChannelRead(start.writeInt(dataBytes));
        busy.forEach(channel -> channel.pipeline().fireChannelRead(reads(1, DEPTH)));

        ByteBuf rest = Unpooled.buffer().writeZero(dataBytes).writeInt(-1);
        writer.pipeline().fireChannelRead(rest.writeBytes(reads(2, DEPTH)));

        assertThat(writer.config().isAutoRead()).isFalse();
    }

    private static ByteBuf reads(int firstXid, int count) {
        ByteBuf requests = Unpooled.buffer();
        for (int xid = firstXid; xid < firstXid + count; xid++) {
            requests.writeInt(3 * Integer.BYTES + 2).writeInt(xid).writeInt(OpCode.EXISTS.number());
            requests.writeInt(1).writeByte('/').writeBoolean(false);
        }
        return requests;
    }

    private static List<Integer> answeredXids(EmbeddedChannel channel) {
        List<Integer> xids = new ArrayList<>();
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            while (next.isReadable()) {
                xids.add(next.readSlice(next.readInt()).readInt());
            }
            next.release();
        }
        return xids;
    }

    @Test
    void aPingIsAnsweredOnlyOnceTheLeaseIsRenewed() {
        SetLease lease = new SetLease();
        gate.obey(lease);
        EmbeddedChannel channel = connect();
        lease.set(Standing.HELD);

        channel.writeInbound(ping());
        int whileHeld = sentBytes(channel);
        lease.set(Standing.SERVED);
        channel.runPendingTasks();

        assertThat(whileHeld).isZero();
        assertThat(sentBytes(channel)).isEqualTo(PING_REPLY_BYTES);
    }

    @Test
    void aHeldConnectionEndsWithTheLeaseWithoutAnotherThread() {
        SetLease lease = new SetLease();
        gate.obey(lease);
        EmbeddedChannel channel = connect();
        lease.set(Standing.HELD);
        channel.writeInbound(ping());

        lease.set(Standing.LAPSED);
        channel.advanceTimeBy(SetLease.REMAINING_MS + 1, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();

        assertThat(sentBytes(channel)).isZero();
        assertThat(channel.isOpen()).isFalse();
        assertThat(gate.isServing()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerThatResumesKeepsAConnectionOnlyIfItRenewsItsLeaseAtOnce(boolean isRenewed) {
        SetLease lease = new SetLease();
        gate.obey(lease);
        EmbeddedChannel channel = connect();
        lease.set(Standing.LAPSED);
        lease.setReprieveMs(SetLease.REMAINING_MS);
        channel.writeInbound(ping());
        channel.runPendingTasks();
        assertThat(sentBytes(channel)).isZero();

        lease.set(isRenewed ? Standing.SERVED : Standing.LAPSED);
        lease.setReprieveMs(0);
        channel.advanceTimeBy(SetLease.REMAINING_MS + 1, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();

        assertThat(sentBytes(channel)).isEqualTo(isRenewed ? PING_REPLY_BYTES : 0);
        assertThat(channel.isOpen()).isEqualTo(isRenewed);
    }

    @Test
    void aClientWhoseRequestsFillTheServersBufferCountsAsHeard() {
        EmbeddedChannel channel = connect();

        channel.writeInbound(writes(10_000));

        assertThat(channel.config().isAutoRead()).isFalse();
        assertThat(isHeard()).isTrue();
        assertThat(isHeard()).as("heard again, although nothing has arrived").isTrue();
    }

    /** Otherwise a paused client with a backlog would keep its locks for a second timeout. */
    @Test
    void aClientThatReadsNoRepliesIsSilentAlthoughItsSocketIsNotRead() {
        EmbeddedChannel channel = connect();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);

        channel.writeInbound(writes(10_000));
        boolean seesPings = channel.config().isAutoRead();
        channel.writeInbound(writes(50_000));

        assertThat(seesPings).isTrue();
        assertThat(channel.config().isAutoRead()).isFalse();
        assertThat(isHeard()).isTrue();
        assertThat(isHeard()).isFalse();
    }

    /** Its session's clock runs, so it would be disconnected although it sends pings. */
    @Test
    void thePingsOfALimitedClientAreReadBehindItsRequests() {
        ClientLimit limit = ClientLimit.requested("rate=1000000 digest:shop", 0).orElseThrow();
        gate.connections().enforce(new ActiveLimits(List.of(limit), identities -> false, System.nanoTime()));
        EmbeddedChannel channel = connect();
        ByteBuf auth = RequestWriter.request(0, new Call.Authenticate("digest", Bytes.of("shop:x".getBytes(UTF_8))));
        channel.writeInbound(auth);

        channel.writeInbound(writes(10_000));
        for (int turn = 0; turn < 20; turn++) {
            channel.runPendingTasks();
        }

        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(isHeard()).isTrue();
        assertThat(isHeard()).as("the limit prolongs no session").isFalse();
    }

    /** The C client sends no ping while it waits for replies. */
    @Test
    void aLateReplyCountsAsAPing() {
        EmbeddedChannel channel = connect();
        channel.writeInbound(writes(1));
        channel.runPendingTasks();
        assertThat(isHeard()).isTrue();
        assertThat(isHeard()).isFalse();

        server.applyNext();
        channel.runPendingTasks();

        assertThat(sentBytes(channel)).isEqualTo(SET_DATA_REPLY_BYTES);
        assertThat(isHeard()).isTrue();
    }

    @Test
    void anEventDoesNotCountAsAPing() {
        EmbeddedChannel channel = connect();
        ByteBuf watch = Unpooled.buffer().writeInt(4 * Integer.BYTES + 1).writeInt(1);
        channel.writeInbound(watch.writeInt(OpCode.ADD_WATCH.number())
                .writeInt(1)
                .writeByte('/')
                .writeInt(1));
        sentBytes(channel);
        assertThat(isHeard()).isTrue();

        server.batcher()
                .add(ServerRequester.write(new Owner(ID, 0), new Command.SetData("/", Bytes.EMPTY, -1), outcome -> {}));
        server.applyNext();
        channel.runPendingTasks();

        assertThat(sentBytes(channel)).isPositive();
        assertThat(isHeard()).isFalse();
    }

    private boolean isHeard() {
        return !server.published().takeHeard(OptionalLong.empty()).isEmpty();
    }

    private static ByteBuf writes(int count) {
        ByteBuf requests = Unpooled.buffer();
        for (int xid = 1; xid <= count; xid++) {
            requests.writeInt(5 * Integer.BYTES + 1).writeInt(xid).writeInt(OpCode.SET_DATA.number());
            requests.writeInt(1).writeByte('/').writeInt(0).writeInt(-1);
        }
        return requests;
    }

    /** While such a client reads its backlog, it would believe that it is connected. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLapsedConnectionEndsAlthoughItsClientHasMoreToRead(boolean isFoundByTimer) {
        SetLease lease = new SetLease();
        gate.obey(lease);
        EmbeddedChannel channel = connect();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        lease.set(Standing.LAPSED);

        if (isFoundByTimer) {
            gate.connections().sendAwayLapsed(lease);
        } else {
            channel.writeInbound(ping());
        }
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aLapsedLeaseSparesReadersAndConnectionsWithoutAHandshake() {
        SetLease lease = new SetLease();
        gate.obey(lease);
        lease.set(Standing.LAPSED);
        assertThat(gate.beginReadOnly()).isTrue();
        EmbeddedChannel silent = new EmbeddedChannel(new ClientConnection(gate));
        EmbeddedChannel reader = new EmbeddedChannel(new ClientConnection(gate));
        ByteBuf hello = handshake(0, 0, OneServer.password(0));
        reader.writeInbound(hello.setBoolean(hello.writerIndex() - 1, true));

        gate.connections().sendAwayLapsed(lease);
        List.of(silent, reader).forEach(EmbeddedChannel::runPendingTasks);

        assertThat(sentBytes(reader)).isPositive();
        assertThat(List.of(silent, reader)).allMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void theLastPingOfAClosedConnectionIsStillReported() {
        EmbeddedChannel channel = connect();
        assertThat(server.published().takeHeard(OptionalLong.empty())).hasSize(1);
        assertThat(server.published().takeHeard(OptionalLong.empty())).isEmpty();

        channel.writeInbound(ping());
        channel.close().syncUninterruptibly();

        assertThat(server.published().takeHeard(OptionalLong.empty())).hasSize(1);
        assertThat(server.published().takeHeard(OptionalLong.of(System.nanoTime())))
                .isEmpty();
    }

    /** Otherwise a host that died without closing its connection would keep its locks for as long as the server is busy. */
    @Test
    void aStopOfTheServerCountsAsAPingOnlyForAClosedConnectionThatHadMissedNone() {
        OptionalLong early = OptionalLong.of(System.nanoTime());
        EmbeddedChannel punctual = connect();
        EmbeddedChannel overdue = connect();
        OptionalLong late = OptionalLong.of(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
        assertThat(server.published().takeHeard(OptionalLong.empty())).hasSize(2);
        assertThat(server.published().takeHeard(early)).isEmpty();

        overdue.close().syncUninterruptibly();
        assertThat(server.published().takeHeard(late)).isEmpty();
        punctual.close().syncUninterruptibly();

        assertThat(server.published().takeHeard(early))
                .as("closed before its ping was read")
                .hasSize(1);
    }

    private static ByteBuf ping() {
        return Unpooled.buffer().writeInt(2 * Integer.BYTES).writeInt(PING_XID).writeInt(OpCode.PING.number());
    }

    @Test
    void readingAndAnsweringRequestsTakeSeparateTurns() {
        EmbeddedChannel channel = connect();
        int vectors = 3 * Integer.BYTES;
        ByteBuf watches = Unpooled.buffer()
                .writeInt(2 * Integer.BYTES + Long.BYTES + vectors + WATCHES * (Integer.BYTES + 1))
                .writeInt(1)
                .writeInt(OpCode.SET_WATCHES.number())
                .writeLong(Long.MAX_VALUE)
                .writeInt(WATCHES);
        for (int i = 0; i < WATCHES; i++) {
            watches.writeInt(1).writeByte('/');
        }
        channel.writeInbound(watches.writeInt(0).writeInt(0));
        assertThat(sentBytes(channel)).isZero();
        long received = statistics.packetsReceived();

        channel.writeInbound(
                Unpooled.buffer().writeInt(2 * Integer.BYTES).writeInt(PING_XID).writeInt(OpCode.PING.number()));

        assertThat(statistics.packetsReceived()).isEqualTo(received);
        int sent = 0;
        while (sent < 2 * PING_REPLY_BYTES) {
            channel.runPendingTasks();
            sent += sentBytes(channel);
        }
        assertThat(statistics.packetsReceived()).isEqualTo(received + 1);
    }

    @Test
    void shortWritesOfManyClientsStayNearTheBudgetAndAreAllAnswered() {
        List<EmbeddedChannel> channels =
                Stream.generate(this::connect).limit(20).toList();
        int writes = 10;
        int dataBytes = 30_000;

        for (EmbeddedChannel channel : channels) {
            ByteBuf requests = Unpooled.buffer();
            for (int xid = 1; xid <= writes; xid++) {
                requests.writeInt(5 * Integer.BYTES + 1 + dataBytes)
                        .writeInt(xid)
                        .writeInt(OpCode.SET_DATA.number());
                requests.writeInt(1)
                        .writeByte('/')
                        .writeInt(dataBytes)
                        .writeZero(dataBytes)
                        .writeInt(-1);
            }
            channel.writeInbound(requests);
        }

        assertThat((long) server.batcher().outstanding() * dataBytes * HeldMemory.COPIES)
                .isLessThan(server.budget().bytesMax() * 5 / 4);
        Wait.until("all writes are applied", () -> {
            channels.forEach(EmbeddedChannel::runPendingTasks);
            if (server.batcher().outstanding() > 0) {
                server.applyNext();
            }
            return server.budget().bytes() == 0;
        });
        assertThat(channels).allMatch(channel -> sentBytes(channel) == writes * SET_DATA_REPLY_BYTES);
    }

    @Test
    void aWatcherIsDisconnectedWhenNoMemoryIsLeftForItsEvent() {
        EmbeddedChannel channel = connect();
        ByteBuf watch = Unpooled.buffer().writeInt(4 * Integer.BYTES + 1).writeInt(1);
        channel.writeInbound(watch.writeInt(OpCode.ADD_WATCH.number())
                .writeInt(1)
                .writeByte('/')
                .writeInt(1));
        sentBytes(channel);
        server.budget().addUnsent(server.budget().bytesMax());

        Command create = new Command.Create(
                Command.CreateForm.CREATE, "/" + "x".repeat(10_000), Bytes.EMPTY, Acl.OPEN.entries(), 0, 0);
        server.batcher().add(ServerRequester.write(new Owner(ID, 0), create, outcome -> {}));
        server.applyNext();
        channel.runPendingTasks();

        assertThat(sentBytes(channel)).isZero();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aNewSessionIsRefusedOnlyWhenManySessionsExistAndTheBudgetIsUsedUp() {
        leadership.leaderChanged(OptionalInt.of(ID));
        leadership.ready(1);
        long others = server.budget().bytesMax() * 7 / 8;
        server.budget().addLasting(others);
        assertThat(getsNewSession()).isTrue();

        for (int i = 0; i < 1_024; i++) {
            server.makeSession();
        }

        assertThat(server.budget().bytes()).isEqualTo(others + 1_024 * SessionTable.SESSION_BYTES);
        assertThat(getsNewSession()).isFalse();
        assertThat(connect().isOpen()).as("an existing session moves here").isTrue();
        server.budget().addLasting(-others);
        assertThat(getsNewSession()).isTrue();
    }

    private boolean getsNewSession() {
        EmbeddedChannel channel = new EmbeddedChannel(new ClientConnection(gate));
        channel.writeInbound(handshake(0, 0, Bytes.of(new byte[16])));
        channel.runPendingTasks();
        if (server.batcher().outstanding() > 0) {
            server.applyNext();
            channel.runPendingTasks();
        }
        return sentBytes(channel) > 0;
    }

    @Test
    void aSmallHeapLimitsTheConnectionsUnlessMaxCnxnsIsSet() {
        ProcessLimits process = new ProcessLimits(1 << 20, 0, ProcessLimits.UNLIMITED, 128 << 20, 128 << 20);

        assertThat(ConnectionLimitsFactory.connectionsMax(0, process)).isEqualTo(16_384);
        assertThat(ConnectionLimitsFactory.connectionsMax(50_000, process)).isEqualTo(50_000);
    }

    /** Opens a connection that has a session. */
    private EmbeddedChannel connect() {
        leadership.leaderChanged(OptionalInt.of(ID));
        leadership.ready(1);
        long session = server.makeSession();
        EmbeddedChannel channel = new EmbeddedChannel(new ClientConnection(gate));
        channel.writeInbound(handshake(0, session, OneServer.password(session)));
        channel.runPendingTasks();
        server.applyNext();
        channel.runPendingTasks();
        sentBytes(channel);
        return channel;
    }

    /** The same in the event loop of another channel, which makes two rounds meanwhile. */
    private EmbeddedChannel connect(EmbeddedChannel loop) {
        leadership.leaderChanged(OptionalInt.of(ID));
        leadership.ready(1);
        long session = server.makeSession();
        EmbeddedChannel channel = new EmbeddedChannel(false, false, new ClientConnection(gate)) {
            /* Each write would end the round. */
            @Override
            public void runPendingTasks() {}
        };
        assertThat(loop.eventLoop().register(channel).isSuccess()).isTrue();
        channel.pipeline().fireChannelRead(handshake(0, session, OneServer.password(session)));
        loop.runPendingTasks();
        server.applyNext();
        loop.runPendingTasks();
        assertThat(sentBytes(channel)).isPositive();
        return channel;
    }

    private static int sentBytes(EmbeddedChannel channel) {
        int bytes = 0;
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            bytes += next.readableBytes();
            next.release();
        }
        return bytes;
    }

    private static ByteBuf handshake(long zxidSeen, long session, Bytes password) {
        ByteBuf frame =
                Unpooled.buffer().writeInt(0).writeInt(0).writeLong(zxidSeen).writeInt(TIMEOUT_MS);
        frame.writeLong(session)
                .writeInt(password.length())
                .writeBytes(password.array())
                .writeByte(0);
        return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }

    /** As when the timer finds that there was no leader for long just while one comes. */
    @Test
    void aServerWithALeaderDoesNotBecomeReadOnly() {
        assertThat(gate.beginReadOnly()).isTrue();
        assertThat(gate.endReadOnly()).isTrue();
        leadership.leaderChanged(OptionalInt.of(ID));
        leadership.ready(1);

        assertThat(gate.beginReadOnly()).isFalse();
        assertThat(gate.isReadOnly()).isFalse();
    }

    @Test
    void aReaderThatConnectsWhileReadOnlyModeBeginsStays() {
        EmbeddedChannel writer = connect();
        leadership.leaderChanged(OptionalInt.empty());
        assertThat(gate.beginReadOnly()).isTrue();
        EmbeddedChannel reader = new EmbeddedChannel(new ClientConnection(gate));
        ByteBuf hello = handshake(0, 0, OneServer.password(0));
        reader.writeInbound(hello.setBoolean(hello.writerIndex() - 1, true));
        reader.runPendingTasks();
        assertThat(sentBytes(reader)).isPositive();

        gate.connections().sendWritersAway("this server has become read-only");
        List.of(writer, reader).forEach(EmbeddedChannel::runPendingTasks);

        assertThat(writer.isOpen()).isFalse();
        assertThat(reader.isOpen()).isTrue();

        gate.connections().sendAllAway("this server has left read-only mode");
        reader.runPendingTasks();

        assertThat(reader.isOpen()).isFalse();
    }

    @Test
    void aConnectionBeforeItsHandshakeStaysOpenWhenClientsAreDisconnected() {
        EmbeddedChannel silent = new EmbeddedChannel(new ClientConnection(gate));

        gate.connections().sendAllAway("this server has become read-only");
        silent.runPendingTasks();

        assertThat(silent.isOpen()).isTrue();
        assertThat(silent.finish()).as("the server sent something").isFalse();
    }
}
