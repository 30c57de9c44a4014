package io.paddock.server.admin.monitor;

import java.util.List;

/**
 * An answer over HTTP.
 *
 * @param status the HTTP status
 * @param contentType of {@code text}, which is sent as UTF-8
 * @param text the whole page
 */
public record Page(int status, String contentType, String text) {
    private static final String HTML = "text/html;charset=utf-8";
    private static final String PLAIN = "text/plain;charset=utf-8";

    /** A JSON document. */
    static Page json(int status, String text) {
        return new Page(status, "application/json", text);
    }

    /** A list of links, each named by its last part. */
    static Page links(String path, List<String> names) {
        StringBuilder text = new StringBuilder();
        names.forEach(name -> text.append("<a href=\"" + path + "/" + name + "\">" + name + "</a>\n<br/>\n"));
        return new Page(200, HTML, text.toString());
    }

    /** There is no such page. */
    static Page notFound() {
        return new Page(404, PLAIN, "there is no such page\n");
    }

    /** The server has not started yet. */
    static Page notYet() {
        return new Page(503, PLAIN, "this server is not serving yet\n");
    }
}
