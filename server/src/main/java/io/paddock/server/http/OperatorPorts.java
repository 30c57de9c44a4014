package io.paddock.server.http;

import io.paddock.server.admin.Overview;
import io.paddock.server.admin.monitor.AdminPages;
import io.paddock.server.admin.monitor.EnvironmentListing;
import io.paddock.server.admin.monitor.HealthPages;
import io.paddock.server.admin.monitor.ManagementBeans;
import io.paddock.server.admin.monitor.MetricsPage;
import io.paddock.server.admin.monitor.ProcessFourLetterCommands;
import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.client.ClientGate;
import io.paddock.server.client.ClientPort;
import io.paddock.server.client.ClientTls;
import io.paddock.server.config.AdminServerSettings;
import io.paddock.server.config.AdminServerSettings.Encryption;
import io.paddock.server.config.AdminSettings;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.http.api.CommandBackend;
import io.paddock.server.http.api.HttpApi;
import io.paddock.server.http.api.OperatorCommands;
import io.paddock.server.http.console.Console;
import io.paddock.server.http.transport.HostNames;
import io.paddock.server.http.transport.HttpListener;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.http.transport.HttpService;
import io.paddock.server.http.transport.PortGuard;
import io.paddock.server.http.transport.Site;
import io.paddock.server.http.transport.SiteService;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.OnDemandThreads;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.ProcessLimits;
import io.paddock.server.process.SocketBudget;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.changes.ChangeFeed;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The optional interfaces for operators: HTTP ports for commands, metrics and the HTTP API, and management beans for JMX. The ports open before the
 * server serves clients. Owned by the thread that starts the server, unless a method documents otherwise.
 */
