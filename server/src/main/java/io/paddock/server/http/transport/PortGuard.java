package io.paddock.server.http.transport;

import io.paddock.server.admin.monitor.HealthPages;
import io.paddock.server.admin.monitor.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Refuses the requests that no page of a port may answer. Probes always pass, because they have no certificate, use any
 * host name, and learn only whether this server runs and serves.
 *
 * @param needsCertificate {@code admin.needClientAuth}
 */
public record PortGuard(HttpService guarded, HostNames hosts, boolean needsCertificate) implements HttpService {

    @Override
    public Limits limits() {
        return guarded.limits();
    }

    @Override
    public void answer(HttpRequest request, Consumer<HttpReply> then) {
        if (HealthPages.isAt(request.path())) {
            guarded.answer(request, then);
        } else if (needsCertificate && request.certificate().isEmpty()) {
            then.accept(refusal("NoAuth", "admin.needClientAuth requires HTTPS with a client certificate"));
        } else if (!hosts.accepts(request)) {
            then.accept(refusal(
                    "CrossSite",
                    "this server does not know the host name " + HostNames.hostOf(request)
                            + "; if it is yours, add it to paddock.httpHosts"));
        } else {
            guarded.answer(request, then);
        }
    }

    /** Has the form of the HTTP API's errors. */
    private static HttpReply refusal(String error, String message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("error", error);
        fields.put("message", message);
        return HttpReply.text(403, "application/json", JsonText.of(fields).orElseThrow() + "\n");
    }
}
