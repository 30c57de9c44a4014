package io.paddock.shell.session;

import io.paddock.clients.OperatorSecret;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * Logs in with the {@link OperatorSecret} of a server on this machine: as the super user for {@code --operator}, and
 * otherwise only with a proof that this user can read the file.
 *
 * <p>The server names the file, and any program can pose as a server. So a credential counts only if the same text of the
 * file lists the address to which it goes, and its session can connect to no other address.
 */
public final class LocalOperator {

    private static final int FILE_BYTES_MAX = 4096;

    private LocalOperator() {}

    /** A server's secret, with the settings for a session that reaches only this server. */
    record Secret(Path file, String text, InetSocketAddress server, Credential login, ConnectSettings settings) {

        ConnectSettings with(List<Credential> others, Credential own) {
            String host = new ConnectStringParser(settings.servers())
                    .getServerAddresses()
                    .get(0)
                    .getHostString();
            List<Credential> all = new ArrayList<>(settings.credentials());
            all.addAll(others);
            all.add(own.onlyFor(servers -> listed(servers).stream()
                    .allMatch(other -> other.equals(InetSocketAddress.createUnresolved(host, server.getPort()))
                            || isOwnedBy(text, other))));
            return settings.withCredentials(all);
        }

        ConnectSettings asSuperUser() {
            return with(List.of(), login.following(file, later -> OperatorSecret.credentialFor(server, later)));
        }
    }

    /** Returns the settings for the first of the servers that is on this machine, with its secret. */
    public static ConnectSettings of(ConnectSettings settings) {
        ShellSession.checkServers(settings.servers());
        InetSocketAddress server = listed(settings.servers()).stream()
                .filter(LocalOperator::isLocal)
                .findFirst()
                .orElseThrow(() -> failure("none of " + settings.servers() + " is on this machine"));
        try (OtherSession session = new OtherSession(only(settings, server))) {
            SizeCheckingClient client = (SizeCheckingClient) session.zooKeeper();
            return secretOf(client, server, rights(client)).asSuperUser();
        } catch (UnusableSecretException unusable) {
            throw failure(unusable.reason);
        } catch (KeeperException.NoNodeException unknown) {
            throw failure("this needs Paddock 0.5.0 or later");
        } catch (KeeperException.ConnectionLossException lost) {
            throw ShellFailure.noConnection("Cannot use --operator: the connection was lost. If a limit blocks this"
                    + " address, use --auth @DATADIR/" + OperatorSecret.NAME);
        } catch (KeeperException rejected) {
            throw failure("the server does not name its data directory (" + rejected.code() + "); use --auth @DATADIR/"
                    + OperatorSecret.NAME);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw failure("interrupted");
        }
    }

    /**
     * Returns the settings for a session like that of a client, which also proves that this user can read the data
     * directory of one of its servers. Returns nothing if the client is trusted already, or if the user can read none.
     *
     * @param added the credentials that the user has added to those of the client's settings
     */
    static Optional<ConnectSettings> asReader(SizeCheckingClient client, List<Credential> added)
            throws KeeperException, InterruptedException {
        Map<String, String> rights;
        try {
            rights = rights(client);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException unsupported) {
            // The request itself gets the same error.
            return Optional.empty();
        }
        if (!"false".equals(rights.get("trusted"))) {
            return Optional.empty();
        }
        List<InetSocketAddress> local = listed(client.settings().servers()).stream()
                .filter(LocalOperator::isLocal)
                .toList();
        // The connected server comes first, because it has applied the writes of this shell.
        Optional<InetSocketAddress> connected = client.remoteAddress()
                .flatMap(remote -> local.stream()
                        .filter(server -> resolved(server).contains(remote))
                        .findFirst());
        Optional<ConnectSettings> found = connected.flatMap(server -> withProof(client, server, rights, added));
        for (InetSocketAddress server : local) {
            if (found.isEmpty() && !connected.equals(Optional.of(server))) {
                found = atOther(client.settings(), server, added);
            }
        }
        return found;
    }

    private static Optional<ConnectSettings> atOther(
            ConnectSettings settings, InetSocketAddress server, List<Credential> added) throws InterruptedException {
        try (OtherSession session = new OtherSession(only(settings, server).withEncryption(settings.encryption()))) {
            SizeCheckingClient client = (SizeCheckingClient) session.zooKeeper();
            return withProof(client, server, rights(client), added);
        } catch (KeeperException | ShellFailure unavailable) {
            // The connected server then refuses the request, and the shell explains who may send it.
            return Optional.empty();
        }
    }

