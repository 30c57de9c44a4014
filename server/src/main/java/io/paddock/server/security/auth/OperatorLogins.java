package io.paddock.server.security.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.clients.OperatorSecret;
import io.paddock.tree.Bytes;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The recent passwords of the {@link OperatorSecret}. Thread-safe.
 *
 * <p>A password in the file works for two periods. Each has a lasting twin that is never written to disk, for those who
 * have logged in by then. Both end by the clock alone, so neither use nor a frozen disk extends them.
 *
 * <p>Open ACLs justify only what ordinary requests could do too, which excludes the log archive and limits. And the access
 * of an administrator must not depend on the ACLs of applications. So the server trusts the readers of its data directory,
 * which has all data anyway. The holder of a password is a super user, because a restore needs permissions on znodes. The
 * shell sends the password only with {@code --operator}, so that ACLs apply to everyday commands. The file lists the
 * addresses of the server, so no other program can make the shell send it elsewhere.
 *
 * <p>For the log archive and limits, the shell sends a <i>proof</i> by itself, in a session of its own: an HMAC of the
 * client's address, with the password as its key. The proof makes a client trusted, but passes no ACL, and is worthless
 * from another address. For the console, the server writes the password into a second private file, which redirects a
 * browser. So a start prints no secret, and what it prints stays valid.
 *
 * <p>A password expires, so a copy of the volume soon has none that works, and readers of backups cannot write. A frozen
 * disk therefore locks local operators out until it thaws. On a full disk, the server overwrites the file in place.
 *
 * <p>An address earns no trust, and neither does the owner of a socket: a tunnel or a sidecar may run on the server's
 * machine, and as its user. Accepting the password only from local addresses would exclude the console behind a proxy. A
 * Unix socket would serve neither ZooKeeper's client nor a browser.
 *
 * <p>These files are all that an idle server writes to {@code dataDir}. Each way to spare that write loses something:
 *
 * <ul>
 *   <li>With a new password only after a use, the password in a volume snapshot would work until then, because the server
 *       does not see the snapshot.
 *   <li>With a new password on request, scripts that only read the file would get an expired one.
 *   <li>With a link to a file in memory, other containers that share the volume could not follow it.
 * </ul>
 */
public final class OperatorLogins {

    private static final int SECRET_BYTES = 32;
    private static final int FILE_PERIODS = 2;
    private static final int LASTING_PERIODS = 240;

    private final long periodNanos;
    private final LongSupplier clockNanos;

    /** The newest first. */
    private volatile List<Login> logins = List.of();

    private record Login(Bytes inFile, Bytes lasting, long createdNanos) {}

    /** @param period between two calls of {@link #next} */
    public OperatorLogins(Duration period, LongSupplier clockNanos) {
        this.periodNanos = period.toNanos();
        this.clockNanos = clockNanos;
    }

    /** Returns whether the newest password is a period old. */
    public boolean isDue() {
        return logins.stream().limit(1).noneMatch(login -> isYounger(login, 1));
    }

    /** Returns a new {@code user:password} for the file. For one thread at a time. */
    public String next() {
        Login fresh = new Login(random(), random(), clockNanos.getAsLong());
        logins = Stream.concat(Stream.of(fresh), logins.stream().filter(login -> isYounger(login, LASTING_PERIODS)))
                .toList();
        return new String(fresh.inFile().array(), UTF_8);
    }

    private static Bytes random() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return Bytes.of((OperatorSecret.NAME + ":" + HexFormat.of().formatHex(secret)).getBytes(UTF_8));
    }

    /** Returns the lasting form of credentials, if they are valid now. */
    public Optional<Bytes> lasting(Bytes credentials) {
        List<Login> recent = logins;
        boolean mayMatch = !credentials.isNull()
                && !recent.isEmpty()
                && credentials.length() == recent.get(0).inFile().length();
        if (!mayMatch) {
            return Optional.empty();
        }
        return recent.stream()
                .filter(login -> (isYounger(login, FILE_PERIODS) && isEqual(login.inFile(), credentials))
                        || (isYounger(login, LASTING_PERIODS) && isEqual(login.lasting(), credentials)))
                .map(Login::lasting)
                .findFirst();
    }

    /** Returns whether credentials are the {@linkplain OperatorSecret#proof proof} for a password that is valid now. */
    boolean isProof(Bytes credentials, String clientIp) {
        return provenBy(credentials, clientIp).isPresent();
    }

    private Optional<Login> provenBy(Bytes credentials, String clientIp) {
        if (credentials.isNull() || !new String(credentials.array(), UTF_8).startsWith(OperatorSecret.READER + ":")) {
            return Optional.empty();
        }
        return logins.stream()
                .filter(login -> isYounger(login, FILE_PERIODS))
                .filter(login ->
                        isEqual(Bytes.of(OperatorSecret.proof(login.inFile().array(), clientIp)), credentials))
                .findFirst();
    }

    private boolean isYounger(Login login, int periods) {
        return clockNanos.getAsLong() - login.createdNanos() < periods * periodNanos;
    }

    private static boolean isEqual(Bytes one, Bytes other) {
        return MessageDigest.isEqual(one.array(), other.array());
    }

    /** Returns a test of whether a login with these credentials has ended, if they are valid now. */
    public Optional<BooleanSupplier> endOf(Bytes credentials, String clientIp) {
        return endOf(credentials).or(() -> provenBy(credentials, clientIp).map(this::endOf));
    }

    private BooleanSupplier endOf(Login login) {
        return () -> !isYounger(login, LASTING_PERIODS);
    }

    /** Does the same for the passwords alone, without their proofs. */
    public Optional<BooleanSupplier> endOf(Bytes credentials) {
        return lasting(credentials)
                .flatMap(lasting -> logins.stream()
                        .filter(login -> login.lasting().equals(lasting))
                        .findFirst())
                .map(this::endOf);
    }
}
