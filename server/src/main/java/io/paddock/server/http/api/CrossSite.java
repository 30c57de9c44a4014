package io.paddock.server.http.api;

import io.paddock.server.http.transport.HttpRequest;
import java.util.Locale;
import java.util.Set;

/**
 * Refuses requests that a page of another site makes the browser of a user send. The browser would add the password that
 * the user has entered here.
 */
final class CrossSite {

    /** The types that a form can send without asking this server first. */
    private static final Set<String> FORMS =
            Set.of("application/x-www-form-urlencoded", "multipart/form-data", "text/plain");

    private static final Set<String> OWN_SITE = Set.of("", "same-origin", "none");

    private CrossSite() {}

    static void check(HttpRequest request) throws Failure {
        String origin = request.header("origin");
        boolean isOwn =
                origin.isEmpty() || origin.replaceFirst("^https?://", "").equals(request.header("host"));
        if (!isOwn || !OWN_SITE.contains(request.header("sec-fetch-site"))) {
            throw new Failure(403, "CrossSite", "requests from pages of other sites are refused");
        }
        String type = request.header("content-type").toLowerCase(Locale.ROOT);
        boolean isWrite = !request.method().equals("GET") && !request.method().equals("HEAD");
        if (isWrite && FORMS.contains(type.replaceFirst(";.*", "").strip())) {
            throw new Failure(
                    415, "CrossSite", "send Content-Type: " + ApiNames.RAW + ", because a form can send " + type);
        }
    }
}
