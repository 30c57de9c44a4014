package io.paddock.shell.session;

import io.paddock.shell.outcome.ShellFailure;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.common.ClientX509Util;

/**
 * Finds out why a server does not accept the client, which keeps the reason to its log.
 *
 * @param text what is wrong with the server, as the end of a sentence that begins with its address
 * @param encryption what it wants, as far as it shows
 * @param isFinal whether every attempt fails until a setting changes
 */
record ServerDiagnosis(String text, Encryption encryption, boolean isFinal) {
    /** How long a server has for a connection, and for a TLS handshake, when it is asked for the first time. */
    static final int PROBE_TIMEOUT_MS = 500;

    private static final int PROBES_MAX = 5;

    /** One clause for each of the first servers: the name does not resolve, the port refuses, and so on. */
    static String of(ConnectSettings settings) {
        List<String> findings = new ArrayList<>();
        StringBuilder reasons = new StringBuilder();
        for (InetSocketAddress address : addresses(settings)) {
            ServerDiagnosis one = of(settings, address, PROBE_TIMEOUT_MS);
            findings.add(name(address) + " " + one.text());
            if (!one.isFinal() && one.encryption() != Encryption.UNKNOWN) {
                reasons.append(ownReason(settings, address, one.encryption()));
            }
        }
        return String.join("; ", findings) + reasons;
    }

    /** Returns the further lines in which a Paddock server explains why it does not serve. */
    private static String ownReason(ConnectSettings settings, InetSocketAddress address, Encryption encryption) {
        try {
            String answer =
                    ServerSockets.ask(settings, address, "wait", encryption == Encryption.TLS, PROBE_TIMEOUT_MS);
            return answer.startsWith("Server ") ? System.lineSeparator() + answer : "";
        } catch (IOException unknownCommand) {
            return "";
        }
    }

    /**
     * Returns the settings with the encryption that the servers expect, unless the user has chosen one. Fails if every
     * server refuses the client for a permanent reason.
     *
     * @param timeoutMs how long each server has for each step
     */
    static ConnectSettings settle(ConnectSettings settings, int timeoutMs) {
        Encryption shown = settings.encryption();
        boolean isHopeless = true;
        List<String> findings = new ArrayList<>();
        for (InetSocketAddress address : addresses(settings)) {
            ServerDiagnosis one = of(settings, address, timeoutMs);
            shown = shown == Encryption.UNKNOWN ? one.encryption() : shown;
            isHopeless &= one.isFinal();
            findings.add(name(address) + " " + one.text());
        }
        if (isHopeless) {
            throw ShellFailure.noConnection(
                    "No connection to " + settings.servers() + ": " + String.join("; ", findings));
        }
        return settings.withEncryption(shown);
    }

    /** Returns whether every server refuses the client for a permanent reason. */
    static boolean isHopeless(ConnectSettings settings) {
        return addresses(settings).stream()
                .allMatch(address -> of(settings, address, PROBE_TIMEOUT_MS).isFinal());
    }

    /** Asks one server, which has so long for each step. */
    static ServerDiagnosis of(ConnectSettings settings, InetSocketAddress address, int timeoutMs) {
        // A server logs attempts with TLS on a plain port as mistakes of its clients.
        if (settings.encryption() != Encryption.TLS && answersPlainText(settings, address, timeoutMs)) {
            return withoutTls(settings);
        }
        try (Socket plain = ServerSockets.connect(address, timeoutMs)) {
            return overTls(settings, plain, address, timeoutMs);
        } catch (IOException e) {
            boolean isUnknown = new InetSocketAddress(address.getHostString(), address.getPort()).isUnresolved();
            String reason = isUnknown ? "is not a known host" : "cannot be reached (" + e.getMessage() + ")";
            return new ServerDiagnosis(reason, Encryption.UNKNOWN, false);
        }
    }

    private static boolean answersPlainText(ConnectSettings settings, InetSocketAddress address, int timeoutMs) {
        try {
            return !ServerSockets.ask(settings, address, "ruok", false, timeoutMs)
                    .isEmpty();
        } catch (IOException silent) {
            return false;
        }
    }

