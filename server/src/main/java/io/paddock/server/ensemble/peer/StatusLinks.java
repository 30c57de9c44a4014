package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.tree.Bytes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Keeps one connection to each server for its status, which is needed every few seconds. A new connection costs far more
 * than a request, and with little CPU time, TLS handshakes would pile up until none finishes. Owned by the event loop.
 */
final class StatusLinks {

    private static final long UNUSED_SECONDS_MAX = 30;

    /** Five minutes. Only a new connection shows that a name has moved, or that a certificate has expired. */
    private static final int PERIODS_MAX = 10;

    private static final long ANSWER_SECONDS_MAX = 3;

    /** A new address, or a new hello, needs a new connection. */
    record Target(int server, PeerAddress address, PeerMessage.Hello hello) {}

    private final EventLoop loop;
    private final BiConsumer<Target, Conversation> dialer;
    private final BooleanSupplier isShortOfCpu;
    private final Map<Target, Link> links = new HashMap<>();

    /** @param isShortOfCpu whether a late answer is no reason for a new connection at the moment */
    StatusLinks(EventLoop loop, BiConsumer<Target, Conversation> dialer, BooleanSupplier isShortOfCpu) {
        this.isShortOfCpu = isShortOfCpu;
        this.loop = loop;
        this.dialer = dialer;
    }

    /** Completes {@code answer} with a status from after this call. The caller may let it time out. */
    void request(Target target, CompletableFuture<Bytes> answer) {
        Link link = links.get(target);
        if (link != null && (!link.isStuck() || isShortOfCpu.getAsBoolean())) {
            link.add(answer);
            return;
        }
        Link fresh = new Link(target);
        links.put(target, fresh);
        fresh.add(answer);
        dialer.accept(target, fresh);
    }

    /** @param isRepeatable whether the connection is older than the request, so that its end proves nothing */
    private record Request(CompletableFuture<Bytes> answer, boolean isRepeatable) {}

    private final class Link implements Conversation {

        private final Target target;
        private final Queue<Request> requests = new ArrayDeque<>();
        private Optional<Channel> channel = Optional.empty();
        private boolean wasUsed;

        Link(Target target) {
            this.target = target;
        }

        void add(CompletableFuture<Bytes> answer) {
            wasUsed = true;
            requests.add(new Request(answer, channel.isPresent()));
            if (channel.isPresent()) {
                Connections.send(channel.get(), new PeerMessage.StatusRequest());
                askAgainLater(answer);
            }
        }

        private void askAgainLater(CompletableFuture<Bytes> answer) {
            Future<?> timer = loop.schedule(() -> askAgain(answer), ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
            Future<?> unused = answer.whenComplete((status, failure) -> timer.cancel(false));
        }

        /** A probe has no time-out, and the peer's machine may be gone. If it is only slow, its answer here still counts. */
        private void askAgain(CompletableFuture<Bytes> answer) {
            if (isShortOfCpu.getAsBoolean()) {
                askAgainLater(answer);
            } else {
                links.remove(target, this);
                request(target, answer);
            }
        }

        /** After a partition, a new connection answers long before TCP retransmits on the old one. */
        boolean isStuck() {
            return channel.isPresent()
                    && !requests.isEmpty()
                    && requests.element().answer().isDone();
        }

        @Override
        public void welcomed(Channel open, PeerMessage.Welcome welcome) {
            channel = Optional.of(open);
            requests.removeIf(request -> request.answer().isDone());
            for (int left = requests.size(); left > 0; left--) {
                Connections.send(open, new PeerMessage.StatusRequest());
            }
            closeLater(open, PERIODS_MAX);
        }

        private void closeLater(Channel open, int periodsLeft) {
            if (wasUsed && periodsLeft > 0 && open.isActive()) {
                wasUsed = false;
                Future<?> unused =
                        loop.schedule(() -> closeLater(open, periodsLeft - 1), UNUSED_SECONDS_MAX, TimeUnit.SECONDS);
            } else {
                Connections.close(open);
            }
        }

        @Override
        public void received(Channel open, PeerMessage message) {
            if (message instanceof PeerMessage.StatusReply reply && !requests.isEmpty()) {
                requests.remove().answer().complete(reply.bytes());
            } else {
                Connections.close(open);
            }
        }

        @Override
        public void ended(Throwable cause) {
            links.remove(target, this);
            while (!requests.isEmpty()) {
                Request lost = requests.remove();
                if (lost.isRepeatable() && !lost.answer().isDone()) {
                    request(target, lost.answer());
                } else {
                    lost.answer().completeExceptionally(cause);
                }
            }
        }
    }
}
