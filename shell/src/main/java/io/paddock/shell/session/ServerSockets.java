package io.paddock.shell.session;

import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.InvalidAlgorithmParameterException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;

/**
 * Sends commands to single servers without a session. For TLS, it uses the keys and trusted certificates of the client.
 */
final class ServerSockets {
    private static final int WORD_TIMEOUT_MS = 3_000;

    private ServerSockets() {}

    /**
     * Sends a four-letter command and returns the reply, which is empty if the server closes the connection.
     *
     * @param isTls whether to use TLS
     */
    static String ask(ConnectSettings settings, InetSocketAddress address, String word, boolean isTls, int timeoutMs)
            throws IOException {
        try (Socket plain = connect(address, timeoutMs);
                Socket socket = isTls ? encrypted(settings, plain, address) : plain) {
            // A TLS server would wait for the rest of a record if it received only the command.
            socket.getOutputStream().write((word + "\n").getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
        }
    }

    /**
     * Like {@link #ask(SessionSettings, InetSocketAddress, String, boolean, int)}, with TLS if the server requires it.
     * If the server does not answer, fails with the reason.
     */
    static String ask(ConnectSettings settings, InetSocketAddress address, String word) throws IOException {
        boolean isTls = settings.encryption() == Encryption.TLS;
        String answer = "";
        try {
            answer = ask(settings, address, word, isTls, WORD_TIMEOUT_MS);
        } catch (ConnectException | UnknownHostException unreachable) {
            throw unreachable;
        } catch (IOException e) {
            if (!isTls && e instanceof SocketTimeoutException) {
                throw e;
            }
        }
        if (!answer.isEmpty()) {
            return answer;
        }
        ServerDiagnosis diagnosis =
                ServerDiagnosis.of(settings.withEncryption(Encryption.UNKNOWN), address, WORD_TIMEOUT_MS);
        boolean isOther = diagnosis.encryption() == (isTls ? Encryption.PLAIN : Encryption.TLS);
        if (isOther && !diagnosis.isFinal()) {
            return ask(settings, address, word, !isTls, WORD_TIMEOUT_MS);
        }
        if (diagnosis.isFinal()) {
            throw new IOException(diagnosis.text());
        }
        return answer;
    }

    /** Returns a connection without encryption. */
    static Socket connect(InetSocketAddress address, int timeoutMs) throws IOException {
        InetSocketAddress resolved = new InetSocketAddress(address.getHostString(), address.getPort());
        if (resolved.isUnresolved()) {
            throw new UnknownHostException(address.getHostString() + " is not a known host");
        }
        Socket socket = new Socket();
        try {
            socket.connect(resolved, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Starts TLS on a connection, and completes the handshake. */
    static Socket encrypted(ConnectSettings settings, Socket plain, InetSocketAddress address) throws IOException {
        ZKClientConfig config = settings.withEncryption(Encryption.TLS).clientConfig();
        ClientX509Util tls = new ClientX509Util();
        try {
            SSLSocket socket = (SSLSocket) tls.createSSLContext(config)
                    .getSocketFactory()
                    .createSocket(plain, address.getHostString(), address.getPort(), true);
            // Otherwise, the trust manager itself verifies the host name.
            if (X509Util.getFipsMode(config) && tls.isServerHostnameVerificationEnabled(config)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
            }
            socket.startHandshake();
            return socket;
        } catch (X509Exception e) {
            throw ShellFailure.usage(unusable(config, tls, e));
        }
    }

    private static String unusable(ZKClientConfig config, X509Util tls, X509Exception e) {
        Throwable cause = e;
        while (cause.getCause() != null && !(cause instanceof IOException)) {
            cause = cause.getCause();
        }
        boolean isTrust = e.getCause() instanceof X509Exception.TrustManagerException;
        String key = isTrust ? tls.getSslTruststoreLocationProperty() : tls.getSslKeystoreLocationProperty();
        return "Cannot use " + key + "=" + config.getProperty(key) + ": " + reason(cause);
    }

    private static String reason(Throwable cause) {
        if (cause instanceof InvalidAlgorithmParameterException) {
            return "it holds no trusted certificate; add one with keytool -importcert";
        }
        return cause instanceof IOException ofFile ? FileFailures.reason(ofFile) : String.valueOf(cause.getMessage());
    }
}
