package io.paddock.shell.command;

import io.paddock.shell.session.OtherSession;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Finds the servers in the connect string and in the configuration of the ensemble. */
public final class EnsembleServers {
    private EnsembleServers() {}

    /** Returns the status of each server, and prints a remark about members that cannot be asked. */
    public static List<ServerReport> ask(Invocation call) throws InterruptedException {
        Set<InetSocketAddress> named = new LinkedHashSet<>(call.session().addresses());
        List<ServerReport> servers = new ArrayList<>();
        named.forEach(address -> servers.add(ServerReport.ask(call.session(), address)));
        if (servers.stream().anyMatch(ServerReport::isServing)) {
            MemberAddresses members = MemberAddresses.of(
                    configuration(call, servers),
                    List.copyOf(named),
                    call.session().usesTls());
            if (!members.hiddenHosts().isEmpty()) {
                members = members.with(reported(call), List.copyOf(named));
            }
            members.known().forEach(address -> servers.add(ServerReport.ask(call.session(), address)));
            remarkOnHidden(call, members.hiddenHosts(), named.size());
        }
        return List.copyOf(servers);
    }

    private static String configuration(Invocation call, List<ServerReport> servers) throws InterruptedException {
        try {
            return new String(call.zooKeeper().getConfig(false, new Stat()), StandardCharsets.UTF_8);
        } catch (KeeperException.NoNodeException e) {
            // A user who names several servers probably names all.
            if (servers.size() == 1 && !servers.get(0).isStandalone()) {
                call.output()
                        .remark(
                                "This server belongs to an ensemble and does not publish its members, like ZooKeeper 3.4."
                                        + " Name all servers: -s HOST:PORT,HOST:PORT,...");
            }
            return "";
        } catch (KeeperException e) {
            call.output().remark("The other members of the ensemble cannot be found: " + e.getMessage());
            return "";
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
