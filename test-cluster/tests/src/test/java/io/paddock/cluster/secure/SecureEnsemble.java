package io.paddock.cluster.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three hosts that run what {@code paddock init} has written, with its default directories and ports. The operator and
 * all clients use a further machine, the desk. Owned by one thread.
 */
final class SecureEnsemble implements AutoCloseable {
    static final String SHELL = "paddock shell --connect-timeout 120000 ";
    static final String OPERATOR = SHELL + "--profile ensemble/clients/operator/operator.profile ";
    static final String START = "PADDOCK_LOG_DIR=$HOME/logs paddock server --daemon /etc/paddock/zoo.cfg";

    /** Creates a znode. It takes the name of the client, and the path. */
    static final String KAZOO = """
            cd ensemble/clients/%s && /usr/bin/python3 -c '
            from kazoo.client import KazooClient
            client = KazooClient("zk1.example:2281,zk2.example:2281,zk3.example:2281", timeout=40,
                                 use_ssl=True, ca="server-ca.pem", certfile="client.crt", keyfile="client.key")
            client.start(120)
            print(client.create("%s", b"hello", makepath=True))
            client.stop()'
            """;

    private static final String HOSTS = IntStream.rangeClosed(1, 4)
            .mapToObj(id -> address(id) + " " + name(id))
            .collect(Collectors.joining("\n"));

    /** The desk, and then the hosts by the id of their server. */
    private final List<Machine> machines = new ArrayList<>();

    private Map<String, String> variables = Map.of();
    private Path installation = Path.of("");

    /** Apart from copying and starting, the operator and the tenant {@code shop} run four commands. */
    void goFromNothingToTheFirstWrite(Path directory) throws IOException, InterruptedException {
        Clients.require(
                "root with namespaces",
                Stream.concat(Machine.ISOLATED.stream(), Stream.of("ip", "-V")).toList());
        Clients.require("kazoo", List.of("/usr/bin/python3", "-c", "import kazoo"));
        installation = ReleasedBuild.unpack(directory);
        variables = Map.of(
                "PATH", installation.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin",
                "JAVA_HOME", System.getProperty("java.home"),
                "PADDOCK_HEAP", "128m",
                "SERVER_JVMFLAGS", "-XX:TieredStopAtLevel=1",
                "PADDOCK_TRAINING_DELAY", "3600");
        machines.add(new Machine(directory.resolve("desk"), HOSTS, variables));
        desk().becomeSwitch(address(100));

        desk().run("paddock init zk1.example zk2.example zk3.example");
        for (int id = 1; id <= 3; id++) {
            copyAndStart(id);
        }
        awaitReady(1, 2, 3);
        desk().run("paddock cert issue shop");
        desk().run("paddock tenant --profile ensemble/clients/operator/operator.profile add shop --subject CN=shop");
        assertThat(desk().run(KAZOO.formatted("shop", "/shop/greeting"))).contains("/shop/greeting");
    }

    /** Boots the next host, and starts its server. */
    void copyAndStart(int id) throws IOException, InterruptedException {
        Machine host = new Machine(desk().home().resolveSibling(name(id)), HOSTS, variables);
        machines.add(host);
        desk().connect(host, "host" + id, address(id));
        host.run("cp -a " + filesOf(id) + "/. /etc/paddock");
        assertThat(host.run(START)).as("no warning of a setting").doesNotContain("zoo.cfg:");
    }

    void awaitReady(int... ids) throws InterruptedException {
        for (int id : ids) {
            desk().await(
                            "curl --silent --write-out 'status %{http_code}' http://" + name(id) + ":7000/ready",
                            "status 200");
        }
    }

    /** Returns the beginning of a request from the desk over HTTPS, with the certificate of a client. */
    static String as(String client) {
        String files = "ensemble/clients/" + client;
        return "curl --silent --cacert " + files + "/server-ca.pem --cert " + files + "/client.pem ";
    }

    /** Returns the directory in which Paddock is installed, for all machines. */
    Path installation() {
        return installation;
    }

    Machine desk() {
        return machines.getFirst();
    }

    Machine host(int id) {
        return machines.get(id);
    }

    /** Returns the directory that {@code paddock init} has written for a server. */
    Path filesOf(int id) {
        return desk().home().resolve("ensemble/servers").resolve(name(id));
    }

    private static String name(int id) {
        return "zk" + id + ".example";
    }

    private static String address(int id) {
        return "10.79.0." + id;
    }

    @Override
    public void close() throws IOException {
        for (Machine machine : machines) {
            machine.close();
        }
    }
}
