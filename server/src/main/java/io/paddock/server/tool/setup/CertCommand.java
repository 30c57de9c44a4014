package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code paddock cert}: issues the certificate of a client, or renews certificates. Used once. */
public final class CertCommand {
    /** Such a name needs no escape in a subject, an access rule or a file name. A common name has at most 64 characters. */
    private static final Pattern CLIENT_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

    private final SetupArguments arguments;
    private final String paddock;
    private final Consumer<String> out;

    /**
     * Reads the command line.
     *
     * @param paddock how the operator calls {@code bin/paddock}
     * @param out receives the report
     */
    public CertCommand(List<String> words, String paddock, Consumer<String> out) throws ConfigException {
        this.arguments = SetupArguments.parse(
                words, Set.of(SetupArguments.DIRECTORY, SetupArguments.DAYS), paddock + " help cert");
        this.paddock = paddock;
        this.out = out;
    }

    /** Writes the files. Only a renewal replaces any. */
    public void run() throws ConfigException, IOException, GeneralSecurityException, InterruptedException {
        List<String> words = arguments.words();
        String action = words.isEmpty() ? "" : words.getFirst();
        if (action.equals("issue") && words.size() == 2) {
            issue(words.get(1));
        } else if (action.equals("renew")) {
            renew(words.subList(1, words.size()));
        } else {
            throw new ConfigException(
                    "Usage: " + paddock + " cert issue NAME, or " + paddock + " cert renew [HOST|NAME]...");
        }
    }

    private void issue(String name)
            throws ConfigException, IOException, GeneralSecurityException, InterruptedException {
        if (!CLIENT_NAME.matcher(name).matches()) {
            throw new ConfigException("'" + name + "' is not a name for a client: use up to 64 letters, digits and"
                    + " . _ - @, and begin with a letter or digit.");
        }
        Setup setup = Setup.open(arguments.directory());
        Path target = setup.clients().resolve(name);
        String remedy = "'" + paddock + " cert renew " + name + "' gives that client a new certificate.";
        try (NewDirectory directory = new NewDirectory(target, remedy)) {
            Members members = setup.members();
            CertifiedKey key = new ClientFiles(setup, name, directory.path()).create(members, arguments.days());
            directory.complete();
            out.accept("""
                    Wrote %1$s, for the identity x509:CN=%2$s, valid until %3$s.
                    The shell's 'tenant add %2$s --subject CN=%2$s' gives it a subtree. The servers are %4$s.
                      Java      client.properties, with client.pem and server-ca.pem
                      kazoo     use_ssl=True, ca="server-ca.pem", certfile="client.crt", keyfile="client.key"
                      C         zookeeper_init_ssl with "server-ca.pem,client.crt,client.key,none"
                      browser   client.p12, with the password in client.p12.password
                      shell     --profile %1$s/%2$s.profile\
                    """.formatted(target, name, key.lastDay(), members.addresses(Members.CLIENT_PORT)));
        }
    }

    private void renew(List<String> names)
            throws ConfigException, IOException, GeneralSecurityException, InterruptedException {
        Setup setup = Setup.open(arguments.directory());
        int days = arguments.days();
        List<Path> servers = chosen(setup.servers(), names);
        List<Path> clients = chosen(setup.clients(), names);
        for (String name : names) {
            if (Stream.concat(servers.stream(), clients.stream()).noneMatch(one -> isNamed(one, name))) {
                throw new ConfigException("Neither " + setup.servers() + " nor " + setup.clients()
                        + " has a directory '" + name + "', and nothing was changed.");
            }
        }
        for (Path server : servers) {
            report(server, new ServerFiles(setup, server).renew(days));
        }
        for (Path client : clients) {
            report(client, new ClientFiles(setup, String.valueOf(client.getFileName()), client).renew(days));
        }
        if (!servers.isEmpty()) {
            out.accept("Copy server.pem and local.pem of each server to its host. The servers need no restart.");
        }
        out.accept("The earlier certificates stay valid until their own end.");
    }

    /** Returns the directories with these names, or all for no name. */
    private static List<Path> chosen(Path parent, List<String> names) throws IOException {
        try (Stream<Path> all = Files.list(parent)) {
            return all.filter(Files::isDirectory)
                    .filter(one -> !String.valueOf(one.getFileName()).startsWith("."))
                    .filter(one -> names.isEmpty() || names.stream().anyMatch(name -> isNamed(one, name)))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isNamed(Path directory, String name) {
        return String.valueOf(directory.getFileName()).equals(name);
    }

    private void report(Path directory, CertifiedKey key) {
        out.accept("Renewed " + directory + " until " + key.lastDay() + ".");
    }
}
