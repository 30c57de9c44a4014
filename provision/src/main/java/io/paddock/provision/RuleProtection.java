package io.paddock.provision;

import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;

/** The znodes of a subtree that the server's access rules keep from clients without a login, whatever their ACLs are. */
public final class RuleProtection {
    /** The server enforces no rules. */
    public static final RuleProtection NONE = new RuleProtection(Set.of("/"), true, path -> path);

    /** The subtrees that a rule lets everybody read, as the server names them. */
    private final Set<String> open;

    /** The paths of those rules that end with a star, without it. */
    private final List<String> beginnings;

    private final boolean isComplete;
    private final UnaryOperator<String> serverPath;

    private RuleProtection(Set<String> open, boolean isComplete, UnaryOperator<String> serverPath) {
        this.open = open;
        this.beginnings = open.stream()
                .filter(path -> path.endsWith("*"))
                .map(path -> path.substring(0, path.length() - 1))
                .toList();
        this.isComplete = isComplete;
        this.serverPath = serverPath;
    }

    /** Asks the server for the rules that apply to this session, among which are those for everybody. */
    public static RuleProtection of(Tree tree, String root) throws KeeperException, InterruptedException {
        if (!tree.hasAccessRules()) {
            return NONE;
        }
        UnaryOperator<String> serverPath = path -> tree.serverPath(path);
        String request = HexFormat.of().formatHex(serverPath.apply(root).getBytes(StandardCharsets.UTF_8));
        List<String> lines = new String(tree.readReserved("access/" + request), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (!lines.contains("mode=enforce")) {
            return NONE;
        }
        // The fields of a rule are its line, its permissions, its identity and its path.
        Set<String> open = lines.stream()
                .filter(line -> line.startsWith("rule="))
                .map(line -> line.split("\t", 4))
                .filter(rule -> rule[1].contains("r") && Permissions.isEverybody(rule[2]))
                .map(rule -> rule[3])
                .collect(Collectors.toSet());
        return new RuleProtection(open, lines.contains("more=0"), serverPath);
    }

    /** Returns whether a znode must count as protected, because no known rule lets everybody read it. */
    public boolean covers(String path) {
        String onServer = serverPath.apply(path);
        return ZnodePaths.innermost(open, onServer).isEmpty()
                && beginnings.stream().noneMatch(onServer::startsWith);
    }

    /** Returns whether a znode is protected for certain. The server cuts a very long list of rules short. */
    public boolean surelyCovers(String path) {
        return isComplete && covers(path);
    }
}
