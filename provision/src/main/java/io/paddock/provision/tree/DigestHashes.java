package io.paddock.provision.tree;

import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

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
                .map(parts -> "Warning: what follows " + AclText.identity(new Id("digest", parts[0]))
                        + ": is no password hash, so no login matches it; see 'help acl'")
                .distinct()
                .toList();
    }

    /** Returns whether these entries contain hashes, but none of the algorithm that has produced this digest id. */
    public static boolean areOfAnotherAlgorithm(Stream<ACL> entries, Id computed) {
        Set<Integer> lengths = entries.map(ACL::getId)
                .filter(id -> id.getScheme().equals("digest"))
                .map(DigestHashes::hashOf)
                .filter(DigestHashes::isHash)
                .map(String::length)
                .collect(Collectors.toSet());
        return !lengths.isEmpty() && !lengths.contains(hashOf(computed).length());
    }

    private static String hashOf(Id id) {
        return id.getId().substring(id.getId().indexOf(':') + 1);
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
