package io.paddock.clients;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The file in a data directory whose readers are super users at that server. It has the syntax of the shell's {@code --auth}. */
public final class OperatorSecret {

    /** The name of the file, and of the digest user whose password it contains. */
    public static final String NAME = "operator-secret";

    /** The digest user whose password is a {@linkplain #proof proof}. */
    public static final String READER = "operator-reader";

    private static final String PROOF_ALGORITHM = "HmacSHA256";
    private static final String ADDRESS = "# address ";
    private static final String ALL = "*";
    private static final String ALL_IPV4 = "*.*.*.*";
    private static final String SCHEME = "digest:";

    private OperatorSecret() {}

    /** Returns the contents of the file for a server with these client ports. */
    public static String text(String login, List<InetSocketAddress> listening) {
        return listening.stream()
                .map(address -> line(hostOf(address.getAddress()), address) + "\n")
                .collect(Collectors.joining("", "", SCHEME + login + "\n"));
    }

    private static String hostOf(InetAddress listening) {
        return listening.isAnyLocalAddress() ? wildcardOf(listening) : listening.getHostAddress();
    }

    /** Java's IPv6 sockets serve both families. Next to an IPv4 socket, another program can take the port for IPv6. */
    private static String wildcardOf(InetAddress address) {
        return address instanceof Inet4Address ? ALL_IPV4 : ALL;
    }

    private static String line(String host, InetSocketAddress address) {
        return ADDRESS + host + " " + address.getPort();
    }

    /** Returns the credential in a file, unless it belongs to another server than the one at this resolved address. */
    public static Optional<String> credentialFor(InetSocketAddress server, String text) {
        List<String> lines = text.lines().toList();
        InetAddress address = server.getAddress();
        boolean hasWildcard = lines.contains(line(ALL, server)) || lines.contains(line(wildcardOf(address), server));
        boolean isItsServer =
                lines.contains(line(address.getHostAddress(), server)) || (hasWildcard && isOfThisMachine(address));
        return credentialIn(text).filter(line -> isItsServer);
    }

    /** Returns the credential in a file. */
    public static Optional<String> credentialIn(String text) {
        return text.lines().filter(line -> line.startsWith(SCHEME + NAME + ":")).findFirst();
    }

    /**
     * Returns the {@code user:password} with which a client proves that it can read the file, without becoming a super
     * user. The proof does not reveal the password in the file, and is worthless from any other address.
     *
     * @param login the {@code user:password} in the file
     * @param clientIp the address from which the client connects
     */
    public static byte[] proof(byte[] login, String clientIp) {
        try {
            Mac mac = Mac.getInstance(PROOF_ALGORITHM);
            mac.init(new SecretKeySpec(login, PROOF_ALGORITHM));
            // The two ends of a connection can spell the scope of an IPv6 address differently.
            byte[] code = mac.doFinal(clientIp.split("%", 2)[0].getBytes(StandardCharsets.UTF_8));
            return (READER + ":" + HexFormat.of().formatHex(code)).getBytes(StandardCharsets.UTF_8);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("expected " + PROOF_ALGORITHM + " in every Java", impossible);
        }
    }

    /** Returns whether this is a loopback address, or an interface is known to have it. */
    public static boolean isOfThisMachine(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }
}
