package io.paddock.server.http.transport;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Decides whether the {@code Host} of a request means this server. This prevents DNS rebinding, in which a web site
 * points its own name to this server, so that the browser lets its scripts read and write here. Thread-safe.
 */
public final class HostNames {

    /*
     * A script's GET to its own site over plain HTTP has neither Origin nor Sec-Fetch-Site, and some browsers let the
     * script replace User-Agent. So the headers can prove that a request comes from a browser, but not the opposite. A
     * request without these signs is only served under a foreign name where rebinding gains nothing.
     */

    private static final Pattern PORT = Pattern.compile("\\.?(:\\d*)?$");
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+(%[^\\]]+)?]");
    private static final List<String> LOOPBACK = List.of("localhost", "*.localhost");
    /** Public DNS has no such names, and none without a dot. */
    private static final List<String> INTERNAL =
            List.of("*.svc", "*.cluster.local", "*.internal", "*.consul", "*.home.arpa");

    private final Supplier<List<String>> own;
    private final boolean servesAllPrograms;

    /** The last {@code Host} that was an IP address. Most requests repeat it, and it needs no second look. */
    private volatile String lastAddress = "";

    private HostNames(Supplier<List<String>> own, boolean servesAllPrograms) {
        this.own = own;
        this.servesAllPrograms = servesAllPrograms;
    }

    /**
     * Returns the rule for a port that shows or changes znodes.
     *
     * @param own the current names of this server; {@code *} at the beginning of one matches any text
     */
    public static HostNames forData(Supplier<List<String>> own) {
        return new HostNames(own, false);
    }

    /** Returns the rule for a port that shows only counts. Programs may use any name for it. */
    public static HostNames forMetrics(Supplier<List<String>> own) {
        return new HostNames(own, true);
    }

    /** Returns the name under which a request has reached this server, unless that name is accepted. */
    Optional<String> unknownNameIn(HttpRequest request) {
        if (request.header("host").equals(lastAddress)
                && request.header("origin").isEmpty()) {
            return Optional.empty();
        }
        String host = withoutPort(request.header("host"));
        if (ADDRESS.matcher(host).matches()) {
            lastAddress = request.header("host");
        }
        if (!accepts(request, host)) {
            return Optional.of(host);
        }
        // A proxy may replace Host. Browsers send Sec-Fetch-Site only over HTTPS and to localhost, where rebinding
        // fails. Without it, the name of a page that writes must be known too. Most reads have no Origin.
        String origin = request.header("origin");
        String page = origin.isEmpty() ? "" : withoutPort(origin.replaceFirst("^https?://", ""));
        boolean isProven = !request.header("sec-fetch-site").isEmpty();
        boolean onlyReads = request.method().equals("GET") || request.method().equals("HEAD");
        return isProven || onlyReads || isKnown(page) ? Optional.empty() : Optional.of(page);
    }

    private static String withoutPort(String address) {
        return PORT.matcher(address.toLowerCase(Locale.ROOT)).replaceFirst("");
    }

    private boolean isKnown(String host) {
        return host.isEmpty() || ADDRESS.matcher(host).matches() || isIn(host, LOOPBACK) || isIn(host, own.get());
    }

    private boolean accepts(HttpRequest request, String host) {
        if (isKnown(host)) {
            return true;
        }
        if (isFromBrowser(request)) {
            return false;
        }
        // Over TLS, a browser compares the name with the certificate, and always sends Sec-Fetch-Site.
        return servesAllPrograms || request.isSecure() || !host.contains(".") || isIn(host, INTERNAL);
    }

    private static boolean isFromBrowser(HttpRequest request) {
        return !request.header("origin").isEmpty()
                || !request.header("sec-fetch-site").isEmpty()
                || request.header("user-agent").startsWith("Mozilla/");
    }

    private static boolean isIn(String host, List<String> names) {
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""))
                .anyMatch(name -> name.startsWith("*") ? host.endsWith(name.substring(1)) : host.equals(name));
    }
}
