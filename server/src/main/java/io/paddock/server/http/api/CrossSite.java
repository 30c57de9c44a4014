package io.paddock.server.http.api;

import io.paddock.server.http.transport.HttpRequest;
import java.util.Set;

/**
 * Refuses requests that a page of another site makes the browser of a user send. The browser would add the password that
 * the user has entered here.
 */
final class CrossSite {

    /** The types that a form can send without asking this server first. */
    private static final Set<String> FORMS =
            Set.of("application/x-www-form-urlencoded", "multipart/form-data", "text/plain");

    /** The types that a page of another site can send only after it has asked this server, which never agrees. */
    private static final Set<String> OWN_TYPES = Set.of(ApiNames.RAW, ApiNames.JSON);

    private static final Set<String> OWN_METHODS = Set.of("PUT", "DELETE");

    private CrossSite() {}

    static void check(HttpRequest request) throws Failure {
        String type = MediaTypes.typeOf(request.header("content-type"));
        if (request.isFromOtherSite() || !(isFromOwnPage(request) || needsPermission(request, type))) {
            throw new Failure(403, "CrossSite", "requests from pages of other sites are refused");
        }
        if (request.method().equals("POST") && FORMS.contains(type)) {
            throw new Failure(
                    415, "CrossSite", "send Content-Type: " + ApiNames.RAW + ", because a form can send " + type);
        }
    }

    /** Behind a proxy that replaces {@code Host}, only {@code Sec-Fetch-Site} proves this, which browsers omit over plain HTTP. */
    private static boolean isFromOwnPage(HttpRequest request) {
        String origin = request.header("origin");
        return !request.header("sec-fetch-site").isEmpty()
                || origin.isEmpty()
                || origin.replaceFirst("^https?://", "").equals(request.header("host"));
    }

    /** Returns whether a browser would have sent a CORS preflight before it sends this for a page of another site. */
    private static boolean needsPermission(HttpRequest request, String type) {
        return OWN_METHODS.contains(request.method())
                || OWN_TYPES.contains(type)
                || !request.header(ApiNames.OWN_LOGIN).isEmpty();
    }
}