    private static Optional<ConnectSettings> withProof(
            SizeCheckingClient client, InetSocketAddress server, Map<String, String> rights, List<Credential> added) {
        try {
            Secret secret = secretOf(client, server, rights);
            return client.localAddress()
                    .map(own -> OperatorSecret.proof(
                            secret.login().secret(), own.getAddress().getHostAddress()))
                    .map(proof -> secret.with(added, new Credential("digest", proof)));
        } catch (UnusableSecretException notReadable) {
            return Optional.empty();
        }
    }

    private static Map<String, String> rights(SizeCheckingClient client) throws KeeperException, InterruptedException {
        return ServerExtension.values(RightsCheck.read(client, "rights"));
    }

    /** @param named the server of the client, as the connect string names it */
    private static Secret secretOf(SizeCheckingClient client, InetSocketAddress named, Map<String, String> rights)
            throws UnusableSecretException {
        String name = rights.getOrDefault("secret.file", "");
        if (!name.endsWith("/" + OperatorSecret.NAME)) {
            throw new UnusableSecretException("the server does not name its data directory");
        }
        InetSocketAddress server =
                client.remoteAddress().orElseThrow(() -> new UnusableSecretException("the connection was lost"));
        return secretIn(name, named, server, client.settings());
    }

    /** @param server the address at which the program that has named the file listens */
    static Secret secretIn(String name, InetSocketAddress named, InetSocketAddress server, ConnectSettings settings)
            throws UnusableSecretException {
        try {
            Path file = Path.of(name);
            String text = read(file);
            String line = OperatorSecret.credentialFor(server, text)
                    .orElseThrow(() -> new UnusableSecretException(file + " belongs to a server at another address"));
            // The client draws any address of a name such as localhost, and another program may listen at one of them.
            // With TLS, the certificate must have the name, and identifies the server.
            Encryption encryption = settings.encryption();
            InetSocketAddress safe = encryption == Encryption.TLS || isOwnedBy(text, named)
                    ? named
                    : InetSocketAddress.createUnresolved(server.getAddress().getHostAddress(), server.getPort());
            return new Secret(
                    file,
                    text,
                    server,
                    Credential.parse(line),
                    only(settings, safe).withEncryption(encryption));
        } catch (InvalidPathException invalid) {
            throw new UnusableSecretException("the server names an invalid path");
        } catch (IOException unreadable) {
            throw new UnusableSecretException("cannot read " + name + " (" + FileFailures.reason(unreadable)
                    + "); run this as the server's user or with sudo, and in its container if it has one");
        }
    }

    /** Reads a file that a stranger may have named, so it must be neither a pipe nor endless. */
    static String read(Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException("not a regular file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8);
        }
    }

    private static ConnectSettings only(ConnectSettings settings, InetSocketAddress server) {
        String chroot = new ConnectStringParser(settings.servers()).getChrootPath();
        return settings.withMember(ShellSession.name(server), Objects.requireNonNullElse(chroot, ""));
    }

    private static List<InetSocketAddress> listed(String servers) {
        return new ConnectStringParser(servers).getServerAddresses();
    }

    private static boolean isLocal(InetSocketAddress server) {
        return resolved(server).stream().anyMatch(address -> OperatorSecret.isOfThisMachine(address.getAddress()));
    }

    /** Returns whether the server that has written a secret listens at all addresses of a name. */
    private static boolean isOwnedBy(String text, InetSocketAddress server) {
        List<InetSocketAddress> addresses = resolved(server);
        return !addresses.isEmpty()
                && addresses.stream()
                        .allMatch(address ->
                                OperatorSecret.credentialFor(address, text).isPresent());
    }

    private static List<InetSocketAddress> resolved(InetSocketAddress server) {
        try {
            return Arrays.stream(InetAddress.getAllByName(server.getHostString()))
                    .map(address -> new InetSocketAddress(address, server.getPort()))
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    private static ShellFailure failure(String reason) {
        return new ShellFailure(ExitStatus.NOT_AUTHORISED, "Cannot use --operator: " + reason);
    }

    static final class UnusableSecretException extends Exception {
        private static final long serialVersionUID = 1;

        private final String reason;

        UnusableSecretException(String reason) {
            super(reason);
            this.reason = reason;
        }
    }
}
