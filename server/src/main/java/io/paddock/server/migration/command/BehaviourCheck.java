package io.paddock.server.migration.command;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ZooKeeperVersion;
import io.paddock.server.migration.ProcessReader;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.ZooKeeperProcess;
import io.paddock.server.migration.command.MigrationCheck.Finding;
import io.paddock.server.migration.command.MigrationCheck.Level;
import io.paddock.server.request.wire.ZooKeeperProbe;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out how ZooKeeper behaves on this machine, and reports where Paddock would differ. For a single use. */
final class BehaviourCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BehaviourCheck.class);
    /** Linux reports the start of a process relative to a boot time in whole seconds. */
    private static final int START_ERROR_SECONDS = 1;

    private final ServerConfig config;
    private final Path ownFile;
    private final ZooKeeperProbe probe;
    private final List<Finding> findings = new ArrayList<>();

    BehaviourCheck(ServerConfig config) {
        this.config = config;
        this.ownFile = Path.of(config.effective().file());
        this.probe = new ZooKeeperProbe(config.clientPort().listen());
    }

    /** Compares with the ZooKeeper that runs. */
    List<Finding> ofRunning() throws IOException {
        Optional<ZooKeeperProcess> process = ZooKeeperProcess.find(config);
        Optional<ZooKeeperVersion> known =
                askVersion().or(() -> process.flatMap(ZooKeeperProcess::version).flatMap(ZooKeeperVersion::in));
        ZooKeeperVersion version = known.orElse(ZooKeeperVersion.REFERENCE);
        add(
                known.isPresent() ? Level.OK : Level.CHANGES,
                (known.isPresent() ? "ZooKeeper has the version " : "cannot see ZooKeeper's version, and assumes ")
                        + version);
        if (process.isPresent()) {
            compareProcess(process.get(), version);
        } else {
            compareFile(version);
            tryWithoutCredentials();
        }
        if (ZooKeeperFolders.of(DataDirectory.of(config)).files().isEmpty()) {
            // ZooKeeper 3.4 writes its first file with its first session.
            tryWithoutCredentials();
        }
        findings.addAll(new MembershipComparison(config).run());
        return List.copyOf(findings);
    }

    /** Compares with the process that an earlier step has seen, or else with what ZooKeeper would make of Paddock's options. */
    List<Finding> ofStopped() throws IOException {
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(config));
        Optional<ZooKeeperProfile> seen = ZooKeeperProfile.lastSeen(files);
        if (seen.isEmpty()) {
            compareFile(ZooKeeperVersion.REFERENCE);
            return List.copyOf(findings);
        }
        add(
                Level.CHANGES,
                "comparing with the options that ZooKeeper had at an earlier step; if they are out of date, start ZooKeeper or delete "
                        + files.profile());
        compare(new SettingsComparison.Source(
                seen.get().configText(config),
                seen.get().options().withSecretsOf(config.effective()),
                ZooKeeperVersion.in(seen.get().version()).orElse(ZooKeeperVersion.REFERENCE),
                (theirs, ours) -> isSameFile(UnaryOperator.identity(), theirs, ours)));
        return List.copyOf(findings);
    }

    private void add(Level level, String text) {
        findings.add(new Finding(level, text));
    }

    private Optional<ZooKeeperVersion> askVersion() {
        try {
            return probe.version();
        } catch (IOException unreachable) {
            LOG.debug("cannot ask ZooKeeper for its version", unreachable);
            return Optional.empty();
        }
    }

    private void compareFile(ZooKeeperVersion version) throws IOException {
        add(
                Level.CHANGES,
                "cannot see ZooKeeper's process, so its options, user and limits are not compared: run this as"
                        + " its user and where it runs, or give Paddock each of its -D options yourself");
        compare(new SettingsComparison.Source(
                text(ownFile),
                config.effective().systemProperties(),
                version,
                (theirs, ours) -> isSameFile(UnaryOperator.identity(), theirs, ours)));
    }

    private void compareProcess(ZooKeeperProcess process, ZooKeeperVersion version) throws IOException {
        compareLimits(process);
        Path file = process.configFile().orElse(ownFile);
        if (!isFullyKnown(process, file)) {
            tryWithoutCredentials();
        }
        compare(new SettingsComparison.Source(
                text(file),
                process.systemProperties(),
                version,
                (theirs, ours) -> isSameFile(new ProcessReader(process.pid())::reachable, theirs, ours)));
    }

    private void compareLimits(ZooKeeperProcess process) throws IOException {
        ProcessReader self = new ProcessReader(ProcessHandle.current().pid());
        String heap = process.heapBytesMax().isPresent()
                ? " with a heap of " + (process.heapBytesMax().getAsLong() >> 20) + " MB"
                : "";
        add(
                Level.OK,
                "ZooKeeper is process " + process.pid() + " of the user "
                        + process.user().name() + heap);
        if (self.user().id() != process.user().id()) {
            add(
                    Level.CHANGES,
                    "Paddock would run as " + self.user().name() + ": run this as "
                            + process.user().name());
        }
        if (self.openFilesMax() < process.openFilesMax()) {
            add(
                    Level.CHANGES,
                    "Paddock may open " + self.openFilesMax() + " files and connections, and ZooKeeper "
                            + process.openFilesMax() + "; to keep that, run this after: ulimit -n "
                            + process.openFilesMax());
        }
    }

    /** Reports the reason why ZooKeeper may have settings that this check does not see. */
    private boolean isFullyKnown(ZooKeeperProcess process, Path file) throws IOException {
        if (!process.isFullyVisible()) {
            add(
                    Level.CHANGES,
                    "cannot see ZooKeeper's environment, so options in JAVA_TOOL_OPTIONS are not compared: run this as "
                            + process.user().name());
            return false;
        }
        if (process.configFile().isEmpty()) {
            add(Level.CHANGES, "cannot see which configuration file ZooKeeper has read, and assumes " + ownFile);
            return false;
        }
        Instant changed = Files.getLastModifiedTime(file).toInstant().minusSeconds(START_ERROR_SECONDS);
        if (ProcessHandle.of(process.pid())
                .flatMap(handle -> handle.info().startInstant())
                .filter(changed::isAfter)
                .isPresent()) {
            add(
                    Level.CHANGES,
                    file + " was edited after ZooKeeper started; this check cannot list the effects of those edits");
            return false;
        }
        return true;
    }

    private void tryWithoutCredentials() {
        try {
            if (config.auth().enforcedSchemes().isEmpty()
                    && probe.readMembership().requiresAuthentication()) {
                add(
                        Level.PREVENTS,
                        "access control would differ: ZooKeeper rejects a client without credentials, and Paddock"
                                + " would serve it; set sessionRequireClientSASLAuth or enforce.auth.* as ZooKeeper has them");
            }
        } catch (IOException unanswered) {
            add(
                    Level.CHANGES,
                    "cannot find out whether ZooKeeper serves clients without credentials, as Paddock would: "
                            + unanswered);
        }
    }

    private void compare(SettingsComparison.Source source) throws IOException {
        findings.addAll(new SettingsComparison(config, source).run());
        MissingFeatures missing = new MissingFeatures(source);
        findings.addAll(missing.inSettings());
        if (AccessPolicyFactory.acceptsSaslPasswords(config.auth())) {
            missing.blockedPasswords().ifPresent(findings::add);
        }
    }

    private static String text(Path file) throws IOException {
        return Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }

    private static boolean isSameFile(UnaryOperator<Path> locate, String theirs, String ours) {
        try {
            return !theirs.isEmpty()
                    && !ours.isEmpty()
                    && Files.mismatch(locate.apply(Path.of(theirs)), Path.of(ours)) < 0;
        } catch (IOException | InvalidPathException incomparable) {
            return false;
        }
    }
}
