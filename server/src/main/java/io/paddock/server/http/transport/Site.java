package io.paddock.server.http.transport;

import io.paddock.server.admin.monitor.Page;
import java.util.Map;

/** The pages behind a port. */
@FunctionalInterface
public interface Site {
    /**
     * Returns the page at a path. Not for event loops, because it may wait for the disk.
     *
     * @param parameters the first value of each parameter
     */
    Page page(String path, Map<String, String> parameters);
}
