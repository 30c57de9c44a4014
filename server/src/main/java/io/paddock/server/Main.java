package io.paddock.server;

import io.paddock.server.config.ClientPortSettings;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.DefaultConsole;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ParsedConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.replica.FormatCheck.UnknownFormatException;
import io.paddock.server.http.api.RequestThreads;
import io.paddock.server.migration.EmptyStartGuard;
import io.paddock.server.migration.StartInputs;
import io.paddock.server.migration.Takeover;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.TakeoverHost;
import io.paddock.server.migration.TakeoverProgress;
import io.paddock.server.process.LaunchNote;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.LogQueue;
import io.paddock.server.process.NameCache;
import io.paddock.server.process.OldGarbage;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.Printable;
import io.paddock.server.process.PrintableLog;
import io.paddock.server.process.ProcessEnd;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.process.StartReport;
import io.paddock.server.process.StartWarnings;
import io.paddock.server.process.StopDeadline;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server process: {@code Main [zoo.cfg]}, or {@code Main --version}.
 *
 * <p>Exit status: 0 after SIGTERM, 1 if it could not start, 2 if the configuration is invalid, 3 if it could not continue safely.
 */
public final class Main {

    private static final int EXIT_STOPPED = 0;
    private static final int EXIT_NOT_STARTED = 1;
    private static final int EXIT_WRONG_CONFIG = 2;
    private static final int EXIT_FATAL = 3;
    private static final Duration PORT_WAIT_AFTER_CUTOVER = Duration.ofSeconds(30);

    private static final Map<String, String> DEFAULT_PROPERTIES = Map.of(
            // Java waits 2 s for the connection to a responder for revoked certificates, and 2 s for its answer. With
            // the list that it tries next, that is less than the 10 s of a handshake.
            "com.sun.security.ocsp.timeout",
            "2",
            "com.sun.security.crl.timeout",
            "2",
            "com.sun.security.crl.readtimeout",
            "2",
            // The server still logs while it stops.
            "log4j2.shutdownHookEnabled",
            "false");

    private final StartReport report;
    private final LogQueue logQueue;
    private final ProcessEnd processEnd;
    private final Logger log;
    private final FutureTask<ParsedConfig> configuration;
    private volatile Optional<RestartLoop> loop = Optional.empty();

    /** Initializes the log. Meanwhile, another thread reads the configuration. */
    Main(String[] arguments) {
        Properties properties = System.getProperties();
        DEFAULT_PROPERTIES.forEach(properties::putIfAbsent);
        configuration = new FutureTask<>(() -> {
            NameCache.awaitShortened(properties);
            return ConfigLoader.load(arguments, DefaultConsole.addedTo(properties, arguments));
        });
        // This task must not log: Log4j would lose the line.
        Thread reader = new Thread(configuration, "configuration");
        reader.setDaemon(true);
        reader.start();
        NameCache.shorten(properties);
        PrintableLog.install();
        report = StartReport.of(properties);
        logQueue = LogQueue.install(AuditLog.LOGGER, new StartWarnings(report));
        processEnd = new ProcessEnd(logQueue, report);
        log = LoggerFactory.getLogger(Main.class);
    }

