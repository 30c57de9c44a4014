package io.paddock.server.http.api;

import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Returns ACLs. */
final class Acls {

    private static final Map<Integer, String> LETTERS = allLetters();

    private Acls() {}

    /** In the order in which ZooKeeper's tools show them. */
    private static Map<Integer, String> allLetters() {
        Map<Integer, String> letters = new LinkedHashMap<>();
        letters.put(Permission.CREATE, "c");
        letters.put(Permission.DELETE, "d");
        letters.put(Permission.READ, "r");
        letters.put(Permission.WRITE, "w");
        letters.put(Permission.ADMIN, "a");
        return letters;
    }

    static HttpReply get(Exchange exchange) throws Failure, IOException {
        String path = exchange.path(false);
        Reply reply = exchange.call(new Call.GetAcl(path));
        List<Map<String, Object>> acl = reply.acl().stream().map(Acls::fields).toList();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("acl", acl);
        fields.put("version", reply.stat().aversion());
        fields.put("granted", letters(exchange.permissions(path).orElse(0)));
        fields.put(
                "grantedOnParent",
                ZnodePath.isRoot(path)
                        ? ""
                        : letters(exchange.permissions(ZnodePath.parentOf(path)).orElse(0)));
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> fields(AclEntry entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("scheme", entry.scheme());
        fields.put("id", entry.id());
        fields.put("permissions", letters(entry.permissions()));
        return fields;
    }

    private static String letters(int permissions) {
        StringBuilder text = new StringBuilder();
        LETTERS.forEach((bit, letter) -> text.append((permissions & bit) == 0 ? "" : letter));
        return text.toString();
    }
}
