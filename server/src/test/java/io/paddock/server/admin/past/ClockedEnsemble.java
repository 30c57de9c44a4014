package io.paddock.server.admin.past;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.EntryCodec;
import io.paddock.command.Request;
import io.paddock.command.SteadyTime;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.outcome.ErrorCode;
import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.server.ensemble.leader.EnsembleTime;
import io.paddock.server.ensemble.leader.Present;
import io.paddock.server.ensemble.leader.TimeHost;
import io.paddock.session.Owner;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Servers with simulated clocks around the product's clocks, entries, state machine and search of the past. They share one
 * state, so none lags.
 */
final class ClockedEnsemble implements AutoCloseable {
    static final int TICK_MS = 2_000;
    private static final int STATUS_MS = 25_000;

    final List<Server> servers = new ArrayList<>();
    final List<Written> log = new ArrayList<>();

    /** The true time. */
    long nowMs = 1_800_000_000_000L;

    /** Gives the time that each request for a status takes, and each answer. */
    LongSupplier delayMs = () -> 0;

    private final Queue<Message> messages = new PriorityQueue<>(Comparator.comparingLong(Message::dueMs));
    private final WriteBehindStore store;
    private final CoordinationMachine machine;
    private OptionalInt leader = OptionalInt.empty();
    private long term;
    private long sequence;

    /** An entry, with the last zxid after it and its true time. */
    record Written(Entry entry, long zxid, long trueMs, List<Decision.Step> steps) {}

    private record Message(long dueMs, Runnable arrival) {}

    final class Server implements TimeHost {
        final int id;
        long errorMs;
        boolean isUp;
        EnsembleTime time;

        /** The process stands still for this long when it next reads its wall clock. */
        long pauseMs;

        /** Whether it has yet to learn that another server leads. */
        boolean isDeposed;

        private long bootMs;

        Server(int id) {
            this.id = id;
            start();
        }

        void start() {
            bootMs = nowMs - id * 1_000L;
            time = new EnsembleTime(id, TICK_MS, this);
            isUp = true;
            leader.ifPresent(time::leaderFound);
        }

        /** The monotonic clock misses this much. */
        void suspend(long ms) {
            bootMs += ms;
        }

        @Override
        public long clockMs() {
            nowMs += pauseMs;
            pauseMs = 0;
            return nowMs + errorMs;
        }