public final class OperatorPorts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorPorts.class);

    private final AdminSettings settings;
    private final List<String> configuredHosts;
    private final EventLoops loops;
    private final ExecutorService answering;
    private final Executor handshakes;
    private final ProcessFourLetterCommands words;
    /** Connect the pages with the server once it has started. */
    private final List<BiConsumer<ServerStatus, ServerStatistics>> pages = new ArrayList<>();

    private final SocketBudget sockets =
            new SocketBudget(ProcessLimits.ofThisProcess().connectionsMax());
    private final HealthPages health = new HealthPages();
    private final MetricsPage metrics;
    private final Optional<HttpApi> api;
    private final ExecutorService consoleThread =
            OnDemandThreads.atMost(1, OptionalWork.threads("console", "send a file of the console"));
    private final OperatorCommands operatorCommands;
    private final List<HttpListener> listeners = new CopyOnWriteArrayList<>();
    /** The ports that were in use. A thread removes a port before it tries to open it. */
    private final Queue<Wanted> closed = new ConcurrentLinkedQueue<>();

    private final OptionalWork registering = new OptionalWork("register the management beans for JMX");

    private volatile boolean hasEnded;
    private volatile BooleanSupplier showsPaths = () -> true;
    private volatile Optional<ManagementBeans> beans = Optional.empty();

    private record Wanted(ClientPort port, String what, HttpService service) {}

    /** Creates the ports without opening them. */
    public OperatorPorts(ServerConfig config, ProcessFourLetterCommands words, EventLoops loops, Executor handshakes) {

        this.settings = config.admin();
        this.metrics = new MetricsPage(settings.metrics().includesJvm());
        this.configuredHosts = hostsIn(config);
        this.api = settings.server().servesApi()
                ? Optional.of(new HttpApi(
                        config.limits().frameBytesMax(), config.changeFeed().readersMax()))
                : Optional.empty();
        this.operatorCommands = new OperatorCommands(
                config, OptionalWork.threads("admin-command", "answer a command on the admin port"));
        this.loops = loops;
        // No client waits for a page, and only one at a time takes memory.
        this.answering = OnDemandThreads.atMost(1, OptionalWork.threads("operators", "answer a request for a page"));
        this.handshakes = handshakes;
        this.words = words;
        pages.add((status, statistics) -> health.serve(status));
    }

    private static List<String> hostsIn(ServerConfig config) {
        Stream<HostPort> listening = Stream.of(
                config.admin().server().listen(),
                config.admin().metrics().listen(),
                config.clientPort().listen(),
                config.clientPort().secureListen());
        Stream<HostPort> members = config.ensemble().members().stream()
                .flatMap(member -> Stream.of(member.peerAddress(), member.clientAddress()));
        List<String> hosts = new ArrayList<>(config.admin().httpHosts());
        Stream.concat(listening, members).map(HostPort::host).forEach(hosts::add);
        hosts.add(EnvironmentListing.hostName());
        return List.copyOf(hosts);
    }

    /**
     * Opens the configured ports. A port that is in use only causes a warning, because clients can still be served;
     * {@link #retry} opens it later.
     *
     * @return the address of the web console, if it is served
     * @throws IOException when a key cannot be read or does not fit
     */
    public Optional<String> open(KeyFiles keys) throws IOException {
        Optional<String> console = Optional.empty();
        Supplier<List<String>> hosts = () -> Stream.concat(configuredHosts.stream(), keys.hostNames().stream())
                .toList();
        if (!settings.server().listen().isNone()) {
            AdminPages commands = new AdminPages(settings.server(), words);
            commands.obey(() -> showsPaths.getAsBoolean());
            pages.add(commands::serve);
            HttpService all = adminPort(service(commands::page));
            AdminServerSettings server = settings.server();
            String scheme = server.encryption() == Encryption.ALWAYS ? "https://" : "http://";
            console = open(
                            port(server.listen(), server.encryption(), server.tls(), keys),
                            "commands",
                            new PortGuard(
                                    all, HostNames.forData(hosts), server.tls().needsCertificate()))
                    .filter(address -> server.servesConsole())
                    .map(address -> scheme + address.fromHere() + "/");
        }
        HostPort listen = settings.metrics().listen();
        if (!listen.isNone()) {
            pages.add(metrics::serve);
            TlsSettings tls = settings.metrics().tls();
            // Plain HTTP stays open for probes.
            open(
                    port(listen, tls.isNone() ? Encryption.NONE : Encryption.CHOSEN, tls, keys),
                    "metrics",
                    new PortGuard(service(metrics::page), HostNames.forMetrics(hosts), tls.needsCertificate()));
        }
        return console;
    }

    private ClientPort port(HostPort listen, Encryption encryption, TlsSettings tls, KeyFiles keys) throws IOException {
        return switch (encryption) {
            case NONE -> ClientPort.plain(listen.resolve());
            case CHOSEN -> ClientPort.both(listen.resolve(), new ClientTls(keys.load(tls), handshakes));
            case ALWAYS -> ClientPort.encrypted(listen.resolve(), new ClientTls(keys.load(tls), handshakes));
        };
    }

    /** Returns the address, unless it is not available. */
    private Optional<HostPort> open(ClientPort port, String what, HttpService service) {
        Wanted wanted = new Wanted(port, what, service);
        try {
            return Optional.of(listen(wanted));
        } catch (IOException taken) {
            LOG.warn(
                    "this server serves clients, but cannot serve {} over HTTP: {}", what, SystemErrors.explain(taken));
            closed.add(wanted);
            return Optional.empty();
        }
    }

    private HostPort listen(Wanted wanted) throws IOException {
        HttpListener listener =
                HttpListener.open(wanted.port(), loops, settings.server().idleTimeoutMs(), wanted.service(), sockets);
        HostPort address = HostPort.of(listener.address());
        listeners.add(listener);
        if (hasEnded) {
            listener.close();
        } else {
            LOG.info("serving {} over HTTP on {}", wanted.what(), address);
        }
        return address;
    }

    /** Returns whether {@link #retry} has work. Any thread. */
    public boolean hasClosedPorts() {
        return !closed.isEmpty();
    }

    /** Tries the ports that were in use again. At a cutover, ZooKeeper releases them after its client port. One thread at a time. */
    public void retry() {
        for (int left = closed.size(); left > 0 && !hasEnded; left--) {
            retry(closed.remove());
        }
    }

    private void retry(Wanted wanted) {
        try {
            listen(wanted);
        } catch (IOException taken) {
            LOG.debug("still cannot serve {} over HTTP: {}", wanted.what(), taken.getMessage());
            closed.add(wanted);
        }
    }

    private HttpService service(Site site) {
        return new SiteService(
                answering, (path, parameters) -> health.page(path).orElseGet(() -> site.page(path, parameters)));
    }

    private HttpService adminPort(HttpService pages) {
        Optional<HttpService> console =
                settings.server().servesConsole() ? Optional.of(new Console(consoleThread)) : Optional.empty();
        return new HttpService() {
            @Override
            public Limits limits() {
                return api.map(HttpApi::limits).orElse(Limits.OPERATORS);
            }

            @Override
            public boolean streamsBodyAt(String path) {
                return service(path).streamsBodyAt(path);
            }

            @Override
            public void answer(HttpRequest request, Consumer<HttpReply> then) {
                service(request.path()).answer(request, then);
            }

            private HttpService service(String path) {
                if (api.isPresent() && HttpApi.isAt(path)) {
                    return api.get();
                }
                if (operatorCommands.at(path).isPresent()) {
                    return operatorCommands;
                }
                return Console.isAt(path) ? console.orElse(pages) : pages;
            }
        };
    }

    /** The pages that list paths follow these rules from here on. */
    public void obey(AccessControl rules) {
        showsPaths = () -> rules.showsAllPathsTo(List.of());
    }

    /** Returns the pages for probes. */
    public HealthPages probes() {
        return health;
    }

    /** Returns the page for Prometheus. */
    public MetricsPage metrics() {
        return metrics;
    }

    /** Returns the file descriptors that these ports share with the connections of clients. */
    public SocketBudget sockets() {
        return sockets;
    }

    /** The HTTP API serves programs from here on. */
    public void serveApi(ClientGate gate, ChangeFeed changes, Overview overview, PublishedState state) {
        api.ifPresent(served -> served.serve(gate, changes, overview, state));
    }

    /** The commands for operators run from here on. */
    public void serveCommands(CommandBackend server) {
        operatorCommands.serve(server);
    }

    /** The pages report on this server from here on.  */
    public void serve(ServerStatus status, ServerStatistics statistics) {
        pages.forEach(page -> page.accept(status, statistics));
        if (settings.hasJmx()) {
            beans = registering.get(
                    () -> new ManagementBeans(status, statistics, ManagementFactory.getPlatformMBeanServer()));
            registering.run(this::updateBeans);
        }
    }

    /** Adapts the management beans to the role of this server. Any thread; may wait for the disk. */
    public void updateBeans() {
        beans.ifPresent(ManagementBeans::update);
    }

    @Override
    public void close() {
        hasEnded = true;
        listeners.forEach(HttpListener::close);
        beans.ifPresent(ManagementBeans::close);
        answering.shutdownNow();
        operatorCommands.close();
        api.ifPresent(HttpApi::close);
        consoleThread.shutdownNow();
    }
}
