package io.paddock.server.request.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.Command;
import io.paddock.server.request.pipeline.OneServer.Client;
import io.paddock.server.request.pipeline.OneServer.Frame;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Syncs and reads that wait for a read index. */
class ReadBarriersTest {

    @TempDir
    private Path folder;

    private OneServer server;

    @BeforeEach
    void open() {
        server = OneServer.linearizable(folder.resolve("store"), 1 << 20);
    }

    @AfterEach
    void close() throws InterruptedException {
        server.close();
    }

    @Test
    void aReadWaitsUntilAllEarlierEntriesAreApplied() {
        Client client = server.client();

        client.send(new Call.GetData("/", false));

        assertThat(client.frames()).isEmpty();
        server.applyAll();
        assertThat(client.frames()).extracting(Frame::xid).containsExactly(1);
    }

    @Test
    void theWaitingReadsOfSeveralClientsAreAllAnswered() {
        Client first = server.client();
        Client second = server.client();

        first.send(new Call.GetData("/", false), new Call.Exists("/", false));
        second.send(new Call.GetData("/", false));
        first.send(new Call.GetChildren("/", false, true));

        assertThat(first.frames()).isEmpty();
        server.applyAll();
        assertThat(first.frames()).extracting(Frame::xid).containsExactly(1, 2, 3);
        assertThat(second.frames()).extracting(Frame::xid).containsExactly(1);
    }

    @Test
    void theRepliesOfAConnectionKeepTheOrderOfItsRequests() {
        Client client = server.client();

        client.send(
                new Call.GetData("/", false),
                OneServer.create("/a"),
                new Call.GetData("/a", false),
                new Call.Ping(),
                OneServer.create("/b"),
                new Call.GetData("/b", false));
        server.applyAll();

        assertThat(client.frames()).extracting(Frame::error).containsOnly(0);
        assertThat(client.frames()).extracting(Frame::xid).containsExactly(1, 2, 3, -2, 5, 6);
    }

    @Test
    void aRequestThatDoesNotReadTheTreeDoesNotWait() {
        Client client = server.client();

        client.send(new Call.Ping(), new Call.WhoAmI());

        assertThat(client.frames()).hasSize(2);
    }

    @Test
    void aConnectionThatEndsWhileItsReadWaitsDisturbsNoOther() {
        Client gone = server.client();
        Client other = server.client();
        gone.send(new Call.GetData("/", false));
        other.send(new Call.GetData("/", false));

        gone.pipeline().close(List.of());
        server.applyAll();

        assertThat(gone.frames()).isEmpty();
        assertThat(other.frames()).hasSize(1);
    }

    @Test
    void syncsAndReadsWriteNothing() {
        Client client = server.client();
        CompletableFuture<Void> first = server.nextReadIndex();
        client.send(new Call.Sync(Bytes.EMPTY), new Call.Ping());
        CompletableFuture<Void> second = server.nextReadIndex();
        client.send(new Call.GetData("/", false));
        assertThat(server.unappliedEntries()).isZero();
        assertThat(client.frames()).isEmpty();

        first.complete(null);
        server.applyAll();
        assertThat(client.frames()).extracting(Frame::xid).containsExactly(1, -2);

        second.complete(null);
        server.applyAll();
        assertThat(client.frames()).extracting(Frame::xid).containsExactly(1, -2, 3);
    }

    @Test
    void aSyncFollowsTheWritesOfItsSession() {
        Client client = server.client();
        server.nextReadIndex().complete(null);
        client.send(OneServer.create("/a"), new Call.Sync(Bytes.EMPTY));
        assertThat(client.frames()).isEmpty();

        server.applyAll();

        assertThat(client.frames()).extracting(Frame::xid).containsExactly(1, 2);
    }

    @Test
    void aLaterWriteAnswersASyncThatHasNoReadIndexYet() {
        Client client = server.client();
        var _ = server.nextReadIndex();
        client.send(new Call.Sync(Bytes.EMPTY), OneServer.create("/a"));

        server.applyAll();

        assertThat(client.frames()).extracting(Frame::xid).containsExactly(1, 2);
    }

    @Test
    void theSyncOfAnEndedSessionFails() {
        Client client = server.client();
        server.nextReadIndex().complete(null);
        client.send(new Call.Write(new Command.CloseSession()), new Call.Sync(Bytes.EMPTY));

        server.applyAll();

        assertThat(client.frames())
                .filteredOn(frame -> frame.error() == 0)
                .extracting(Frame::xid)
                .containsExactly(1);
    }
}
