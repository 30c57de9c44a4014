package io.paddock.server.http.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.admin.monitor.OperatorCommand;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.client.LocalPort;
import io.paddock.server.config.AdminServerSettings;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.http.transport.HttpService;
import io.paddock.server.http.transport.StreamedBody;
import io.paddock.server.metrics.Counter;
import io.paddock.server.process.OnDemandThreads;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.audit.AuditLine;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.NoRoomException;
import io.paddock.server.storage.backup.Series;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits and runs each {@link OperatorCommand}, with or without the HTTP API. Unlike those of the other commands, their
 * failures never have status 200. Thread-safe.
 */
public final class OperatorCommands implements HttpService, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorCommands.class);

    /** Transfers occupy at most four. */
    private static final int THREADS = 8;

    private static final int STOP_SECONDS = 10;

    private final ServerConfig config;
    private final AdminServerSettings settings;
    private final ExecutorService threads;
    private final Map<String, CommandLimit> limits = new ConcurrentHashMap<>();
    private volatile Optional<Started> started = Optional.empty();

    /** Opens with the first transfer. It outlasts each one, because the server may still have tasks for its loop. */
    @GuardedBy("this")
    private Optional<LocalPort> localPort = Optional.empty();

    private record Started(CommandBackend server, RestoreCommand restore) {}

    private record Operator(Caller caller, Sender sender) {}

    /** Creates the commands of a server that does not serve clients yet. */
    public OperatorCommands(ServerConfig config, ThreadFactory threads) {
        this.config = config;
        this.settings = config.admin().server();
        this.threads = OnDemandThreads.atMost(THREADS, threads);
    }

    /** Starts to run commands. */
    public void serve(CommandBackend server) {
        started = Optional.of(new Started(server, new RestoreCommand(server, settings.restoreIntervalMs())));
    }

    /** Returns the command at a path. A final slash is ignored. */
    public Optional<OperatorCommand> at(String path) {
        String prefix = settings.commandPath() + "/";
        return path.startsWith(prefix)
                ? OperatorCommand.of(path.substring(prefix.length()).replaceFirst("/$", ""))
                : Optional.empty();
    }

    @Override
    public boolean streamsBodyAt(String path) {
        return at(path).equals(Optional.of(OperatorCommand.RESTORE));
    }

    @Override
    public void answer(HttpRequest request, Consumer<HttpReply> then) {
        OperatorCommand command = at(request.path()).orElseThrow();
        CommandReply reply = new CommandReply(command, then);
        try {
            if (request.isFromOtherSite()) {
                throw new Failure(403, "CrossSite", "requests from pages of other sites are refused");
            }
            if (!request.method().equals(command.method())) {
                throw new Failure(405, "MethodNotAllowed", "this command needs the method " + command.method());
            }
            CommandBackend server = started.map(Started::server)
                    .filter(parts -> parts.gate().isServing() || parts.gate().servesSoon())
                    .orElseThrow(() -> unavailable("This ZooKeeper instance is not currently serving requests"));
            Caller caller = Caller.ofCommand(request, server.gate().access().certificates())
                    .lasting(server.gate().access());
            ClientLimits.check(server.gate(), caller, command.text(), 0);
            server.overview()
                    .rights()
                    .check(
                            caller.identities(server.gate()),
                            sender -> runLater(command, request, new Operator(caller, sender), reply));
        } catch (Failure failure) {
            reply.fail(failure);
        }
    }

    private void runLater(OperatorCommand command, HttpRequest request, Operator operator, CommandReply reply) {
        try {
            threads.execute(() -> runAudited(command, request, operator, reply));
        } catch (RejectedExecutionException stopping) {
            reply.fail(unavailable("the server is stopping"));
        }
    }

    private void runAudited(OperatorCommand command, HttpRequest request, Operator operator, CommandReply reply) {
        CommandBackend server = started.orElseThrow().server();
        Sender sender = operator.sender();
        String error = "";
        try {
            admit(command, sender);
            if (command == OperatorCommand.SHED_CONNECTIONS) {
                reply.succeed(shed(request, server), Map.of());
            } else {
                transfer(command, request, operator, reply);
            }
        } catch (Failure failure) {
            error = failure.error();
            reply.fail(server.gate()
                    .growth()
                    .reason()
                    .map(failure::whileDisksAreFull)
                    .orElse(failure));
        }
        if (!threads.isShutdown()) {
            server.audit()
                    .commandAnswered(
                            command.text(), sender.identities(), sender.rights().word(), error);
        }
    }

    private void admit(OperatorCommand command, Sender sender) throws Failure {
        if (!sender.isNamed() && !(sender.isOperator() && reachesTreeAnyway())) {
            throw Rights.noOperator();
        }
        boolean isEnabled = switch (command) {
            case SNAPSHOT -> config.operators().allowsSnapshots();
            case RESTORE -> config.operators().allowsRestores();
            case SHED_CONNECTIONS -> true;
        };
        if (!isEnabled) {
            throw new Failure(
                    Failure.UNAVAILABLE, "Disabled", "admin." + command.text() + ".enabled is false on this server");
        }
    }

    /** Open ACLs make no operator here if TLS or the address of the client port is what protects the tree. */
    private boolean reachesTreeAnyway() {
        HostPort plain = config.clientPort().listen();
        return settings.servesApi()
                || (!plain.isNone()
                        && (plain.isAnyHost()
                                || plain.host().equals(settings.listen().host())));
    }

    private static Map<String, ?> shed(HttpRequest request, CommandBackend server) throws Failure {
        int percentage = new JsonFields(JsonReader.object(new String(request.body(), StandardCharsets.UTF_8)))
                .number("percentage", 0, 100)
                .orElseThrow(() -> Failure.badRequest("percentage is missing"))
                .intValue();
        int shed = server.gate().connections().shed(percentage);
        LOG.info("an operator has shed {} connections ({} %)", shed, percentage);
        return Map.of("connections_shed", shed, "percentage_requested", percentage);
    }

    private void transfer(OperatorCommand command, HttpRequest request, Operator operator, CommandReply reply)
            throws Failure {
        CommandBackend server = started.orElseThrow().server();
        Sender sender = operator.sender();
        try (CommandLimit.Run run = limitOf(command, sender).begin()) {
            LocalPort port = portOf(server);
            Supplier<CommandSession> sessions = () -> new CommandSession(port, operator.caller());
            if (command == OperatorCommand.RESTORE) {
                StreamedBody body = request.streamedBody().orElseThrow();
                reply.succeed(started.orElseThrow().restore().run(body, sender, sessions, run), Map.of());
            } else if (isStreaming(request)) {
                new SnapshotCommand(server, sessions, run, reply).send();
            } else {
                new SnapshotCommand(server, sessions, run, reply)
                        .save(sender.isNamed() ? Series.MAIN : Series.UNLISTED);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw unavailable("the server is stopping");
        } catch (Failure | IOException | ExecutionException | RuntimeException cause) {
            Failure failure = failureOf(command, cause);
            server.gate().statistics().count(counterOf(command, failure));
            throw failure;
        }
    }

    private synchronized LocalPort portOf(CommandBackend server) {
        if (localPort.isEmpty()) {
            localPort = Optional.of(LocalPort.open(server.gate()));
        }
        return localPort.get();
    }

    /** Operators that the configuration names have their own limits, which others cannot use up. */
    private CommandLimit limitOf(OperatorCommand command, Sender sender) {
        int intervalMs =
                command == OperatorCommand.RESTORE ? settings.restoreIntervalMs() : settings.snapshotIntervalMs();
        return limits.computeIfAbsent(
                command.text() + (sender.isNamed() ? "" : "-unlisted"),
                name -> new CommandLimit(
                        intervalMs, DataDirectory.of(config).transfers().resolve(name)));
    }

    /** ZooKeeper takes every other value for false, so that a script with {@code streaming=1} saves JSON as its backup. */
    private static boolean isStreaming(HttpRequest request) throws Failure {
        return switch (request.parameters().getOrDefault("streaming", "true").toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw Failure.badRequest("streaming must be true or false");
        };
    }

    private static Failure failureOf(OperatorCommand command, Exception thrown) {
        Exception cause =
                thrown instanceof ExecutionException && thrown.getCause() instanceof Exception inner ? inner : thrown;
        if (cause instanceof Failure failure) {
            return failure;
        }
        String reason = SystemErrors.explain(cause);
        LOG.warn(
                "the admin command {} failed: {}; correct the cause, and repeat the command",
                command.text(),
                AuditLine.excerpt(reason));
        LOG.debug("the cause was", cause);
        String action = command == OperatorCommand.RESTORE ? "restore" : "save";
        return new Failure(
                cause instanceof NoRoomException ? Failure.NO_SPACE : 500,
                "SystemError",
                "cannot " + action + " the snapshot: " + reason);
    }

    private static Counter counterOf(OperatorCommand command, Failure failure) {
        boolean isLimited = failure.status() == Failure.BUSY;
        if (command == OperatorCommand.RESTORE) {
            return isLimited ? Counter.RESTORE_RATE_LIMITED_COUNT : Counter.RESTORE_ERROR_COUNT;
        }
        return isLimited ? Counter.SNAPSHOT_RATE_LIMITED_COUNT : Counter.SNAPSHOT_ERROR_COUNT;
    }

    private static Failure unavailable(String message) {
        return new Failure(Failure.UNAVAILABLE, ApiNames.CONNECTION_LOSS, message);
    }

    /** Cancels the running commands, and waits until their files are deleted. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            localPort.ifPresent(LocalPort::close);
        }
    }
}
