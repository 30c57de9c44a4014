package io.paddock.server.http.api;

import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Leaves out the paths that the caller could not find by listing children, because it may not read a znode above them.
 * Reads each of these znodes once. Owned by the thread that processes the request.
 */
final class VisiblePaths {

    private final Exchange exchange;
    private final Parent root;

    /** @param permissions those of the caller, or none if the znode does not exist */
    private record Parent(OptionalInt permissions, Map<String, Parent> children) {}

    VisiblePaths(Exchange exchange) throws Failure {
        this.exchange = exchange;
        this.root = parent("/");
    }

    /** Returns the visible ones of these paths. Watched paths need not exist, nor be legal. */
    List<String> of(List<String> paths) throws Failure {
        List<String> visible = new ArrayList<>();
        for (String path : paths) {
            if (isVisible(path)) {
                visible.add(path);
            }
        }
        return visible;
    }

    private boolean isVisible(String path) throws Failure {
        Parent parent = root;
        int begin = 1;
        while (parent.permissions().isPresent()) {
            if ((parent.permissions().getAsInt() & Permission.READ) == 0) {
                return false;
            }
            int slash = path.indexOf('/', begin);
            if (slash < 0) {
                return true;
            }
            String name = path.substring(begin, slash);
            if (!parent.children().containsKey(name)) {
                String above = path.substring(0, slash);
                if (name.isEmpty() || !ZnodePath.isLegal(above)) {
                    return false;
                }
                parent.children().put(name, parent(above));
            }
            parent = parent.children().get(name);
            begin = slash + 1;
        }
        return true;
    }

    private Parent parent(String path) throws Failure {
        return new Parent(exchange.permissions(path), new HashMap<>());
    }
}
