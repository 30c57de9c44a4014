package io.paddock.cluster.copy;

import io.paddock.cluster.copy.AwkwardTrees.Kept;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.ZooDefs;
import tools.jackson.databind.ObjectMapper;

/** Writes trees as other programs export them. Their files hold only a part of what a copy keeps. */
enum ForeignFormat {
    ZKUI("zkui.txt"),
    ZK_SHELL("zk-shell.json"),
    ENV("values.env");

    private final String fileName;

    ForeignFormat(String fileName) {
        this.fileName = fileName;
    }

    String fileName() {
        return fileName;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the part of a tree that such a file holds, with the sequence number 0 everywhere. */
    Map<String, Kept> held(Map<String, Kept> tree) {
        Map<String, Kept> held = new TreeMap<>();
        tree.forEach((path, znode) -> {
            if (this == ZK_SHELL) {
                held.put(path, new Kept(znode.data(), znode.acl(), "persistent", 0));
            } else if (this == ENV) {
                // Variables have plain names, no children, and text without U+0000.
                String text = znode.data().equals("null") ? "" : text(znode).replace("\0", "");
                String data = path.isEmpty() ? "null" : HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
                held.put(
                        path.isEmpty() ? "" : "/V" + held.size(),
                        new Kept(data, ZooDefs.Ids.OPEN_ACL_UNSAFE, "persistent", 0));
            } else {
                // zkui has strings without escapes for backslashes, and no way to write an equals sign in a name.
                String text = znode.data().equals("null") ? "" : text(znode).replace('\\', '/');
                boolean isParent = tree.keySet().stream().anyMatch(other -> other.startsWith(path + "/"));
                String data = isParent ? "null" : HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
                held.put(path.replace('=', '-'), new Kept(data, ZooDefs.Ids.OPEN_ACL_UNSAFE, "persistent", 0));
            }
        });
        return held;
    }

    String file(Map<String, Kept> held) throws IOException {
        return switch (this) {
            case ZKUI -> lines(held);
            case ZK_SHELL -> json(held);
            case ENV -> variables(held);
        };
    }

    private static String variables(Map<String, Kept> tree) {
        StringBuilder lines = new StringBuilder();
        tree.forEach((path, znode) -> {
            if (!path.isEmpty()) {
                String value = text(znode).replaceAll("[\\\\\"$`]", "\\\\$0").replace("\r", "\\r");
                lines.append("export " + path.substring(1) + "=\"" + value + "\"\n");
            }
        });
        return lines.toString();
    }

    private static String lines(Map<String, Kept> tree) {
        StringBuilder lines = new StringBuilder("#App Config Dashboard (ACD) dump created on :today\n");
        tree.forEach((path, znode) -> {
            if (!znode.data().equals("null")) {
                int slash = path.lastIndexOf('/');
                lines.append(String.join(
                                "=",
                                path.substring(0, Math.max(1, slash)),
                                path.substring(slash + 1),
                                text(znode).replace("\n", "\\n")))
                        .append('\n');
            }
        });
        return lines.toString();
    }

    private static String json(Map<String, Kept> tree) throws IOException {
        Map<String, Object> all = new TreeMap<>();
        tree.forEach((path, znode) -> {
            Map<String, Object> fields = new TreeMap<>();
            fields.put(
                    "content",
                    znode.data().equals("null") ? null : HexFormat.of().parseHex(znode.data()));
            fields.put("acls", znode.acl());
            all.put(path.isEmpty() ? "/" : path, fields);
        });
        return new ObjectMapper().writeValueAsString(all);
    }

    private static String text(Kept znode) {
        return new String(HexFormat.of().parseHex(znode.data()), StandardCharsets.UTF_8);
    }
}
