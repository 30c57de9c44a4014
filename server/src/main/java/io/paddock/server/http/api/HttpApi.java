package io.paddock.server.http.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.admin.Overview;
import io.paddock.server.client.ClientGate;
import io.paddock.server.client.LocalPort;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.http.transport.HttpService;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.read.ZnodePermissions;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.changes.Cursor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP API. Each request has one of the {@link RequestThreads}, which waits for the replies of the session. Thread-safe,
 * except for {@link #serve} and {@link #close}, which the thread that starts and stops the server calls.
 */
public final class HttpApi implements HttpService, AutoCloseable {

    private static final long HEAP_OF_A_LONG_REPLY = 200 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(HttpApi.class);
    private static final String PREFIX = "/v1/";
    /** Without those of readers of changes and of waiting calls. */
    private static final int CONNECTIONS_MAX = 1000;
    /** Space for the path and ACL in a request to the server. */
    private static final int HEADER_BYTES = 512;
    /** Data in a transaction is base64, which makes it longer. */
    private static final int BODY_PARTS = 2;

    private final RequestThreads threads = new RequestThreads();
    private final Limits limits;
    private final Routes routes = new Routes();
    private final ResentWrites resent = new ResentWrites();
    private volatile Optional<Backend> served = Optional.empty();

    @GuardedBy("this")
    private Optional<HttpReply> document = Optional.empty();

    /**
     * Creates the API of a server that does not serve clients yet.
     *
     * @param frameBytesMax the length of the longest request of a client
     * @param readersMax the maximum number of readers of changes
     */
    public HttpApi(int frameBytesMax, int readersMax) {
        this.limits = new Limits(
                (int) Math.min(Integer.MAX_VALUE, (long) CONNECTIONS_MAX + readersMax),
                (int) Math.min(Integer.MAX_VALUE, (long) frameBytesMax * BODY_PARTS),
                Map.of(SourceBody.PATH, SourceBody.BYTES_MAX));
    }

    /** Starts to process requests. */
    public void serve(ClientGate gate, ChangeFeed changes, Overview overview, PublishedState state) {
        LocalPort port = LocalPort.open(gate);
        served = Optional.of(new Backend(
                gate,
                port,
                threads,
                new Sessions(port),
                changes,
                new WaitingCalls(changes, Runtime.getRuntime().maxMemory()),
                state.waiters(),
                overview,
                new ChildNames(state),
                new ZnodePermissions(state, gate.access().rules()),
                overview.subtrees(),
                new Semaphore(
                        (int) Math.max(
                                1,
                                Math.min(
                                        RequestThreads.COSTLY_MAX,
                                        Runtime.getRuntime().maxMemory() / HEAP_OF_A_LONG_REPLY)),
                        true)));
    }

    /** Returns whether the API answers requests for this path. */
    public static boolean isAt(String path) {
        return path.startsWith(PREFIX);
    }

    @Override
    public Limits limits() {
        return limits;
    }

    @Override
    public void answer(HttpRequest request, Consumer<HttpReply> then) {
        boolean asksByItself = !request.header(ApiNames.OWN_LOGIN).isEmpty();
        threads.execute(() -> {
            HttpReply reply = reply(request);
            then.accept(asksByItself ? Json.withoutChallenge(reply) : reply);
        });
    }

    private HttpReply reply(HttpRequest request) {
        try {
            CrossSite.check(request);
            if (request.path().equals(Routes.DOCUMENT)) {
                return document(request);
            }
            Route route = routes.find(request.method(), request.path());
            resent.check(request);
            Backend server = served.orElseThrow(() -> unavailable("this server is starting"));
            Sessions.Key key = key(server, request);
            if (route.operation().isStream() && !(server.changes().isReady() && server.isServing())) {
                // Until then, outdated access rules could reject a reader, which would not come back.
                throw ChangeStream.unavailable();
            }
            key.caller().requireGrant(server.gate());
            ClientLimits.check(server.gate(), key.caller(), route.operation().name(), request.body().length);
            return run(route, request, server, key);
        } catch (Failure failure) {
            return refusal(request, failure);
        } catch (RuntimeException fault) {
            return failure(request, fault);
        }
    }

    private HttpReply document(HttpRequest request) throws Failure {
        if (!List.of("GET", "HEAD").contains(request.method())) {
            throw Failure.wrongMethod(List.of("GET"));
        }
        RequestCheck.check(Routes.READ_DOCUMENT, request);
        return document();
    }

    /** The description needs no login, so all requests share one copy. */
    private synchronized HttpReply document() {
        if (document.isEmpty()) {
            document = Optional.of(HttpReply.text(200, ApiNames.JSON, OpenApi.document(routes.operations())));
        }
        return document.get();
    }

    private static Sessions.Key key(Backend server, HttpRequest request) throws Failure {
        Caller caller = Caller.of(request, server.gate().access().certificates())
                .lasting(server.gate().access());
        String lease = request.header(ApiNames.lower(Parameter.LEASE.text()));
        return new Sessions.Key(caller, lease.isEmpty() ? Optional.empty() : Optional.of(Lease.of(lease)));
    }

    private static HttpReply run(Route route, HttpRequest request, Backend server, Sessions.Key key) {
        ClientGate gate = server.gate();
        try (Exchange exchange = new Exchange(route.operation(), request, server, key)) {
            exchange.checkLogin();
            if (request.body().length > gate.limits().frameBytesMax() - HEADER_BYTES
                    && !request.path().equals(SourceBody.PATH)) {
                throw new Failure(
                        Failure.TOO_LONG, "RequestTooLong", "the request is larger than jute.maxbuffer allows");
            }
            boolean isShort = route.onlyWrites() && request.body().length <= RequestThreads.SHORT_BYTES;
            exchange.takeTurn(
                    isShort ? server.threads().shortWrites() : server.threads().costly());
            if (gate.budget().isFull()) {
                throw unavailable("clients have used up their memory limit on this server (paddock.clientBytesMax)");
            }
            if (!route.onlyWrites()) {
                exchange.renewLease();
            }
            return route.handler().answer(exchange);
        } catch (Failure failure) {
            Failure explained = gate.access().rules().isOn() ? failure.withAccessRules() : failure;
            return refusal(
                    request,
                    gate.growth().reason().map(explained::whileDisksAreFull).orElse(explained));
        } catch (IOException | RuntimeException fault) {
            return failure(request, fault);
        }
    }

    private static HttpReply refusal(HttpRequest request, Failure failure) {
        if (failure.isPassing()
                && request.path().startsWith(ApiNames.CHANGES)
                && MediaTypes.asksFor(request, ApiNames.EVENTS)) {
            return Json.events(ChangeEvents.postponement(failure, Cursor.parse(request.header("last-event-id"))));
        }
        return Json.failure(failure);
    }

    /** A failure ends only this reply, not the server. */
    private static HttpReply failure(HttpRequest request, Exception fault) {
        LOG.error("unexpected failure while answering {}; report it with this log", request, fault);
        return Json.failure(new Failure(500, "SystemError", "internal error; see the server's log"));
    }

    private static Failure unavailable(String message) {
        return new Failure(Failure.UNAVAILABLE, ApiNames.CONNECTION_LOSS, message);
    }

    @Override
    public void close() {
        served.ifPresent(server -> server.port().close());
        threads.close();
    }
}
