package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** {@code paddock init}: writes the files of a new ensemble, or of a further server. Used once. */
public final class InitCommand {
    private static final String ADD = "--add";
    private static final String ALIASES = "--aliases";
    private static final String CONFIG_DIR = "--config-dir";
    private static final String DATA_DIR = "--data-dir";
    private static final String BACKUP_DIR = "--backup-dir";
    private static final List<String> PLACES = List.of(CONFIG_DIR, DATA_DIR, BACKUP_DIR);

    private final SetupArguments arguments;
    private final String paddock;
    private final Consumer<String> out;

    /**
     * Reads the command line.
     *
     * @param paddock how the operator calls {@code bin/paddock}
     * @param out receives the report
     */
    public InitCommand(List<String> words, String paddock, Consumer<String> out) throws ConfigException {
        Set<String> options =
                Set.of(ADD, ALIASES, CONFIG_DIR, DATA_DIR, BACKUP_DIR, SetupArguments.DIRECTORY, SetupArguments.DAYS);
        this.arguments = SetupArguments.parse(words, options, paddock + " help init");
        this.paddock = paddock;
        this.out = out;
    }

    /** Writes the files. It overwrites none, except that a further server enters the lists of servers. */
    public void run() throws ConfigException, IOException, GeneralSecurityException, InterruptedException {
        if (arguments.option(ADD).isPresent() == !arguments.words().isEmpty()) {
            throw new ConfigException("Usage: " + paddock + " init HOST... for a new ensemble, or " + paddock
                    + " init --add HOST for one further server.");
        }
        if (arguments.words().isEmpty()) {
            add(Host.parse(arguments.option(ADD).orElseThrow()));
        } else {
            create();
        }
    }

    private void create() throws ConfigException, IOException, GeneralSecurityException, InterruptedException {
        Members members = Members.NONE;
        for (String word : arguments.words()) {
            members = members.with(Host.parse(word));
        }
        String configDir = place(CONFIG_DIR, "/etc/paddock");
        String dataDir = place(DATA_DIR, "/var/lib/paddock");
        var template = ServerFiles.Template.of(configDir, dataDir, place(BACKUP_DIR, dataDir + "/backups"));
        int days = arguments.days();
        List<Host> aliases = aliases();
        String remedy = "To add a server, use --add HOST. For another ensemble, use --dir DIRECTORY.";
        try (NewDirectory root = new NewDirectory(arguments.directory(), remedy)) {
            Setup setup = Setup.create(root.path());
            for (Map.Entry<Integer, Host> member : members.hosts().entrySet()) {
                ServerFiles files = new ServerFiles(setup, setup.server(member.getValue()));
                files.create(member.getKey(), namesOf(member.getValue(), aliases), template, days);
                files.list(members);
            }
            for (String name : List.of(ClientFiles.OPERATOR, ClientFiles.PROMETHEUS)) {
                new ClientFiles(setup, name, setup.clients().resolve(name)).create(members, days);
            }
            NewDirectory.write(root.path().resolve(Members.FILE), members.text());
            root.complete();
        }
        reportNew(members, configDir);
    }

    private void reportNew(Members members, String configDir) {
        Path root = arguments.directory();
        out.accept("""
                Wrote %1$s, with the keys of both CAs in %1$s/ca. Keep it private, and off the servers.
                1. Copy each directory in %1$s/servers to %2$s on its host, owned by root and readable for the server's user.
                2. On each host: systemctl enable --now paddock, or: paddock server --daemon %2$s/zoo.cfg
                3. When all run: %3$s shell --profile %1$s/clients/operator/operator.profile health
                The console is at https://%4$s/, for a browser with %1$s/clients/operator/client.p12.\
                """.formatted(
                        root,
                        configDir,
                        paddock,
                        members.hosts().firstEntry().getValue().withPort(8080)));
    }

    private void add(Host host) throws ConfigException, IOException, GeneralSecurityException, InterruptedException {
        for (String option : PLACES) {
            if (arguments.option(option).isPresent()) {
                throw new ConfigException(
                        option + " cannot be combined with --add: a further server gets the zoo.cfg of the first.");
            }
        }
        Setup setup = Setup.open(arguments.directory());
        Members before = setup.members();
        Members members = before.with(host);
        int id = members.hosts().lastKey();
        List<ServerFiles> others = before.hosts().values().stream()
                .map(other -> new ServerFiles(setup, setup.server(other)))
                .filter(ServerFiles::exist)
                .toList();
        if (others.isEmpty()) {
            throw new ConfigException(
                    setup.root() + " has the directory of no listed server: copy one back from its host.");
        }
        List<Host> names = namesOf(host, aliases());
        names.addAll(sharedAliases(others, before));
        try (NewDirectory directory = new NewDirectory(setup.server(host), "Delete it if that server does not run.")) {
            ServerFiles files = new ServerFiles(setup, directory.path());
            files.create(id, names, others.getFirst().template(), arguments.days());
            files.list(members);
            directory.complete();
        }
        for (ServerFiles other : others) {
            other.list(members);
        }
        Path list = setup.root().resolve(Members.FILE);
        NewDirectory.write(list, members.text());
        out.accept("""
                Wrote %s for server %s. The servers are now %s.
                1. Copy that directory to its host like the others, and start the server.
                2. Copy %s over the servers.cfg of every other server. They need no restart.
                3. Add the new host to the connect strings and profiles of your clients, and to Prometheus.\
                """.formatted(setup.server(host), id, members.addresses(Members.CLIENT_PORT), list));
    }

    /** Returns the names that all these servers have, such as that of a load balancer, which leads to a further one too. */
    private static List<Host> sharedAliases(List<ServerFiles> servers, Members members)
            throws IOException, GeneralSecurityException {
        List<Host> shared = new ArrayList<>(servers.getFirst().names());
        for (ServerFiles server : servers) {
            shared.retainAll(server.names());
        }
        shared.removeAll(members.hosts().values());
        return shared;
    }

    private List<Host> aliases() throws ConfigException {
        List<Host> aliases = new ArrayList<>();
        for (String word : arguments
                .option(ALIASES)
                .map(all -> List.of(all.split(",", -1)))
                .orElse(List.of())) {
            aliases.add(Host.parse(word));
        }
        return aliases;
    }

    private static List<Host> namesOf(Host host, List<Host> aliases) {
        List<Host> names = new ArrayList<>(List.of(host));
        names.addAll(aliases);
        return names;
    }

    /** Returns a directory on the servers' machines, which must mean the same in zoo.cfg and in a shell. */
    private String place(String option, String usual) throws ConfigException {
        String path = arguments.option(option).orElse(usual).replaceFirst("/+$", "");
        if (!path.matches("/[\\w./@+-]+")) {
            throw new ConfigException(
                    option + " needs an absolute path of letters, digits and . _ - @ +, such as " + usual + ".");
        }
        return path;
    }
}
