package io.paddock.cluster.compare;

import io.paddock.cluster.script.SuperUser;
import java.util.List;

/** The values from which generated scripts are made. */
final class Vocabulary {
    /*
     * Omitted on purpose: changes to the ACL of "/" and other writes outside the root, which would affect the next
     * script; deleteContainer and createSession, which Paddock rejects from clients.
     */

    /** Znodes below the root, so few that requests affect each other. */
    static final List<String> NODES = List.of(
            "$/a",
            "$/a",
            "$/b",
            "$/c",
            "$/a/a",
            "$/a/b",
            "$/b/a",
            "$/b/b",
            "$/a/a/a",
            "$/a/b/c",
            "$/c/q0000000000",
            "$/a/q0000000001",
            "$/c/q0000000002");
    /** Invalid paths, and valid ones that look invalid. */
    static final List<String> ODD_PATHS = List.of(
            "",
            "~",
            "a",
            "$/",
            "$/a/",
            "$//a",
            "$/./a",
            "$/../a",
            "$/a/..",
            "$/a%00b",
            "$/a%01",
            "$/%7f",
            "$/%c2%80",
            "$/%ee%80%80",
            "$/%ef%bf%bf",
            "$/%c3%a4",
            "$/%e2%82%ac",
            "$/%f0%9f%98%80",
            "$/a%20b",
            "$/...",
            "$/.a");
    /** Znodes that exist on every server, and one that exists on none. */
    static final List<String> FIXED_PATHS =
            List.of("/", "/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config", "/zookeeper/quota$", "/missing");
    /** Data, including null and empty data. */
    static final List<String> DATA = List.of("~", "", "x", "hello", "%00%ff", "0123456789abcdef", "data");
    /** The ACL that permits everything to everyone. */
    static final List<String> OPEN_ACL = List.of("[31:world:anyone]");
    /** Valid ACLs. */
    static final List<String> GOOD_ACLS = List.of(
            "[31:world:anyone]",
            "[31:world:anyone]",
            "[1:world:anyone]",
            "[3:world:anyone]",
            "[30:world:anyone]",
            "[31:auth:]",
            "[15:auth:,1:world:anyone]",
            "[31:ip:127.0.0.1]",
            "[31:ip:127.0.0.0/8]",
            "[31:ip:10.1.2.3]",
            "[0:world:anyone]",
            "[31:digest:" + SuperUser.digest("ann:one") + ",1:world:anyone]",
            "[31:digest:" + SuperUser.digest("bob:two") + "]",
            "[16:world:anyone]",
            "[17:digest:" + SuperUser.digest("ann:one") + ",12:world:anyone]");
    /** ACLs of which most are invalid. */
    static final List<String> ODD_ACLS = List.of(
            "~",
            "[]",
            "[31:world:somebody]",
            "[31:nothing:x]",
            "[31:digest:nocolon]",
            "[31:digest:a:b:c]",
            "[31::]",
            "[31:world:anyone,31:world:anyone]",
            "[31:~:~]",
            "[31:ip:localhost]",
            "[31:ip:127.0.0.1/33]",
            "[-1:world:anyone]",
            "[64:world:anyone]",
            "[31:auth:ignored,31:auth:]",
            "[31:super:]",
            "[31:x509:CN=a]");
    /** Matching and non-matching versions. */
    static final List<String> VERSIONS = List.of("-1", "-1", "0", "0", "1", "2", "3", "-2", "2147483647");

    /** Znodes that hold the limits and the usage of a quota. */
    static final List<String> QUOTA_NODES = List.of(
            "/zookeeper/quota$/a/zookeeper_limits",
            "/zookeeper/quota$/a/zookeeper_limits",
            "/zookeeper/quota$/a/zookeeper_stats",
            "/zookeeper/quota$/a",
            "/zookeeper/quota$/b/zookeeper_limits",
            "/zookeeper/quota$/b/zookeeper_stats");

    /** Their data. */
    static final List<String> QUOTA_DATA = List.of(
            "count=2,bytes=-1",
            "count=-1,bytes=-1=;byteHardLimit=20;countHardLimit=-1",
            "count=1,bytes=3=;byteHardLimit=-1;countHardLimit=3",
            "count=5,bytes=100=;byteHardLimit=1000;countHardLimit=10",
            "count=0,bytes=0");

    /** Users with their passwords, including the super user, and one without a password. */
    static final List<String> USERS =
            List.of("ann:one", "ann:one", "bob:two", "bob:two", "cat:", "dog", SuperUser.AUTH);

    /** Schemes that accept no password, and invalid schemes. */
    static final List<String> ODD_SCHEMES = List.of("nosuch", "ip", "world", "auth", "super", "x509", "sasl", "~", "");

    /** Session time-outs up to and beyond the upper limit. A session with a short one would expire when the machine stalls. */
    static final List<Integer> ODD_TIMEOUTS = List.of(30_001, 59_999, 60_000, 60_001, Integer.MAX_VALUE);

    private Vocabulary() {}
}
