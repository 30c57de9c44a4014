package io.paddock.shell.command;

import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.ShellSession;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Finds the servers in the connect string and in the configuration of the ensemble. */
public final class EnsembleServers {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|[0:]+:1");

    private EnsembleServers() {}

    /** The servers that were asked, and whether they are known to be all members of the ensemble. */
    public record Found(List<ServerReport> servers, boolean isComplete) {}

    /** Returns the status of each server, and prints a remark about members that cannot be asked. */
    public static List<ServerReport> ask(Invocation call) throws InterruptedException {
        return find(call).servers();
    }

    /** Does the same, for a command that makes a statement about all members. */
    public static Found find(Invocation call) throws InterruptedException {
        Set<InetSocketAddress> named = new LinkedHashSet<>(call.session().addresses());
        List<ServerReport> servers = new ArrayList<>();
        named.forEach(address -> servers.add(ServerReport.ask(call.session(), address)));
        if (servers.stream().noneMatch(ServerReport::isServing)) {
            return new Found(List.copyOf(servers), false);
        }
        Optional<String> configuration = configuration(call, servers);
        MemberAddresses members = MemberAddresses.of(
                configuration.orElse(""), List.copyOf(named), call.session().usesTls());
        if (!members.hiddenHosts().isEmpty()) {
            members = members.with(reported(call), List.copyOf(named));
        }
        members.known().forEach(address -> servers.add(ServerReport.ask(call.session(), address)));
        remarkOnHidden(call, members.hiddenHosts(), named.size());
        return new Found(
                List.copyOf(servers),
                configuration.isPresent() && members.hiddenHosts().size() <= named.size());
    }

    /**
     * Returns a connect string for applications, without a chroot. A shell on a server's machine names only that server,
     * often by its loopback address, so all members take its place. Any other name may be a proxy's, and stays.
     */
    public static String forApplications(Invocation call, OtherSession server)
            throws KeeperException, InterruptedException {
        String named = call.session().servers().replaceFirst("/.*", "");
        InetSocketAddress first = call.session().addresses().getFirst();
        String configuration;
        try {
            configuration = configurationOf(server.zooKeeper());
        } catch (KeeperException.NoAuthException hiddenByAcl) {
            return named;
        }
        boolean isTls = call.session().usesTls();
        List<String> members = MemberAddresses.all(configuration, first.getPort(), isTls).stream()
                .map(ShellSession::name)
                .toList();
        boolean isOneMember = !named.contains(",")
                && (LOOPBACK.matcher(first.getHostString()).matches() || members.contains(ShellSession.name(first)));
        return isOneMember && members.size() > 1 ? String.join(",", members) : named;
    }

    private static String configurationOf(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        return new String(zooKeeper.getConfig(false, new Stat()), StandardCharsets.UTF_8);
    }

    private static Optional<String> configuration(Invocation call, List<ServerReport> servers)
            throws InterruptedException {
        try {
            return Optional.of(configurationOf(call.zooKeeper()));
        } catch (KeeperException.NoNodeException e) {
            // A user who names several servers probably names all.
            if (servers.size() == 1 && !servers.get(0).isStandalone()) {
                call.output()
                        .remark(
                                "This server belongs to an ensemble and does not publish its members, like ZooKeeper 3.4."
                                        + " Name all servers: -s HOST:PORT,HOST:PORT,...");
            }
            return Optional.empty();
        } catch (KeeperException e) {
            call.output()
                    .remark("The other members of the ensemble cannot be found: " + e.getMessage()
                            + ". Log in, or add --operator on a server's machine");
            return Optional.empty();
        }
    }

    /** Returns what the server knows about the addresses of the others, or nothing if it is not Paddock. */
    private static String reported(Invocation call) throws InterruptedException {
        try (OtherSession server = call.session().openWithoutRoot()) {
            return new String(OperatorRequest.read(server, "servers"), StandardCharsets.UTF_8);
        } catch (KeeperException e) {
            return "";
        }
    }

    private static void remarkOnHidden(Invocation call, List<String> hosts, int shown) {
        int hidden = hosts.size() - shown;
        if (hidden > 0) {
            call.output()
                    .remark(hidden + (hidden == 1 ? " server" : " servers")
                            + " of the ensemble cannot be shown: its configuration has no client port for "
                            + String.join(", ", new TreeSet<>(hosts))
                            + ". Name all servers: -s HOST:PORT,HOST:PORT,...");
        }
    }
}
