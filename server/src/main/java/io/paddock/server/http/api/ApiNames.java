package io.paddock.server.http.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Names that several classes use. */
final class ApiNames {

    /** ZooKeeper's name of the error that clients report without a reply. */
    static final String CONNECTION_LOSS = "ConnectionLoss";

    /** Followed by the path of a znode. */
    static final String ZNODES = "/v1/znodes";

    /** Followed by the path of a znode. */
    static final String CHANGES = "/v1/changes";

    /** The header with the zxid after which a client follows the changes of what it has read. */
    static final String ZXID = "paddock-zxid";

    static final String RAW = "application/octet-stream";
    static final String JSON = "application/json";
    static final String EVENTS = "text/event-stream";

    /** Scripts of web pages send this header if they ask for the password themselves, so that the browser need not. */
    static final String OWN_LOGIN = "x-requested-with";

    private ApiNames() {}

    /** Returns the path of a znode as a part of a URL. */
    static String encoded(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    static String lower(String header) {
        return header.toLowerCase(Locale.ROOT);
    }
}
