package io.paddock.server.security.rules;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.clients.OperatorSecret;
import io.paddock.command.FormatFeature;
import io.paddock.path.ZnodePath;
import io.paddock.server.config.AuthSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access rules that are in force on this server: those that the ensemble has stored. Its own file stands in while the
 * ensemble has stored nothing, and on a standalone server, which is its own majority. Thread-safe, except for {@link #follow}.
 */
public final class AccessControl {
    /** Why {@link #mayEnforce} is false, with the remedy. */
    public static final String OPEN_PEERS =
            "nothing authenticates the servers, so anybody who reaches the Raft port or the"
                    + " peer port gets all data. Use sslQuorum=true without portUnification, or quorum.auth.serverRequireSasl=true."
                    + " If only servers can reach these ports, set paddock.privatePeerNetwork=true";

    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);
    private static final int LINES_PER_MINUTE = 20;

    private final Optional<RuleFile> file;
    private final Acl listed;
    private final Set<String> operatorNames = new HashSet<>();
    private final Predicate<Identity> isPrivileged;
    private final Runnable onDenial;
    private final boolean isStandalone;
    private final boolean mayEnforce;
    private final Duration loginTime;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private volatile Optional<FileRules> own;
    private volatile RuleBook stored = RuleBook.EMPTY;
    private volatile Version current;

    private long minuteBeganNanos = System.nanoTime();
    private int linesLeft = LINES_PER_MINUTE;

    /**
     * The rules between two changes, with what they have denied.
     *
     * @param sinceMs when they came into force, in ms since 1970
     * @param isShared whether the ensemble's format has {@link FormatFeature#TENANTS}
     */
    public record Version(AccessRules rules, Denials denials, long sinceMs, boolean isShared) {}

    /**
     * Reads the file that the configuration names, if any.
     *
     * @param isPrivileged recognizes the identities of a super user and of a reader of the data directory
     * @param onDenial runs for each denial, and must be quick
     * @throws IOException with the file and the line, if it is faulty
     */
    public AccessControl(ServerConfig config, Predicate<Identity> isPrivileged, Runnable onDenial) throws IOException {
        this.listed = new Acl(config.operators().listed());
        AuthSettings auth = config.auth();
        listed.entries().forEach(entry -> operatorNames.add(Rule.nameOf(new Identity(entry.scheme(), entry.id()))));
        operatorNames.add(AclScheme.DIGEST + ":" + DigestIds.userOf(auth.superDigest()));
        operatorNames.add(AclScheme.DIGEST + ":" + OperatorSecret.NAME);
        auth.x509SuperUser().ifPresent(subject -> operatorNames.add(AclScheme.X509 + ":" + subject));
        auth.superUsers().forEach(user -> operatorNames.add(AclScheme.SASL + ":" + user));
        this.isPrivileged = isPrivileged;
        this.onDenial = onDenial;
        this.isStandalone = config.ensemble().isStandalone();
        this.mayEnforce = config.protectsPeerPorts() || auth.hasPrivatePeerNetwork();
        this.loginTime = config.periods().login();
        TlsSettings tls = config.clientPort().tls();
        RuleParser parser = new RuleParser(auth.digestAlgorithm(), auth.trustsAnyCa(tls));
        this.file = auth.rulesFile().map(path -> new RuleFile(path, parser, mayEnforce));
        this.own = file.isPresent() ? Optional.of(file.get().read()) : Optional.empty();
        AccessRules rules = new AccessRules(RuleBook.EMPTY.with(own));
        this.current = new Version(rules, new Denials(rules, onDenial), System.currentTimeMillis(), false);
    }

    /** Returns whether requests need a check. */
    public boolean isOn() {
        return current.rules().mode() != RuleMode.OFF;
    }

    /** Returns whether the ports between the servers keep strangers out, without which no rule protects anything. */
    public boolean mayEnforce() {
        return mayEnforce;
    }

    /** Returns how long a new session may stay without a grant. */
    public Duration loginTime() {
        return loginTime;
    }

    /** Returns the rules in force. Each change replaces the object. */
    public Version current() {
        return current;
    }

    /** Returns the rules that the ensemble has stored. */
    public RuleBook stored() {
        return stored;
    }

    /** Returns the rules of this server's file, which may not be in force. */
    public Optional<FileRules> own() {
        return own;
    }

    /** Returns the faulty line if the last change of the file is not wholly in force, or 0 for the file as a whole. */
    public OptionalInt faultyLine() {
        return file.flatMap(RuleFile::fault)
                .map(fault -> OptionalInt.of(fault.line()))
                .orElse(OptionalInt.empty());
    }

    /** Adds a task that runs after each change of the rules in force. It must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Returns the identities that count for ACLs. A tenant's login that is not valid any more is left out, and a valid
     * password gets the {@link AclScheme#DIGEST_USER}. The result may be passed in again after the rules have changed.
     */
    public List<Identity> accepted(List<Identity> presented) {
        Version version = current;
        if (version.rules().book().tenants().isEmpty()) {
            return presented;
        }
        Set<Identity> accepted = new LinkedHashSet<>();
        for (Identity identity : presented) {
            if (version.rules().refuses(identity)) {
                if (isListed(List.of(identity))) {
                    accepted.add(identity);
                }
            } else if (!identity.scheme().equals(AclScheme.DIGEST_USER)) {
                accepted.add(identity);
                version.rules()
                        .tenantOf(identity)
                        .filter(tenant -> tenant.hasPassword() && version.isShared())
                        .ifPresent(tenant -> accepted.add(new Identity(
                                AclScheme.DIGEST_USER, tenant.login().id())));
            }
        }
        return List.copyOf(accepted);
    }

    /** Returns whether a client has presented a tenant's login that does not count, and no valid one of that tenant. */
    public boolean isLoggedOut(List<Identity> presented) {
        AccessRules rules = current.rules();
        return !isOperator(presented)
                && presented.stream()
                        .filter(rules::refuses)
                        .map(rules::tenantOf)
                        .anyMatch(tenant -> presented.stream()
                                .noneMatch(other -> !rules.refuses(other)
                                        && rules.tenantOf(other).equals(tenant)));
    }

    /** Returns whether a client is a super user, can read the data directory, or is in {@code paddock.operators}. */
    public boolean isOperator(List<Identity> identities) {
        return identities.stream().anyMatch(isPrivileged) || isListed(identities);
    }

    /** Returns whether the configuration gives an operator or a super user the name of a login. */
    public boolean namesOperator(Identity login) {
        return AccessRules.spellingsOf(login).stream().map(Rule::nameOf).anyMatch(operatorNames::contains);
    }

    /** The identities for {@code skipACL} and for all passwords of a user pass ACLs, but name no operator. */
    private boolean isListed(List<Identity> identities) {
        if (listed.isEmpty()) {
            return false;
        }
        boolean isProxied = identities.contains(AccessRules.PROXIED);
        return AccessCheck.allowsEverything(
                listed,
                identities.stream()
                        .filter(identity -> switch (identity.scheme()) {
                            case AclScheme.SUPER, AclScheme.DIGEST_USER -> false;
                            case AclScheme.IP -> !isProxied;
                            default -> true;
                        })
                        .toList());
    }

    /** Returns what the rules in force let a client do. */
    public ClientAccess of(List<Identity> identities) {
        Version version = current;
        return version.rules().mode() == RuleMode.OFF || isOperator(identities)
                ? ClientAccess.UNRESTRICTED
                : accessIn(version, identities);
    }

    private static ClientAccess accessIn(Version version, List<Identity> identities) {
        return new ClientAccess(
                version.rules().pathsOf(identities), Optional.of(version.denials().new OfClient(identities)));
    }

    /**
     * Returns whether a backup would show a client the hashes of passwords that it may not have. An open tree makes
     * everybody an operator while the rules are not enforced.
     */
    public boolean hidesHashesFrom(List<Identity> identities) {
        Version version = current;
        return !stored.equals(RuleBook.EMPTY)
                && version.rules().hasHashes()
                && accessIn(version, identities).grantedOn(ZnodePath.ROOT) != Permission.ALL;
    }

    /** Returns whether a client may see the paths of all watches and ephemerals. */
    public boolean showsAllPathsTo(List<Identity> identities) {
        return (of(identities).effectiveOn(ZnodePath.ROOT) & Permission.READ) != 0;
    }

    /**
     * Takes the rules that the ensemble has stored.
     *
     * @param zxid the last transaction of the state that has them
     */
    public synchronized void use(RuleBook book, boolean isShared, long zxid) {
        if (stored.file().isEmpty() && !book.equals(RuleBook.EMPTY)) {
            // The file may have changed while this server was down.
            own = own.map(rules -> rules.after(book.file().orElse(FileRules.NONE), zxid));
        }
        stored = book;
        publish(isShared);
    }

    /**
     * Logs new denials, and reads the file again. Waits for the disk; for one thread at a time.
     *
     * @param zxid returns the last transaction
     */
    public void follow(LongSupplier zxid) {
        logDenials(current);
        file.flatMap(known -> known.follow(own.orElseThrow())).ifPresent(next -> useOwn(next, zxid.getAsLong()));
    }

    private synchronized void useOwn(FileRules next, long zxid) {
        own = Optional.of(next.after(own.orElseThrow(), zxid));
        publish(current.isShared());
    }

    /** A tool that rewrites the same rules must not erase the report. */
    private void publish(boolean isShared) {
        Version before = current;
        RuleBook book = stored.equals(RuleBook.EMPTY) || (isStandalone && own.isPresent()) ? stored.with(own) : stored;
        if (book.equals(before.rules().book())) {
            current = isShared == before.isShared()
                    ? before
                    : new Version(before.rules(), before.denials(), before.sinceMs(), isShared);
        } else {
            AccessRules rules = new AccessRules(book);
            current = new Version(rules, new Denials(rules, onDenial), System.currentTimeMillis(), isShared);
            if (rules.mode() != before.rules().mode()
                    || !book.file().equals(before.rules().book().file())) {
                logRules();
            }
        }
        if (!current.equals(before)) {
            listeners.forEach(Runnable::run);
        }
    }

    /** Logs which rules are in force, if any. */
    public void logRules() {
        AccessRules rules = current.rules();
        if (!rules.book().equals(RuleBook.EMPTY)) {
            LOG.info(
                    "loaded {} access rules; {}",
                    rules.all().size(),
                    switch (rules.mode()) {
                        case OFF -> "they are off";
                        case TRIAL -> "in trial mode, they reject nothing";
                        case ENFORCE -> "they are enforced";
                    });
        }
    }

    private void logDenials(Version version) {
        if (System.nanoTime() - minuteBeganNanos >= TimeUnit.MINUTES.toNanos(1)) {
            minuteBeganNanos = System.nanoTime();
            linesLeft = LINES_PER_MINUTE;
        }
        for (Denial denial : version.denials().takeUnlogged(linesLeft)) {
            linesLeft--;
            LOG.warn(
                    "no access rule grants {} to {} at {}{}. The shell's 'access denials' lists such requests"
                            + ". Add a rule if the client needs that subtree",
                    denial.subtree().isEmpty()
                            ? "anything"
                            : Permission.letters(denial.permissions()) + " on " + denial.path(),
                    denial.client(),
                    denial.address(),
                    version.rules().mode() == RuleMode.TRIAL ? ", but trial mode admits it" : "");
        }
    }
}