    private static ServerDiagnosis overTls(
            ConnectSettings settings, Socket plain, InetSocketAddress address, int timeoutMs) {
        try (Socket encrypted = ServerSockets.encrypted(settings, plain, address)) {
            return afterHandshake(settings, encrypted);
        } catch (SocketTimeoutException e) {
            return new ServerDiagnosis("accepts connections but is not serving yet", Encryption.UNKNOWN, false);
        } catch (IOException e) {
            boolean isClosed = !(e instanceof SSLException) || e.getCause() instanceof EOFException;
            // A server with TLS closes connections too, for example while it stops.
            if (isClosed
                    && settings.encryption() == Encryption.TLS
                    && !answersPlainText(settings, address, timeoutMs)) {
                return new ServerDiagnosis("closes the connection during the TLS handshake", Encryption.UNKNOWN, false);
            }
            return isClosed || isNoTls(e) ? withoutTls(settings) : refusedByUs(settings, e);
        }
    }

    /** The alerts of a failed handshake have subclasses, and other failures a cause. */
    private static boolean isNoTls(IOException e) {
        return e.getClass() == SSLException.class && e.getCause() == null;
    }

    private static ServerDiagnosis withoutTls(ConnectSettings settings) {
        return settings.encryption() == Encryption.TLS
                ? new ServerDiagnosis(
                        "does not use TLS on this port, but zookeeper.client.secure is true", Encryption.PLAIN, true)
                : new ServerDiagnosis("accepts connections but is not serving yet", Encryption.PLAIN, false);
    }

    /**
     * With TLS 1.3 the server looks at the client's certificate when the client has finished. It answers any four-letter word,
     * unless it refuses the certificate.
     */
    private static ServerDiagnosis afterHandshake(ConnectSettings settings, Socket encrypted) {
        try {
            encrypted.getOutputStream().write("ruok\n".getBytes(StandardCharsets.US_ASCII));
            encrypted.getOutputStream().flush();
            var _ = encrypted.getInputStream().read();
        } catch (SocketTimeoutException silent) {
            return new ServerDiagnosis("accepts connections but is not serving yet", Encryption.TLS, false);
        } catch (IOException refused) {
            return refusedByServer(settings);
        }
        return settings.encryption() == Encryption.PLAIN
                ? new ServerDiagnosis(
                        "uses TLS on this port, but zookeeper.client.secure is false", Encryption.TLS, true)
                : new ServerDiagnosis("accepts connections but is not serving yet", Encryption.TLS, false);
    }

    private static ServerDiagnosis refusedByServer(ConnectSettings settings) {
        String key = new ClientX509Util().getSslKeystoreLocationProperty();
        String store = settings.clientConfig().getProperty(key);
        String reason = store == null
                ? "requires a client certificate; name a key store with " + key
                        + " in --client-configuration, or set 'certificate' in your profile"
                : "does not accept the client's certificate in " + key + "=" + store + " ('certificate' in a profile)";
        return new ServerDiagnosis(reason, Encryption.TLS, true);
    }

    private static ServerDiagnosis refusedByUs(ConnectSettings settings, IOException e) {
        ClientX509Util tls = new ClientX509Util();
        String key = tls.getSslTruststoreLocationProperty();
        String store = settings.clientConfig().getProperty(key);
        String reason = "failed the TLS handshake (" + e.getMessage() + ")";
        if (hasCause(e, CertPathBuilderException.class)) {
            reason = store == null
                    ? "presents a certificate that Java does not trust; name a trust store with " + key
                            + " in --client-configuration, or set 'ca' in your profile"
                    : "presents a certificate that " + key + "=" + store + " ('ca' in a profile) does not trust";
        } else if (hasCause(e, CertificateException.class)) {
            reason = "presents an invalid certificate (" + e.getMessage() + ")";
        } else if (String.valueOf(e.getMessage()).contains("certificate")) {
            return refusedByServer(settings);
        }
        return new ServerDiagnosis(reason, Encryption.TLS, true);
    }

    private static boolean hasCause(Throwable e, Class<? extends Exception> type) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    private static List<InetSocketAddress> addresses(ConnectSettings settings) {
        List<InetSocketAddress> all = new ConnectStringParser(settings.servers()).getServerAddresses();
        return all.subList(0, Math.min(PROBES_MAX, all.size()));
    }

    private static String name(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }
}
