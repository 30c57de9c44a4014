package io.paddock.server.request.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OneServer.Client;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Memory that grows with the tree counts against the budget. */
@Tag("long")
final class CountedMemoryTest {

    private static final String LONG = "x".repeat(100_000);
    private static final int THROTTLED = ErrorCode.THROTTLED_OP.code();

    @TempDir
    private Path folder;

    private OneServer server;
    private Client client;

    @BeforeEach
    void open() {
        server = new OneServer(folder.resolve("store"), 1 << 20);
        client = server.client();
    }

    @AfterEach
    void close() throws InterruptedException {
        server.close();
    }

    private int write(Command command) {
        client.send(new Call.Write(command));
        server.applyAll();
        return client.frames().get(client.frames().size() - 1).error();
    }

    private static Command creating(CreateForm form, String path, List<AclEntry> acl) {
        return new Command.Create(form, path, Bytes.EMPTY, acl, 0, 0);
    }

    /** Opens the server again, so that nothing is in its memory. */
    private void reopen() throws InterruptedException {
        close();
        server = new OneServer(folder.resolve("store"), 1 << 20);
        server.makeSession();
        client = server.client();
    }

    private int read(Call call) {
        int before = client.frames().size();
        client.send(call);
        server.runUntil(client, before + 1);
        return client.frames().get(before).error();
    }

    @Test
    void aListingOfLongNamesGetsMemoryBeforeTheyAreLoadedOrIsRefused() throws InterruptedException {
        write(creating(CreateForm.CREATE, "/some", Acl.OPEN.entries()));
        write(creating(CreateForm.CREATE, "/many", Acl.OPEN.entries()));
        for (int i = 0; i < 140; i++) {
            write(creating(CreateForm.CREATE, (i < 40 ? "/some/" : "/many/") + i + LONG, Acl.OPEN.entries()));
        }
        reopen();

        assertThat(read(new Call.GetChildren("/some", false, false))).isZero();
        assertThat(read(new Call.GetChildren("/many", false, false))).isEqualTo(THROTTLED);
        assertThat(server.budget().bytes()).isZero();
    }

    @Test
    void aListingIsRefusedIfContainersHoldTheMemoryThatItNeeds() throws InterruptedException {
        write(creating(CreateForm.CREATE, "/some", Acl.OPEN.entries()));
        for (int i = 0; i < 50; i++) {
            assertThat(write(creating(CreateForm.CONTAINER, "/some/" + i + LONG, Acl.OPEN.entries())))
                    .isZero();
        }
        reopen();

        assertThat(read(new Call.GetChildren("/some", false, false))).isEqualTo(THROTTLED);
        IntStream.range(0, 20).forEach(i -> write(new Command.Delete("/some/" + i + LONG, -1)));
        assertThat(read(new Call.GetChildren("/some", false, false))).isZero();
    }

    @Test
    void shortIdentitiesCountWithTheirObjectsUntilTheConnectionCloses() {
        IntStream.range(0, 1_000).forEach(i -> client.pipeline().addIdentity(new Identity("digest", i + ":x")));

        assertThat(server.budget().bytes()).isGreaterThan(100_000);
        client.pipeline().close(List.of());
        assertThat(server.budget().bytes()).isZero();
    }

    @Test
    void aMultiReadOfTooLongAclsIsRefused() throws InterruptedException {
        List<AclEntry> acl = List.of(Acl.OPEN.entries().get(0), new AclEntry(1, "sasl", LONG));
        IntStream.range(0, 100).forEach(i -> write(creating(CreateForm.CREATE, "/" + i, acl)));
        reopen();
        List<Call> all = IntStream.range(0, 100)
                .<Call>mapToObj(i -> new Call.GetData("/" + i, false))
                .toList();

        assertThat(read(new Call.MultiRead(all.subList(0, 40), false))).isZero();
        assertThat(read(new Call.MultiRead(all, false))).isEqualTo(THROTTLED);
        assertThat(read(new Call.MultiRead(Collections.nCopies(50_000, all.get(0)), false)))
                .isEqualTo(THROTTLED);
        assertThat(server.budget().bytes()).isZero();
    }

    @Test
    void containersAreRefusedWhenTheyFillTheBudgetAndFreeItWhenTheyAreDeleted() {
        List<Integer> errors = IntStream.range(0, 100)
                .mapToObj(i -> write(creating(CreateForm.CONTAINER, "/" + i + LONG, Acl.OPEN.entries())))
                .toList();

        assertThat(errors).startsWith(0).endsWith(THROTTLED);
        assertThat(server.budget().bytes()).isBetween(OneServer.BUDGET_BYTES / 2, OneServer.BUDGET_BYTES);
        assertThat(write(creating(CreateForm.CREATE, "/plain", Acl.OPEN.entries())))
                .isZero();
        IntStream.range(0, 100).forEach(i -> write(new Command.Delete("/" + i + LONG, -1)));
        assertThat(server.budget().bytes()).isZero();
    }
}
