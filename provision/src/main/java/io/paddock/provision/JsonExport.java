package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes a tree as JSON with one value per line. */
final class JsonExport {
    private JsonExport() {}

    static String of(Export.Node root, Declaration declaration) {
        Map<String, Json> first = new LinkedHashMap<>(declaration.directive());
        first.put("$exact", Json.bool(true));
        return object(root, first).indented() + "\n";
    }

    private static Json object(Export.Node node, Map<String, Json> first) {
        Map<String, Json> fields = new LinkedHashMap<>(first);
        fields.putAll(node.withEscapedAcl());
        Content content = node.znode().content();
        if (content.text().isPresent()) {
            fields.put("$data", text(content));
        } else if (!content.isNull()) {
            fields.put("$base64", Json.string(content.base64()));
        }
        for (Export.Node child : node.children()) {
            fields.put(Export.key(child.name()), value(child));
        }
        return Json.object(fields);
    }

    private static Json value(Export.Node node) {
        Content content = node.znode().content();
        boolean isText = content.isNull() || content.text().isPresent();
        if (node.isOnlyData() && isText) {
            return content.isNull() ? Json.NULL : text(content);
        }
        return object(node, Map.of());
    }

    private static Json text(Content content) {
        return Json.string(Export.escapeVariables(content.text().orElseThrow()));
    }
}