        @Override
        public long nanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs - bootMs);
        }

        @Override
        public CoordinationMachine machine() {
            return machine;
        }

        @Override
        public Set<Integer> others() {
            return servers.stream()
                    .map(other -> other.id)
                    .filter(other -> other != id)
                    .collect(Collectors.toSet());
        }

        @Override
        public OptionalInt leader() {
            return leader;
        }

        @Override
        public boolean leads() {
            return isDeposed || leader.equals(OptionalInt.of(id));
        }

        @Override
        public CompletionStage<Reading> read(int server) {
            Server other = servers.get(server);
            CompletableFuture<Reading> answer = new CompletableFuture<>();
            send(() -> {
                if (other.isUp) {
                    Reading reading = new Reading(OptionalLong.of(other.clockMs()), other.time.steadyTime());
                    send(() -> answer.complete(reading));
                } else {
                    answer.completeExceptionally(new IOException("down"));
                }
            });
            return answer;
        }

        @Override
        public void await(Future<?> answers, long timeoutMs) {
            long endMs = nowMs + timeoutMs;
            while (!answers.isDone() && nowMs < endMs) {
                advance(1);
            }
        }

        @Override
        public void propose(byte[] batch) {
            if (leader.isPresent() && !isDeposed) {
                append(batch);
            }
        }
    }

    ClockedEnsemble(Path directory, int size, int format) {
        store = WriteBehindStore.open(directory, StoreSettings.DEFAULT, cause -> {
            throw new AssertionError(cause);
        });
        machine = CoordinationMachine.open(store);
        for (int id = 0; id < size; id++) {
            servers.add(new Server(id));
        }
        elect(servers.getFirst());
        raiseTo(format);
        pass(TICK_MS);
        write(new Command.Sync());
        pass(2 * TICK_MS);
    }

    private void send(Runnable arrival) {
        long ms = delayMs.getAsLong();
        if (ms == 0) {
            arrival.run();
        } else {
            messages.add(new Message(nowMs + ms, arrival));
        }
    }

    /** Lets only messages arrive. */
    void advance(long ms) {
        long endMs = nowMs + ms;
        while (!messages.isEmpty() && messages.element().dueMs() <= endMs) {
            nowMs = Math.max(nowMs, messages.element().dueMs());
            messages.remove().arrival().run();
        }
        nowMs = Math.max(nowMs, endMs);
    }

    void raiseTo(int format) {
        for (int next = machine.format() + 1; next <= format; next++) {
            append(ControlCodec.encode(new ControlRecord.RequestFormat(next)));
            append(ControlCodec.encode(new ControlRecord.SetFormat(next)));
        }
    }

    Server leader() {
        return servers.get(leader.orElseThrow());
    }

    void depose() {
        leader = OptionalInt.empty();
    }

    void elect(Server server) {
        depose();
        List<byte[]> first = server.time.lead(++term, machine.position().timeMs());
        leader = OptionalInt.of(server.id);
        servers.stream().filter(other -> other.isUp).forEach(other -> other.time.leaderFound(server.id));
        first.forEach(this::append);
    }

    /** Lets at least this much time pass, while the servers do their periodic work. */
    void pass(long ms) {
        for (long passedMs = 0; passedMs < ms; ) {
            long stepMs = passedMs < 2 * STATUS_MS ? TICK_MS / 2 : STATUS_MS;
            boolean exchangesStatus = (nowMs + stepMs) / STATUS_MS > nowMs / STATUS_MS;
            passedMs += stepMs;
            advance(stepMs);
            for (Server server : servers) {
                if (server.isUp && exchangesStatus) {
                    server.time.compare();
                }
                if (server.isUp) {
                    server.time.check();
                }
            }
        }
    }

    ErrorCode write(Command command) {
        Request request = new Request(0, new Owner(1, 1), List.of(), command);
        Decision decision = append(CommandCodec.encodeBatch(new Batch(1, 1, ++sequence, false, List.of(request))));
        return decision.batches().getFirst().steps().getFirst().outcome().error();
    }

    private Decision append(byte[] batch) {
        Entry entry = EntryCodec.decodeEntry(ByteBuffer.wrap(leader().time.stamp(List.of(batch))));
        Decision decision = machine.decide(entry, term, log.size());
        decision.batches().forEach(decided -> decided.steps().forEach(machine::publish));
        machine.finish(decision);
        log.add(new Written(
                entry,
                machine.lastZxid(),
                nowMs,
                decision.batches().stream()
                        .flatMap(decided -> decided.steps().stream())
                        .toList()));
        return decision;
    }

    /** Removes the expired TTL znodes, and returns their paths. */
    List<String> sweep() {
        List<String> expired = new ArrayList<>(machine.unused(leader().time::ageMs, 0, Integer.MAX_VALUE));
        expired.removeIf(path -> write(new Command.RemoveUnused(path)) != ErrorCode.OK);
        return expired;
    }

    /** Returns the zxid that a server takes for the state at a true time, or after which it lists the changes. Asks by age. */
    long resolve(Server server, PastQuery.Kind kind, long trueMs) {
        return resolve(server, kind, "/", trueMs);
    }

    long resolve(Server server, PastQuery.Kind kind, String path, long trueMs) {
        Present present = server.time.present();
        long timeMs = present.clockMs() - (nowMs - trueMs);
        Timeline timeline = new Timeline(-1, 0, SteadyTime.NONE);
        for (int index = 0; index < log.size(); index++) {
            timeline.add(index, log.get(index).entry());
        }
        timeline.finish(present);
        MomentResolver resolver = new MomentResolver(new PastQuery(kind, path, Moment.ofTime(timeMs)), 0);
        for (int index = 0; index < log.size(); index++) {
            log.get(index).steps().forEach(step -> resolver.beforeStep(step, 0));
            resolver.add(
                    log.get(index).zxid(),
                    timeline.moments(index, log.get(index).entry().timeMs()));
        }
        MomentResolver.Resolved resolved = resolver.finish();
        if (kind == PastQuery.Kind.LOG) {
            log.stream()
                    .flatMap(written -> written.steps().stream())
                    .map(Decision.Step::outcome)
                    .filter(outcome -> !outcome.changes().isEmpty())
                    .forEach(outcome -> resolved.requireCertain(outcome.zxid()));
        }
        return resolved.query().at().value();
    }

    /** Returns the last transaction at a true time. */
    long zxidAt(long trueMs) {
        return log.stream()
                .filter(written -> written.trueMs() <= trueMs)
                .mapToLong(Written::zxid)
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        store.close();
    }
}
