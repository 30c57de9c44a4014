package io.paddock.shell.command;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.RightsCheck;
import io.paddock.shell.session.ServerExtension;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Requests of operators to Paddock, which are reads and writes below a path that is not part of the tree. */
public final class OperatorRequest {
    private static final String ROOT = ServerExtension.FEATURES;
    private static final String LOG_IN =
            "Log in with --auth as the super user, or with an identity that paddock.operators lists on the servers";

    static final String NO_OPERATOR = "Only an operator may do this. " + LOG_IN
            + ". On a server's machine, run the shell as the server's user or with sudo, and add --operator";

    private OperatorRequest() {}

    /** Returns the features of a server by name. Empty if it is not a Paddock server. */
    public static Optional<Map<String, String>> features(ZooKeeper server)
            throws KeeperException, InterruptedException {
        try {
            Map<String, String> features = ServerExtension.values(server.getData(ROOT, false, null));
            return features.getOrDefault("product", "").equals("paddock") ? Optional.of(features) : Optional.empty();
        } catch (KeeperException.NoNodeException noPaddock) {
            return Optional.empty();
        }
    }

    /** Reads data that consists of lines {@code key=value}. Fails with the reason if the server or the client cannot do it. */
    public static Map<String, String> describe(OtherSession server, String name)
            throws KeeperException, InterruptedException {
        RightsCheck.await(server.zooKeeper());
        try {
            return ServerExtension.values(read(server, name));
        } catch (KeeperException.NoNodeException e) {
            throw unsupported(server);
        }
    }

    /** Like {@link #describe}, for lines whose keys repeat. */
    public static List<String> lines(OtherSession server, String name) throws KeeperException, InterruptedException {
        RightsCheck.await(server.zooKeeper());
        try {
            return new String(read(server, name), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (KeeperException.NoNodeException unknown) {
            throw unsupported(server);
        }
    }

    /** Returns the values of the lines with this key. */
    public static Stream<String> values(List<String> lines, String key) {
        return lines.stream().filter(line -> line.startsWith(key + "=")).map(line -> line.substring(key.length() + 1));
    }

    /** Returns the failure of a request that the server does not know. */
    public static ShellFailure unsupported(OtherSession server) throws KeeperException, InterruptedException {
        return ShellFailure.refused(
                features(server.zooKeeper()).isEmpty()
                        ? "This command needs Paddock, and this server is not a Paddock server"
                        : "This server runs an older release that does not support this command: upgrade it first");
    }

    /** Reads data. Fails if the client is not an operator. */
    public static byte[] read(OtherSession server, String name) throws KeeperException, InterruptedException {
        try {
            return server.zooKeeper().getData(ROOT + "/" + name, false, null);
        } catch (KeeperException.NoAuthException e) {
            throw refusal(server, name);
        }
    }

    /** Returns the failure of a request that the server has refused with NoAuth, with the setting that decides. */
    public static ShellFailure refusal(OtherSession server, String name) throws KeeperException, InterruptedException {
        String kind = name.replaceFirst("/.*", "");
        Map<String, String> rights = ServerExtension.values(server.zooKeeper().getData(ROOT + "/rights", false, null));
        String message;
        if (rights.getOrDefault(kind + ".enabled", "").equals("false")) {
            message = "The server refuses this for everybody, because it runs with admin." + kind + ".enabled=false";
        } else if (rights.getOrDefault("operator", "").equals("true")
                && List.of("snapshot", "backup", "restore", "upload").contains(kind)) {
            message = "Another client has protected a znode or an upload that this request needs. " + LOG_IN;
        } else if (kind.equals("past")
                && rights.getOrDefault("trusted", "").equals("true")
                && ServerExtension.hasAccessRules(server.zooKeeper())) {
            message = "No access rule lets you read this subtree; 'access' shows the rules that apply to you";
        } else {
            message = NO_OPERATOR;
        }
        return new ShellFailure(ExitStatus.NOT_AUTHORISED, message);
    }

    /** Sends a request. Fails if the server is not Paddock, or the client is not an operator. */
    public static void send(OtherSession server, String name, String argument)
            throws KeeperException, InterruptedException {
        RightsCheck.await(server.zooKeeper());
        try {
            server.zooKeeper().setData(ROOT + "/" + name, argument.getBytes(StandardCharsets.UTF_8), -1);
        } catch (KeeperException.NoAuthException e) {
            throw refusal(server, name);
        } catch (KeeperException.NoNodeException e) {
            if (features(server.zooKeeper()).isEmpty()) {
                throw ShellFailure.refused("This command needs Paddock, and this server is not a Paddock server");
            }
            throw e;
        }
    }
}
