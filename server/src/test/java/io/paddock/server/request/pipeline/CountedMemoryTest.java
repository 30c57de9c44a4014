package io.paddock.server.request.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OneServer.Client;
import io.paddock.server.wire.Call;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Memory that grows with the tree counts against the budget. */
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
