package io.paddock.server.http.transport;

import io.paddock.server.admin.monitor.HealthPages;
import java.util.Optional;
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
    public boolean streamsBodyAt(String path) {
        return guarded.streamsBodyAt(path);
    }

    @Override
    public void answer(HttpRequest request, Consumer<HttpReply> then) {
        Optional<String> unknown = hosts.unknownNameIn(request);
        if (HealthPages.isAt(request.path())) {
            guarded.answer(request, then);
        } else if (needsCertificate && request.certificate().isEmpty()) {
            then.accept(refusal("NoAuth", "admin.needClientAuth requires HTTPS with a client certificate"));
        } else if (unknown.isPresent()) {
            then.accept(refusal(
                    "CrossSite",
                    "this server does not know the host name " + unknown.get()
                            + "; if it is yours, add it to paddock.httpHosts"));
        } else {
            guarded.answer(request, then);
        }
    }

    private static HttpReply refusal(String error, String message) {
        return HttpReply.error(403, error, message);
    }
}
