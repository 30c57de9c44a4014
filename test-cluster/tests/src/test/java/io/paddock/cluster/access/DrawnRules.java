package io.paddock.cluster.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.acl.DigestIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Random access rules for a small tree, and a naive model of them. */
final class DrawnRules {
    /** Parents come before their children. Some names begin with others. */
    static final List<String> EXISTING =
            List.of("/t", "/t/a", "/t/a/a", "/t/a/a/a", "/t/a/b", "/t/ab", "/t/ab/a", "/t/b", "/t/b/a");

    static final List<String> MISSING = List.of("/t/c", "/t/c/a", "/t/a/c", "/t/a/a/c");
    static final int USERS = 12;

    private static final List<String> RANGES = List.of("127.0.0.2", "127.0.0.2/31", "127.0.0.4/30", "10.0.0.0/8");

    private final List<Line> lines = new ArrayList<>();

    /** A user with the address from which it connects. */
    record Tenant(String user, String address) {
        String login() {
            return user + ":t-password";
        }

        boolean is(String identity) {
            return identity.equals("world:anyone")
                    || identity.equals(digestOf(this))
                    || (address.equals("127.0.0.2") && identity.startsWith("ip:127.0.0.2"));
        }
    }

    private record Line(String identity, String path, String letters) {}

    DrawnRules(Random random) {
        for (int user = 0; user < USERS; user++) {
            for (int count = random.nextInt(4); count > 0; count--) {
                add(digestOf(new Tenant("user" + user, "")), random);
            }
        }
        RANGES.forEach(range -> add("ip:" + range, random));
        lines.add(new Line("world:anyone", "/elsewhere", "r"));
    }

    private static String digestOf(Tenant tenant) {
        return "digest:" + DigestIds.idOf(tenant.login(), DigestIds.DEFAULT_ALGORITHM);
    }

    private void add(String identity, Random random) {
        StringBuilder letters = new StringBuilder();
        for (byte letter : "cdrwa".getBytes(UTF_8)) {
            letters.append(random.nextBoolean() ? Character.toString(letter) : "");
        }
        lines.add(new Line(identity, anyPath(random), letters.isEmpty() ? "cdrwa" : letters.toString()));
    }

    static String anyPath(Random random) {
        int index = random.nextInt(EXISTING.size() + MISSING.size());
        return index < EXISTING.size() ? EXISTING.get(index) : MISSING.get(index - EXISTING.size());
    }

    static Stream<String> childrenOf(String path) {
        return EXISTING.stream().filter(child -> child.matches(path + "/[^/]+"));
    }

    static boolean isWithin(String path, String root) {
        return (path + "/").startsWith(root + "/");
    }

    /** Returns whether a rule for the path or an ancestor has one of these letters. */
    boolean grants(Tenant tenant, String letters, String path) {
        return lines.stream()
                .filter(line -> tenant.is(line.identity()) && isWithin(path, line.path()))
                .anyMatch(line ->
                        letters.chars().anyMatch(letter -> line.letters().indexOf(letter) >= 0));
    }

    /** Returns whether a rule is for the path or a descendant. */
    boolean leadsToOne(Tenant tenant, String path) {
        return lines.stream().anyMatch(line -> tenant.is(line.identity()) && isWithin(line.path(), path));
    }

    String text() {
        return lines.stream()
                .map(line -> line.identity() + " " + line.path() + " " + line.letters() + "\n")
                .collect(Collectors.joining());
    }
}
