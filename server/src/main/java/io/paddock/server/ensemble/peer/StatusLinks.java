package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.tree.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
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
 * Keeps one connection to each server for its status, which is needed every few seconds, and for questions that may be
 * repeated. A new connection costs far more than a request, and with little CPU time, TLS handshakes would pile up until
 * none finishes. Owned by the event loop.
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
        request(target, new PeerMessage.StatusRequest(), answer);
    }

    /** Does the same for the reply to a question, which the other server may get more than once. */
    void ask(Target target, PeerMessage.Question question, CompletableFuture<Bytes> answer) {
        request(target, question, answer);
    }

    /** Returns whether an open connection to this address was welcomed by this start of a server. */
    boolean reaches(PeerAddress address, int server, long incarnation) {
        return links.values().stream()
                .anyMatch(link -> link.target.address().equals(address)
                        && link.target.server() == server
                        && link.channel.filter(Channel::isActive).isPresent()
                        && link.incarnation == incarnation);
    }

    private void request(Target target, PeerMessage message, CompletableFuture<Bytes> answer) {
        Link link = links.get(target);
        if (link != null && (!link.isStuck() || isShortOfCpu.getAsBoolean())) {
            link.add(message, answer);
            return;
        }
        Link fresh = new Link(target);
        links.put(target, fresh);
        fresh.add(message, answer);
        dialer.accept(target, fresh);
    }

    /** @param isRepeatable whether the connection is older than the request, so that its end proves nothing */
    private record Request(PeerMessage message, CompletableFuture<Bytes> answer, boolean isRepeatable) {}

    private final class Link implements Conversation {

        private final Target target;
        private final Queue<Request> unsent = new ArrayDeque<>();
        private final Deque<Request> sent = new ArrayDeque<>();
        private Optional<Channel> channel = Optional.empty();
        private long incarnation;
        private boolean wasUsed;

        Link(Target target) {
            this.target = target;
        }

        void add(PeerMessage message, CompletableFuture<Bytes> answer) {
            wasUsed = true;
            Request request = new Request(message, answer, channel.isPresent());
            unsent.add(request);
            if (channel.isPresent()) {
                send(channel.get());
                askAgainLater(request);
            }
        }

        /** Replies are matched by their order, and a status could overtake the reply to a question. */
        private void send(Channel open) {
            unsent.removeIf(request -> request.answer().isDone());
            while (!unsent.isEmpty()
                    && (sent.isEmpty() || !(sent.getLast().message() instanceof PeerMessage.Question))) {
                sent.add(unsent.remove());
                Connections.send(open, sent.getLast().message());
            }
        }

        private void askAgainLater(Request request) {
            Future<?> timer = loop.schedule(() -> askAgain(request), ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
            Future<?> _ = request.answer().whenComplete((status, failure) -> timer.cancel(false));
        }

        /** A probe has no time-out, and the peer's machine may be gone. If it is only slow, its answer here still counts. */
        private void askAgain(Request request) {
            if (isShortOfCpu.getAsBoolean()) {
                askAgainLater(request);
            } else {
                links.remove(target, this);
                request(target, request.message(), request.answer());
            }
        }

        /** After a partition, a new connection answers long before TCP retransmits on the old one. */
        boolean isStuck() {
            return !sent.isEmpty() && sent.element().answer().isDone();
        }

        @Override
        public void welcomed(Channel open, PeerMessage.Welcome welcome) {
            channel = Optional.of(open);
            incarnation = welcome.incarnation();
            send(open);
            closeLater(open, PERIODS_MAX);
        }

        private void closeLater(Channel open, int periodsLeft) {
            if (wasUsed && periodsLeft > 0 && open.isActive()) {
                wasUsed = false;
                Future<?> _ =
                        loop.schedule(() -> closeLater(open, periodsLeft - 1), UNUSED_SECONDS_MAX, TimeUnit.SECONDS);
            } else {
                Connections.close(open);
            }
        }

        @Override
        public void received(Channel open, PeerMessage message) {
            if (message instanceof PeerMessage.StatusReply reply && !sent.isEmpty()) {
                sent.remove().answer().complete(reply.bytes());
                send(open);
            } else {
                Connections.close(open);
            }
        }

        @Override
        public void ended(Throwable cause) {
            links.remove(target, this);
            while (!sent.isEmpty() || !unsent.isEmpty()) {
                Request lost = sent.isEmpty() ? unsent.remove() : sent.remove();
                if (lost.isRepeatable() && !lost.answer().isDone()) {
                    request(target, lost.message(), lost.answer());
                } else {
                    lost.answer().completeExceptionally(cause);
                }
            }
        }
    }
}
