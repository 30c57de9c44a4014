package io.paddock.cluster.bench.micro;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.paddock.acl.Identity;
import io.paddock.budget.MemoryBudget;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.ClientLink;
import io.paddock.server.request.pipeline.EnsembleDelay;
import io.paddock.server.request.pipeline.GrowthLimit;
import io.paddock.server.request.pipeline.OperatorActions;
import io.paddock.server.request.pipeline.RequestPath;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.pipeline.SharedParts;
import io.paddock.server.request.read.LongReplies;
import io.paddock.server.request.read.ReadBarriers;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.write.BatchSettings;
import io.paddock.server.request.write.EntryLog;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures reads that a connection receives together. The server looks them up under the publish lock and encodes the
 * replies into the connection's outbox.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@Fork(2)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ReadBenchmark {
    private static final int READS = 16;
    private static final int ZNODES = 1000;
    private static final long BUDGET_BYTES = 100 << 20;

    private final ExecutorService loaders = Executors.newSingleThreadExecutor();
    private MachineUnderLoad machine;
    private Outbox outbox;
    private RequestPipeline pipeline;
    private int next;

    /** Creates the znodes and a connection. */
    @Setup
    public void start() throws IOException {
        machine = MachineUnderLoad.withZnodes(ZNODES);
        MemoryBudget budget = new MemoryBudget(BUDGET_BYTES);
        PublishedState published = new PublishedState(machine.store(), machine.machine(), budget);
        BatchSettings settings = new BatchSettings(1, 1, false, 1000, 1 << 20, 1, 8, 1 << 20, 8);
        WriteBatcher batcher = new WriteBatcher(
                settings,
                ReadBenchmark::refuse,
                batch -> {},
                request -> 0,
                () -> 0,
                (delayMs, task) -> {},
                new ServerStatistics(),
                fault -> {});
        ServerStatistics statistics = new ServerStatistics();
        RequestPath path = new RequestPath(new SharedParts(
                published,
                batcher,
                new ClientWakeups(published.lock()),
                new ReadBarriers(false, CompletableFuture::new, new ClientWakeups(published.lock())),
                new RecordLoader(new RecordLoader.Threads(loaders, loaders, loaders), loaders, System::nanoTime),
                new ServerFeatures(TreeMap::new),
                (wanted, identities, then) -> then.accept(Optional.empty()),
                (operation, session, identities, then) ->
                        then.accept(new OperatorActions.Answer(ErrorCode.NO_NODE, Bytes.NULL)),
                statistics,
                AuditLog.off(),
                budget,
                new GrowthLimit(),
                EnsembleDelay.NONE,
                new LongReplies(statistics, System::nanoTime)));
        outbox = new Outbox(UnpooledByteBufAllocator.DEFAULT, budget);
        pipeline = path.open(new NoConnection(), outbox, new Owner(1, 11), List.of(new Identity("ip", "127.0.0.1")));
    }

    private static void refuse(long term, byte[] entry, EntryLog.Done done) {
        throw new IllegalStateException("expected no writes");
    }

    /** Closes the store. */
    @TearDown
    public void stop() throws IOException {
        outbox.close();
        machine.close();
        loaders.shutdown();
    }

    /** Reads the data of 16 znodes. The result is the time for one read. */
    @Benchmark
    @OperationsPerInvocation(READS)
    public int getData() {
        List<PendingRequest> arrived = new ArrayList<>(READS);
        for (int i = 0; i < READS; i++) {
            next = (next + 1) % ZNODES;
            Call call = new Call.GetData(Samples.path(next), false);
            arrived.add(new PendingRequest(pipeline, i, OpCode.GET_DATA, call, pipeline.identities(), 30));
        }
        pipeline.take(arrived);
        if (pipeline.waiting() > 0) {
            throw new IllegalStateException("expected all to be in memory but " + pipeline.waiting() + " wait");
        }
        var bytes = outbox.take();
        int length = bytes.readableBytes();
        bytes.release();
        return length;
    }

    private static final class NoConnection implements ClientLink {
        @Override
        public boolean inEventLoop() {
            return true;
        }

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public void flush() {}

        @Override
        public void answered(int requestBytes) {}

        @Override
        public void opened() {}

        @Override
        public void closeAfterFlush(String reason) {
            throw new IllegalStateException(reason);
        }
    }
}
