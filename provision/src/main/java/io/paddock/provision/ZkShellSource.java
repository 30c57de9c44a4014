package io.paddock.provision;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Reads the JSON that zk-shell's {@code cp} writes: for each path, {@code content} in base64 and {@code acls}. */
final class ZkShellSource {
    private ZkShellSource() {}

    /** No other source has paths as keys, because a name cannot contain a slash. */
    static boolean isOne(SourceNode json) {
        return !json.children().isEmpty()
                && json.children().entrySet().stream()
                        .allMatch(entry -> entry.getKey().startsWith("/")
                                && entry.getValue().children().containsKey("content"));
    }

    static SourceNode convert(SourceNode json) {
        if (!isOne(json)) {
            throw SourceNode.failure(json.where(), "not an export of zk-shell: expected paths with their content");
        }
        SourceNode root = SourceNode.parent(json.where());
        json.children().forEach((path, entry) -> {
            if (!ZnodePaths.isWithin("/zookeeper", path) && !Marker.isWithinOne(path)) {
                SourceNode znode = root.descendant(path, entry.where());
                SourceNode content = field(entry, "content");
                znode.add(content.kind() == SourceNode.Kind.NOTHING ? "$data" : "$base64", content);
                SourceNode acls = entry.children().get("acls");
                if (acls != null && !acls.list().isEmpty()) {
                    znode.add("$acl", acl(acls));
                }
            }
        });
        return root;
    }

    private static SourceNode acl(SourceNode entries) {
        List<ACL> acl = new ArrayList<>();
        for (SourceNode entry : entries.list()) {
            String permissions = field(entry, "perms").text();
            if (!permissions.matches("[12]?\\d|3[01]")) {
                throw SourceNode.failure(entry.where(), "perms must be a number from 0 to 31");
            }
            SourceNode id = field(entry, "id");
            acl.add(new ACL(
                    Integer.parseInt(permissions),
                    new Id(field(id, "scheme").text(), field(id, "id").text())));
        }
        if (HiddenAcl.isHidden(acl)) {
            throw SourceNode.failure(
                    entries.where(), "the server hid the digests of this ACL; export again with the admin permission");
        }
        return SourceNode.text(AclText.text(acl), entries.where());
    }

    private static SourceNode field(SourceNode node, String name) {
        SourceNode field = node.children().get(name);
        if (field == null) {
            throw SourceNode.failure(node.where(), "not an export of zk-shell: the field " + name + " is missing");
        }
        return field;
    }
}
