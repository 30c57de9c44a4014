package io.paddock.server.security.rules;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The access rules that are in force on this server, if it has any. Thread-safe, except for {@link #follow}. */
public final class AccessControl {
    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);
    private static final int LINES_PER_MINUTE = 20;

    private final Optional<RuleFile> file;
    private final Acl listed;
    private final Predicate<Identity> isSuper;
    private final Runnable onDenial;
    private volatile Optional<Version> current;
    private volatile long versionNumber;

    private long changes;
    private long minuteBeganNanos = System.nanoTime();
    private int linesLeft = LINES_PER_MINUTE;

    /**
     * The rules of one reading of the file, with what they have denied.
     *
     * @param sinceMs when they came into force, in ms since 1970
     */
    public record Version(AccessRules rules, Denials denials, long sinceMs) {}

    /**
     * Reads the file that the configuration names, if any.
     *
     * @param isSuper recognizes the identity of a super user, to whom no rule applies
     * @param onDenial runs for each denial, and must be quick
     * @throws IOException with the file and the line, if it is faulty
     */
    public AccessControl(ServerConfig config, Predicate<Identity> isSuper, Runnable onDenial) throws IOException {
        this.listed = new Acl(config.operators().listed());
        this.isSuper = isSuper;
        this.onDenial = onDenial;
        TlsSettings tls = config.clientPort().tls();
        RuleParser parser =
                new RuleParser(config.auth().digestAlgorithm(), config.auth().trustsAnyCa(tls));
        this.file = config.auth().rulesFile().map(path -> new RuleFile(path, parser));
        this.current = file.isPresent() ? Optional.of(versionOf(file.get().read())) : Optional.empty();
    }

    private Version versionOf(AccessRules rules) {
        return new Version(rules, new Denials(rules, onDenial), System.currentTimeMillis());
    }

    /** Returns whether this server has rules. That does not change while it runs. */
    public boolean isOn() {
        return file.isPresent();
    }

    /** Returns a number that changes after the rules have. */
    public long versionNumber() {
        return versionNumber;
    }

    /** Returns {@code off}, {@code trial} or {@code enforce}. */
    public String mode() {
        return current.map(version -> version.rules().isTrial() ? "trial" : "enforce")
                .orElse("off");
    }

    /** Returns the rules in force. */
    public Optional<Version> current() {
        return current;
    }

    /** Returns the faulty line if the last change of the file is not in force, or 0 for the file as a whole. */
    public OptionalInt faultyLine() {
        return file.flatMap(RuleFile::fault)
                .map(fault -> OptionalInt.of(fault.line()))
                .orElse(OptionalInt.empty());
    }

    /** Returns what the rules in force let a client do. */
    public ClientAccess of(List<Identity> identities) {
        Optional<Version> version = current;
        if (version.isEmpty() || identities.stream().anyMatch(isSuper)) {
            return ClientAccess.UNRESTRICTED;
        }
        return new ClientAccess(
                version.get().rules().pathsOf(identities),
                !listed.isEmpty() && AccessCheck.allowsEverything(listed, identities),
                Optional.of(version.get().denials().new OfClient(identities)));
    }

    /**
     * Logs new denials, and reads the file again if it has changed. Returns whether there are new rules. Waits for the
     * disk; for one thread at a time.
     */
    public boolean follow() {
        current.ifPresent(this::logDenials);
        Optional<AccessRules> next = file.flatMap(RuleFile::follow);
        // A tool that rewrites the same rules must not erase the report.
        if (next.isEmpty() || next.get().isSameAs(current.orElseThrow().rules())) {
            return false;
        }
        current = Optional.of(versionOf(next.get()));
        versionNumber = ++changes;
        logRules();
        return true;
    }

    /** Logs which rules are in force, if any. */
    public void logRules() {
        Optional<Path> path = file.map(RuleFile::path);
        current.ifPresent(version -> LOG.info(
                "loaded {} access rules from {}; {}",
                version.rules().all().size(),
                path.orElseThrow(),
                version.rules().isTrial() ? "in trial mode, they reject nothing" : "they are enforced"));
    }

    private void logDenials(Version version) {
        if (System.nanoTime() - minuteBeganNanos >= TimeUnit.MINUTES.toNanos(1)) {
            minuteBeganNanos = System.nanoTime();
            linesLeft = LINES_PER_MINUTE;
        }
        for (Denial denial : version.denials().takeUnlogged(linesLeft)) {
            linesLeft--;
            LOG.warn(
                    "no access rule grants {} to {} at {}{}. The shell's 'access denials' lists such requests",
                    denial.subtree().isEmpty()
                            ? "anything"
                            : Permission.letters(denial.permissions()) + " on " + denial.path(),
                    denial.client(),
                    denial.address(),
                    version.rules().isTrial() ? ", but trial mode admits it" : "");
        }
    }
}
