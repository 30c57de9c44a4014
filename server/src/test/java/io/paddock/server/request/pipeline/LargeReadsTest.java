package io.paddock.server.request.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.command.Command;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Query;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads that need more than the cache holds, so that each load evicts other parts of the same read. */
final class LargeReadsTest {

    private static final int CACHE_BYTES = 256 << 10;
    /** The parent, its names, the missing children, the evicted children, their data. */
    private static final int LOADS_MAX = 5;

    @ParameterizedTest(name = "{0} znodes of {1} bytes")
    @CsvSource({"18, 4000", "70, 4000", "300, 4000", "900, 100", "1500, 100"})
    void theNumberOfLoadsDoesNotGrowWithTheRead(int count, int dataBytes, @TempDir Path directory) throws Exception {
        OneServer server = new OneServer(directory.resolve("store"), CACHE_BYTES);
        try {
            List<String> paths =
                    IntStream.range(0, count).mapToObj(i -> "/t/" + i).toList();
            OneServer.Client writer = server.client();
            writer.send(OneServer.create("/t"));
            writer.send(paths.stream().map(path -> create(path, dataBytes)).toArray(Call[]::new));
            server.applyAll();
            server.writeAll();

            for (Call read : readsOf(paths)) {
                OneServer.Client reader = server.client();
                long before = server.loads();
                reader.send(read);
                server.runUntil(reader, 1);

                assertThat(reader.frames().get(0).error()).isZero();
                assertThat(server.loads() - before)
                        .as("loads for %s", read.kind())
                        .isLessThanOrEqualTo(LOADS_MAX);
            }
        } finally {
            server.close();
        }
    }

    private static Call create(String path, int dataBytes) {
        return new Call.Write(new Command.Create(
                Command.CreateForm.CREATE, path, Bytes.of(new byte[dataBytes]), Acl.OPEN.entries(), 0, 0));
    }

    private static List<Call> readsOf(List<String> paths) {
        return List.of(
                new Call.MultiRead(
                        paths.stream()
                                .<Call>map(path -> new Call.GetData(path, false))
                                .toList(),
                        false),
                new Call.MultiRead(
                        paths.stream()
                                .<Call>map(path -> new Call.GetChildren(path, false, false))
                                .toList(),
                        false),
                new Call.Queries(
                        paths.stream()
                                .<Query>map(path -> new Query.Data(path, false))
                                .toList(),
                        Collections.nCopies(paths.size(), OpCode.GET_DATA)),
                new Call.Queries(
                        List.of(new Query.Children("/t", false, Query.Filter.ALL, true, true)),
                        List.of(OpCode.LIST_WITH_STAT_AND_DATA)),
                new Call.Queries(List.of(new Query.Descendants("/t", paths.size())), List.of(OpCode.LIST_RECURSIVE)));
    }
}