    /** Runs a server until the process is stopped. */
    public static void main(String[] arguments) {
        if (List.of(arguments).contains("--version")) {
            System.out.println("Paddock server version: " + ProductVersion.release());
            return;
        }
        RequestThreads.reserveCarriers();
        AtomicReference<Optional<Main>> begun = new AtomicReference<>(Optional.empty());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(begun.get()), "shutdown"));
        Main main = new Main(arguments);
        begun.set(Optional.of(main));
        OldGarbage.startCollecting();
        main.run(arguments);
    }

    /** The shutdown thread. Without it, Java ends with status 143 after SIGTERM, which service managers report as a failure. */
    private static void stop(Optional<Main> begun) {
        begun.ifPresent(Main::stop);
        Runtime.getRuntime().halt(EXIT_STOPPED);
    }

    private void run(String[] arguments) {
        try {
            logLaunch();
            ParsedConfig parsed = awaitConfiguration();
            parsed.notices().forEach(this::logNotice);
            boolean isMigrating = new TakeoverFiles(DataDirectory.of(parsed.config())).isInProgress();
            ServerConfig config = afterTakeover(parsed.config(), arguments);
            RestartLoop servers = new RestartLoop(config, this::halt, () -> new Announcer(config), logQueue.dropped());
            loop = Optional.of(servers);
            servers.startAwaitingPorts(isMigrating ? PORT_WAIT_AFTER_CUTOVER : Duration.ZERO);
            servers.run();
        } catch (ConfigException wrong) {
            end(EXIT_WRONG_CONFIG, wrong.getMessage(), wrong.getMessage());
        } catch (IOException | InterruptedException | UnknownFormatException failed) {
            cannotStart(failed);
        } catch (RuntimeException | Error failed) {
            if (!SystemErrors.isRefusal(failed)) {
                log.error("unexpected failure while starting; report it with this log", failed);
            }
            cannotStart(failed);
        }
    }

    /** Completes a takeover from ZooKeeper, if one is in progress. Returns the configuration at its end. */
    private ServerConfig afterTakeover(ServerConfig config, String[] arguments)
            throws IOException, InterruptedException {
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(config));
        files.requireSameAuthentication(config);
        files.forgetAuthentication();
        if (!files.isInProgress()) {
            EmptyStartGuard.ofThisMachine().check(config);
            return config;
        }
        StartInputs.ofThisProcess(List.of(arguments)).store(files);
        TakeoverHost host = new TakeoverHost(List.of(arguments), new PaddockStarter(this::halt), this::halt);
        new Takeover(config, host, new TakeoverProgress(report::takingOver), this::halt).run();
        log.info("the servers have agreed on ZooKeeper's last state");
        ServerConfig current = host.currentConfig();
        files.noteAuthentication(current);
        return current;
    }

    private ParsedConfig awaitConfiguration() throws ConfigException, InterruptedException {
        try {
            return configuration.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof ConfigException wrong) {
                throw wrong;
            } else if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        }
    }

    private void logLaunch() {
        log.info(
                "starting as process {}, user {}, release {}",
                ProcessHandle.current().pid(),
                System.getProperty("user.name"),
                ProductVersion.release());
        log.info(
                "running on Java {} of {} in {}",
                Runtime.version(),
                System.getProperty("java.vendor"),
                System.getProperty("java.home"));
        for (LaunchNote note : LaunchNote.values()) {
            note.text().ifPresent(note.isWarning() ? log::warn : log::info);
        }
    }

    private void cannotStart(Throwable failed) {
        log.debug("cannot start", failed);
        String reason = SystemErrors.explain(failed);
        end(EXIT_NOT_STARTED, reason, "Paddock cannot start: " + reason);
    }

    /** Ends the process at once. Acknowledged writes are on disk. */
    private void end(int status, String reason, String output) {
        log.error("this server cannot start: {}", reason);
        processEnd.halt(status, Optional.of(reason), Optional.of(output));
    }

    private void stop() {
        int status = EXIT_STOPPED;
        Optional<String> failure = Optional.empty();
        StopDeadline deadline = new StopDeadline();
        new OptionalWork("limit the time of the stop")
                .runIn(task -> new Thread(task, "stop-deadline").start(), () -> haltAt(deadline));
        try {
            boolean hadStarted = loop.isPresent() && loop.get().stop(server -> server.stop(deadline::renew));
            if (!hadStarted) {
                failure = Optional.of("it was stopped while it was starting");
                log.info("stopped while starting");
            }
        } catch (RuntimeException | Error failed) {
            log.error(
                    "this server did not stop cleanly; check its disks. The next start recovers its data"
                            + "; if it happens again, report it with this log",
                    failed);
            status = EXIT_FATAL;
        }
        processEnd.halt(status, failure, Optional.empty());
    }

    private void haltAt(StopDeadline deadline) {
        try {
            deadline.await();
        } catch (InterruptedException unexpected) {
            Thread.currentThread().interrupt();
            return;
        }
        log.error(
                "this server did not stop cleanly, because its stop has made no progress for {} s; check its disks. The next start recovers its data",
                StopDeadline.TICKS_MAX);
        processEnd.halt(EXIT_FATAL, Optional.empty(), Optional.empty());
    }

    /** Reports the progress of the start, until the server serves. Guarded by itself. */
    private final class Announcer implements StartListener {
        private final ServerConfig config;
        private boolean serves;
        private boolean hasNamedPort;

        Announcer(ServerConfig config) {
            this.config = config;
        }

        @Override
        public void consoleAt(String url, URI loginPage) {
            report.console(url, loginPage);
            logQueue.print(System.out, "The web console is at " + url);
            logQueue.print(System.out, "To log in there as an operator, open " + loginPage);
        }

        @Override
        public synchronized void serving(HostPort address) {
            serves = true;
            namePort(address);
            report.serving(address.toString());
            logQueue.print(
                    System.out,
                    "Paddock serves on " + address + "; connect with: " + Launcher.shellCommand() + " -s "
                            + address.fromHere());
        }

        @Override
        public synchronized void waitingForPeers() {
            if (!serves) {
                ClientPortSettings ports = config.clientPort();
                namePort(ports.listen().isNone() ? ports.secureListen() : ports.listen());
                report.waitingForPeers();
                logQueue.print(System.out, "Paddock runs and waits for its peers");
            }
        }

        /**
         * Testcontainers waits for this line of ZooKeeper, often with its address, and only then starts the next server
         * of an ensemble. ZooKeeper has two forms of the wildcard address, and its images differ in which they print.
         */
        private void namePort(HostPort address) {
            if (hasNamedPort) {
                return;
            }
            hasNamedPort = true;
            logQueue.print(System.out, "binding to port /" + address);
            if (address.isAnyHost()) {
                logQueue.print(System.out, "binding to port " + HostPort.ANY_HOST + "/" + address);
            }
        }
    }

    private void logNotice(Notice notice) {
        switch (notice.level()) {
            case INFO -> log.info(notice.text());
            case WARNING -> log.warn(notice.text());
        }
    }

    /** Ends the process at once, so that it writes nothing more. */
    private void halt(String reason, Throwable cause) {
        try {
            String explained = Printable.of(reason + ": " + SystemErrors.explain(cause));
            log.error("this server stops at once: {}", explained, cause);
            processEnd.halt(EXIT_FATAL, Optional.of(explained), Optional.of("Paddock stops at once: " + explained));
        } finally {
            // The message may fail for the same reason, such as a class that cannot be loaded.
            Runtime.getRuntime().halt(EXIT_FATAL);
        }
    }
}
