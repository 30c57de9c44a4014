package io.paddock.server.http.transport;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.admin.monitor.Page;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the pages of a site, which can only be read.
 *
 * @param answering runs the site
 */
public record SiteService(Executor answering, Site site) implements HttpService {

    private static final Logger LOG = LoggerFactory.getLogger(SiteService.class);
    private static final String PLAIN = "text/plain;charset=utf-8";

    /** As in ZooKeeper, a GET of these commands changes something. Links from other sites may lead to all others. */
    private static final Pattern CHANGING = Pattern.compile(
            "/(stat_reset|srst|connection_stat_reset|crst|observer_connection_stat_reset|orst|set_trace_mask|stmk)$");

    @Override
    public void answer(HttpRequest request, Consumer<HttpReply> then) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            HttpReply refusal = refusal(HttpResponseStatus.METHOD_NOT_ALLOWED);
            Map<String, String> headers = new HashMap<>(refusal.headers());
            headers.put("allow", "GET, HEAD");
            then.accept(new HttpReply(refusal.status(), headers, refusal.body()));
            return;
        }
        if (request.isFromOtherSite() && CHANGING.matcher(request.path()).find()) {
            then.accept(HttpReply.error(403, "CrossSite", "requests from pages of other sites are refused"));
            return;
        }
        answering.execute(() -> then.accept(page(request)));
    }

    /** A failure while a page is created ends only this reply, not the server. */
    private HttpReply page(HttpRequest request) {
        try {
            Page page = site.page(request.path(), request.parameters());
            return HttpReply.text(page.status(), page.contentType(), page.text());
        } catch (RuntimeException | Error fault) {
            LOG.error("unexpected failure while answering {}; report it with this log", request.path(), fault);
            return refusal(HttpResponseStatus.INTERNAL_SERVER_ERROR);
        }
    }

    private static HttpReply refusal(HttpResponseStatus status) {
        return HttpReply.text(status.code(), PLAIN, status.reasonPhrase() + "\n");
    }
}
