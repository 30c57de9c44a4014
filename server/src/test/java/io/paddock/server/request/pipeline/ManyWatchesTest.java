package io.paddock.server.request.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OneServer.Client;
import io.paddock.server.request.pipeline.OneServer.Frame;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.CreateMode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with so many watches that others would feel it. */
class ManyWatchesTest {

    private static final int STORE_BYTES = 1 << 20;
    /** More than fit into the server's budget. */
    private static final int TOO_MANY = 100_000;

    private static final String WATCHED = "/" + "watched".repeat(10);

    @TempDir
    private Path folder;

    private OneServer server;

    @BeforeEach
    void open() {
        server = new OneServer(folder, STORE_BYTES);
    }

    @AfterEach
    void close() throws InterruptedException {
        server.close();
    }

    @Test
    void watchesThatAreSetAgainTakeTurnsWithOtherClients() {
        Client client = server.client();

        client.send(again(5_000));

        assertThat(client.turns()).isGreaterThanOrEqualTo(20);
        assertThat(client.frames()).extracting(Frame::error).containsExactly(0);
    }

    @Test
    void watchesBeyondTheBudgetAreRefusedToAClientThatHasMany() {
        Client greedy = server.client();
        Client other = server.client();
        fill(greedy);
        assertThat(greedy.frames())
                .hasSize(TOO_MANY)
                .first()
                .extracting(Frame::error)
                .isEqualTo(0);
        assertThat(greedy.frames().get(TOO_MANY - 1).error()).isEqualTo(ErrorCode.THROTTLED_OP.code());

        other.send(new Call.GetData("/", true));
        assertThat(other.frames()).extracting(Frame::error).containsExactly(0);

        greedy.pipeline().close(List.of());
        server.runTasks();
        other.send(again(10_000));
        assertThat(other.frames()).last().extracting(Frame::error).isEqualTo(0);
    }

    @Test
    void theWatchesOfAClosedConnectionAreRemovedInTurns() {
        Client client = server.client();
        long before = server.budget().bytes();
        client.send(IntStream.range(0, 3 * DeadWatcher.WATCHES_FORGOTTEN_MAX)
                .mapToObj(i -> new Call.AddWatch("/" + i, true))
                .toArray(Call[]::new));

        client.pipeline().close(List.of());

        int turns = 1;
        while (server.runTask()) {
            turns++;
        }
        assertThat(turns).isGreaterThanOrEqualTo(3);
        assertThat(server.budget().bytes()).isEqualTo(before);
    }

    @Test
    void ephemeralsBeyondTheBudgetAreRefusedToAClientThatHasMany() {
        Client greedy = server.client();
        Client other = server.client();
        long before = server.budget().bytes();
        greedy.send(OneServer.create("/first", CreateMode.EPHEMERAL));
        server.applyAll();
        assertThat(server.budget().bytes()).isGreaterThan(before);
        fill(greedy);

        greedy.send(OneServer.create("/" + "x".repeat(500), CreateMode.EPHEMERAL), OneServer.create("/lasting"));
        other.send(OneServer.create("/other", CreateMode.EPHEMERAL));
        server.applyAll();

        assertThat(greedy.frames())
                .extracting(Frame::error)
                .endsWith(ErrorCode.THROTTLED_OP.code(), 0)
                .startsWith(0);
        assertThat(other.frames()).extracting(Frame::error).containsExactly(0);
    }

    /** Recipes repeat these requests after a reconnection, but not after an error. */
    @Test
    void aWatchWithoutMemoryDisconnectsALibraryAndDropsItsLaterRequests() {
        Client other = server.client();
        List<Call> calls = List.of(
                new Call.Exists("/", true),
                new Call.GetData("/", true),
                new Call.GetChildren("/", true, false),
                new Call.AddWatch("/", true));
        server.budget().addLasting(OneServer.BUDGET_BYTES);

        for (Call call : calls) {
            Client client = server.client().reconnecting();
            client.send(new Call.Exists("/", false), call, OneServer.create("/later"), new Call.Exists("/", false));
            server.applyAll();

            assertThat(client.closedBecause()).as("%s", call).contains("no memory");
            assertThat(client.frames()).extracting(Frame::xid).isSubsetOf(1);
        }
        other.send(new Call.Exists("/later", false));
        assertThat(other.frames()).extracting(Frame::error).containsExactly(ErrorCode.NO_NODE.code());
    }

    @Test
    void anEphemeralWithoutMemoryFailsWithAnErrorThatAllLibrariesKnowAndDisconnectsThem() {
        Client client = server.client().reconnecting();
        server.budget().addLasting(OneServer.BUDGET_BYTES);

        client.send(OneServer.set("/"), OneServer.create("/e", CreateMode.EPHEMERAL), new Call.Exists("/", false));
        server.applyAll();

        assertThat(client.frames()).extracting(Frame::error).containsExactly(0, ErrorCode.SYSTEM_ERROR.code());
        assertThat(client.closedBecause()).contains("no memory");
    }

    @Test
    void anEphemeralIsAwaitedUntilItIsApplied() {
        Client client = server.client();
        Client other = server.client();
        RequestPipeline pipeline = client.pipeline();

        other.send(OneServer.set("/"));
        client.send(OneServer.create("/e", CreateMode.EPHEMERAL));

        assertThat(pipeline.awaitsEphemeral(pipeline.sessionId())).isTrue();
        assertThat(pipeline.awaitsEphemeral(other.pipeline().sessionId())).isFalse();
        server.applyAll();
        assertThat(pipeline.awaitsEphemeral(pipeline.sessionId())).isFalse();
    }

    private static void fill(Client greedy) {
        greedy.send(IntStream.range(0, TOO_MANY)
                .mapToObj(i -> new Call.AddWatch(WATCHED + i, false))
                .toArray(Call[]::new));
    }

    @Test
    void theIdentitiesOfAClientCountUntilItDisconnects() {
        Client client = server.client();
        long before = server.budget().bytes();

        assertThat(client.pipeline().addIdentity(new Identity("digest", "x".repeat(10_000))))
                .isTrue();
        assertThat(server.budget().bytes()).isGreaterThanOrEqualTo(before + 10_000);

        client.pipeline().close(List.of());
        assertThat(server.budget().bytes()).isEqualTo(before);
    }

    @Test
    void longIdentitiesAreRefusedWhenTheBudgetIsFull() {
        fill(server.client());
        Client client = server.client();

        assertThat(client.pipeline().addIdentity(new Identity("digest", "somebody")))
                .isTrue();
        assertThat(client.pipeline().addIdentity(new Identity("digest", "x".repeat(10_000))))
                .isFalse();
    }

    /** It would take the watches for set, and wait for events that never come. */
    @Test
    void aClientWhoseWatchesCannotBeSetAgainIsDisconnected() {
        Client greedy = server.client();
        Client back = server.client();
        fill(greedy);

        List<String> paths =
                IntStream.range(0, TOO_MANY).mapToObj(i -> "/mine" + i).toList();
        back.send(new Call.SetWatches(Long.MAX_VALUE, List.of(), paths, List.of(), List.of(), List.of(), false));

        assertThat(back.closedBecause()).contains("no memory for its watches");
        assertThat(back.frames()).isEmpty();
    }

    private static Call again(int count) {
        List<String> paths = Collections.nCopies(count, "/");
        return new Call.SetWatches(Long.MAX_VALUE, paths, List.of(), List.of(), List.of(), List.of(), false);
    }
}
