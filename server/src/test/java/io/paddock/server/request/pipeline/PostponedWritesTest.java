package io.paddock.server.request.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.server.request.pipeline.OneServer.Client;
import io.paddock.server.request.pipeline.OneServer.Frame;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes that cost too much for one entry reach their clients like any others. */
@Tag("long")
final class PostponedWritesTest {

    private static final int ZNODES = 40;
    private static final List<AclEntry> LONG_ACL =
            List.of(Acl.OPEN.entries().get(0), new AclEntry(1, "sasl", "x".repeat(1_000_000)));

    @TempDir
    private Path folder;

    private OneServer server;
    private Client client;

    @BeforeEach
    void createEphemeralsWithLongAcls() {
        server = new OneServer(folder.resolve("store"), 1 << 20);
        server.upgrade();
        client = server.client();
        for (int i = 0; i < ZNODES; i++) {
            client.send(new Call.Write(
                    new Command.Create(Command.CreateForm.CREATE, "/" + i, Bytes.EMPTY, LONG_ACL, 1, 0)));
            server.applyAll();
        }
        client.frames().clear();
    }

    @AfterEach
    void close() throws InterruptedException {
        server.close();
    }

    private void setAll() {
        client.send(
                IntStream.range(0, ZNODES).mapToObj(i -> OneServer.set("/" + i)).toArray(Call[]::new));
    }

    @Test
    void eachWriteIsAnsweredOnceAndInOrderAlsoBehindAPostponedBatch() {
        setAll();
        assertThat(server.proposed()).isOne();
        client.send(OneServer.create("/later"));
        assertThat(server.proposed()).isEqualTo(2);

        server.applyNext();
        assertThat(server.batcher().outstanding()).isEqualTo(ZNODES + 1 - 8);
        server.applyAll();

        assertThat(client.frames()).hasSize(ZNODES + 1).extracting(Frame::error).containsOnly(0);
        assertThat(client.frames()).extracting(Frame::xid).isSorted().doesNotHaveDuplicates();
        assertThat(client.frames().get(ZNODES).zxid() - client.frames().get(0).zxid())
                .isEqualTo(ZNODES);
    }

    @Test
    void aSnapshotWithAPartOfABatchLeavesTheRestToBeApplied() {
        Client other = server.client();
        setAll();
        other.send(OneServer.create("/other"));

        server.jumpOverNext();
        server.applyAll();

        assertThat(client.closedBecause()).contains("installed a snapshot past");
        assertThat(other.frames()).extracting(Frame::error).containsExactly(0);
    }

    @Test
    void aClientThatClosesItsSessionInStepsGetsOneReplyAtTheEnd() {
        client.send(new Call.Write(new Command.CloseSession()));

        server.applyNext();
        server.runTasks();
        assertThat(client.frames()).isEmpty();
        server.applyAll();

        assertThat(client.frames()).extracting(Frame::error).containsExactly(0);
    }

    @Test
    void theFirstStepOfAnExpiryClosesTheConnection() {
        server.expire(client);

        server.applyNext();

        assertThat(server.batcher().outstanding()).isOne();
        assertThat(client.closedBecause()).isEqualTo("the session has ended");
    }
}
