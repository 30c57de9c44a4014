package io.paddock.server.ensemble.peer;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this server has no leader, contacts the other servers and logs which of them do not answer, with their
 * addresses and the reasons. Does not log short elections. Owned by the event loop.
 */
final class LeaderWait {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderWait.class);
    private static final long WAIT_TIMEOUT_MS = 3_000;
    private static final long AGAIN_MS = 10_000;
    private static final long ANSWER_MS = 4_000;
    private static final String ELECTION = "a leader election; all other servers answer";
    private static final String UNREACHED_REMEDY =
            ". If one of them leads, check that it reaches the Raft port and the peer port of this server";
    private static final String REMEDY =
            ". Start the missing servers. If they run, check their server.N lines, the firewall and the name service";

    private final EventLoop loop;
    private final Supplier<Map<Integer, PeerAddress>> others;
    private final IntFunction<CompletableFuture<MembershipStatus>> visit;
    private final Runnable onWaiting;
    private volatile boolean hasLeader = true;
    /** Increases with each change of {@link #hasLeader}, so that earlier replies are ignored. */
    private int period;

    /** The servers that did not answer the last time. Any thread reads it. */
    private volatile String missingServers = "";

    private String lastText = "";
    /**
     * Whether all other servers answered the last time. Servers that start together need a few seconds to elect a
     * leader.
     */
    private boolean isElectionSlow;

    /** @param onWaiting runs after each log message */
    LeaderWait(
            EventLoop loop,
            Supplier<Map<Integer, PeerAddress>> others,
            IntFunction<CompletableFuture<MembershipStatus>> visit,
            Runnable onWaiting) {
        this.loop = loop;
        this.others = others;
        this.visit = visit;
        this.onWaiting = onWaiting;
    }

    /** Sets whether any server is the leader. */
    void hasLeader(boolean now) {
        if (now == hasLeader) {
            return;
        }
        hasLeader = now;
        period++;
        missingServers = "";
        if (!now) {
            lastText = "";
            isElectionSlow = false;
            askAfter(WAIT_TIMEOUT_MS);
        }
    }

    /** Returns whether no server is the leader. Any thread. */
    boolean isWaiting() {
        return !hasLeader;
    }

    /** Returns the servers that this one waits for, as in the log, or an empty string. Any thread. */
    String missingServers() {
        return missingServers;
    }

    private void askAfter(long delayMs) {
        int current = period;
        ScheduledFuture<?> _ = loop.schedule(() -> ask(current), delayMs, TimeUnit.MILLISECONDS);
    }

    private void ask(int current) {
        Map<Integer, PeerAddress> known = new TreeMap<>(others.get());
        if (current != period || known.isEmpty()) {
            return;
        }
        List<CompletableFuture<String>> answers = new ArrayList<>();
        known.forEach((server, address) -> answers.add(visit.apply(server)
                .orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS)
                .handle((found, failure) ->
                        failure == null ? standing(server, found) : silence(server, address, failure))));
        CompletableFuture<?> _ = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenRun(() -> loop.execute(() -> report(
                        current, answers.stream().map(CompletableFuture::join).toList())));
    }

    private void report(int current, List<String> answers) {
        if (current != period) {
            return;
        }
        List<String> missing = answers.stream().filter(text -> !text.isEmpty()).toList();
        missingServers = String.join(", ", missing);
        String text = missing.isEmpty() ? ELECTION : missingServers;
        boolean isUsual = missing.isEmpty() && !isElectionSlow;
        isElectionSlow = missing.isEmpty();
        if (!isUsual && !text.equals(lastText)) {
            lastText = text;
            LOG.warn(
                    "this server has no leader and does not serve clients: it waits for {}{}",
                    text,
                    missing.isEmpty() ? UNREACHED_REMEDY : REMEDY);
            onWaiting.run();
        }
        askAfter(AGAIN_MS);
    }

    private static String standing(int server, MembershipStatus standing) {
        return standing == MembershipStatus.STRANGER
                ? "server " + server
                        + " to accept it as a member of the ensemble (reconfig -add, or the server.N lines there)"
                : "";
    }

    private static String silence(int server, PeerAddress address, Throwable failure) {
        return "server " + server + " at " + address.host() + ":" + address.port() + " (" + reason(failure) + ")";
    }

    private static String reason(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return reason(failure.getCause());
        }
        if (failure instanceof UnknownHostException) {
            return "cannot resolve the host name";
        }
        if (failure instanceof TimeoutException) {
            return "no answer within " + ANSWER_MS / 1000 + " s";
        }
        String text = String.valueOf(failure.getMessage());
        // In Netty's message, the system call comes before the reason, and the address after it.
        return failure instanceof ConnectException
                ? text.replaceAll(": [^ ]*$", "").replaceAll("^.*: ", "")
                : text;
    }
}
