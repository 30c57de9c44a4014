package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A DNS name or an IP address that a certificate can name.
 *
 * @param name in lower case, and without brackets
 */
record Host(String name, boolean isAddress) {
    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*");
    private static final Pattern ADDRESS =
            Pattern.compile("\\d+(?:\\.\\d+){3}|[\\[\\]0-9a-f.]*(?::[\\[\\]0-9a-f.]*){2,}");
    private static final int NAME_LENGTH_MAX = 253;

    /** The type of an alternative name that is an IP address, in RFC 5280. */
    private static final Integer IP_ADDRESS = 7;

    /** Parses a word of the command line, without a look-up: the name may exist only in the servers' network. */
    static Host parse(String word) throws ConfigException {
        String text = word.toLowerCase(Locale.ROOT);
        if (ADDRESS.matcher(text).matches()) {
            try {
                InetAddress address = InetAddress.ofLiteral(text);
                if (!address.isAnyLocalAddress()) {
                    return new Host(address.getHostAddress(), true);
                }
            } catch (IllegalArgumentException invalid) {
                throw new ConfigException("'" + word + "' is not a valid IP address.", invalid);
            }
        } else if (text.length() <= NAME_LENGTH_MAX && NAME.matcher(text).matches() && !text.matches("[\\d.]+")) {
            return new Host(text, false);
        }
        throw new ConfigException("'" + word + "' is not a host: give each name or IP address as a word of its own,"
                + " without a port, such as zk1.example.org.");
    }

    /** Returns the alternative names of a certificate. */
    static List<Host> namedBy(X509Certificate certificate) throws CertificateParsingException {
        Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        return names.stream()
                .map(name -> new Host(String.valueOf(name.get(1)), IP_ADDRESS.equals(name.get(0))))
                .toList();
    }

    /** Returns whether every machine takes this host for itself. */
    boolean isLoopback() {
        return isAddress ? InetAddress.ofLiteral(name).isLoopbackAddress() : name.equals("localhost");
    }

    /** Returns the form for {@code server.N} lines and connect strings. */
    String withPort(int port) {
        return (name.contains(":") ? "[" + name + "]" : name) + ":" + port;
    }

    /** Returns the form for keytool. */
    String alternativeName() {
        return (isAddress ? "ip:" : "dns:") + name;
    }

    /** Returns a name for its directory. scp and rsync would take a colon for the end of a host. */
    String directoryName() {
        return name.replace(':', '-');
    }
}
