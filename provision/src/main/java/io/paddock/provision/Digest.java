package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodePaths;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;

/** Identifies data without revealing it. */
final class Digest {
    /** The number of digits that people need to distinguish data. */
    static final int SHORT = 12;

    private Digest() {}

    /** Returns the digest of data. Null has a word of its own. */
    static String of(Content content) {
        return of(content, sha256());
    }

    private static String of(Content content, MessageDigest digest) {
        return content.isNull() ? "null" : HexFormat.of().formatHex(digest.digest(content.bytesOrNull()));
    }

    /**
     * Returns the digest of a whole source, which is its revision unless the user gives one. It leaves out secrets,
     * protected data and password hashes, because a reader of the marker could test guesses against it.
     */
    static String of(DesiredTree tree, Plan plan) {
        MessageDigest digest = sha256();
        MessageDigest ofData = sha256();
        // The text of an ACL takes longer than the digest of a short value.
        Map<List<ACL>, String> aclTexts = new HashMap<>();
        Map<String, List<ACL>> acls = plan.aclsAfter();
        Set<String> secrets = Set.copyOf(plan.secrets());
        for (Map.Entry<String, Desired> entry : tree.znodes().entrySet()) {
            Desired desired = entry.getValue();
            List<ACL> acl = acls.getOrDefault(ZnodePaths.under(plan.root(), entry.getKey()), List.of());
            boolean isPublic = !secrets.contains(entry.getKey()) && Permissions.allowsAnyone(acl, ZooDefs.Perms.READ);
            String line = entry.getKey() + "\n" + desired.isContentGiven()
                    + (isPublic ? of(desired.content(), ofData) : "")
                    + desired.isAclGiven()
                    + aclTexts.computeIfAbsent(
                            desired.acl(), given -> HiddenAcl.hide(given).toString())
                    + (desired.kind().isPersistent() ? "" : desired.kind().text()) + "\n";
            digest.update(line.getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest()).substring(0, SHORT);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("expected SHA-256 in every JDK", e);
        }
    }
}
