package io.paddock.shell.tree;

import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.data.ACL;

/** Finds digest ids that no password matches, usually because the password itself stands in the place of its hash. */
public final class DigestHashes {
    /** The lengths of MD5 and the variants of SHA, among which a server's {@code digestAlg} chooses. */
    private static final Set<Integer> HASH_BYTES = Set.of(16, 20, 28, 32, 48, 64);

    private DigestHashes() {}

    /** Returns a warning for each such id. It names only the user. */
    public static List<String> warnings(List<ACL> acl) {
        return acl.stream()
                .map(ACL::getId)
                .filter(id -> id.getScheme().equals("digest"))
                .map(id -> id.getId().split(":", 2))
                .filter(parts -> parts.length == 2 && !isHash(parts[1]))
                .map(parts -> "Warning: what follows digest:" + parts[0]
                        + ": is no password hash, so no login matches it; see 'help acl'")
                .distinct()
                .toList();
    }

    private static boolean isHash(String text) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text);
            return HASH_BYTES.contains(bytes.length)
                    && Base64.getEncoder().encodeToString(bytes).equals(text);
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }
}
